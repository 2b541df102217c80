package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.Downtime;
import dev.skew.rehearse.monitor.FailedScrapes;
import dev.skew.rehearse.scenario.MonitoringServers;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneMonitoringTest {

  private static MonitoringServers servers(String prometheus, String alertmanager) {
    return new MonitoringServers(places(prometheus), places(alertmanager));
  }

  private static List<String> places(String text) {
    return text.equals("?") ? List.of() : List.of(text.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "a a, ?, PROMETHEUS, NONE",
    "?, a, ALERTMANAGER, NONE",
    "a b, a b, , NONE",
    "outside, b, , NONE",
    "?, b, , SURVIVAL",
    "b, ?, , SURVIVAL"
  })
  void aLostZoneStopsTheServersThatRunOnlyThere(
      String prometheus,
      String alertmanager,
      Downtime.@Nullable Server stopped,
      MonitoringDoubt doubt) {
    ZoneMonitoring effect = ZoneMonitoring.ofLoss(servers(prometheus, alertmanager), "a");

    assertThat(effect.stopped()).isEqualTo(Optional.ofNullable(stopped));
    assertThat(effect.doubt()).isEqualTo(doubt);
  }

  @ParameterizedTest
  @CsvSource({
    "a, b, ALERTMANAGER, , NONE",
    "a, outside, , true, NONE",
    "b, c, , false, NONE",
    "a b, a, , true, NONE",
    "a b, a b, , false, OTHER_REPLICA",
    "outside, ?, , , NONE",
    "b, ?, , false, SURVIVAL",
    "?, a b, , , SIDE"
  })
  void aPartitionIsSeenFromAReplicaThatReachesAlertmanager(
      String prometheus,
      String alertmanager,
      Downtime.@Nullable Server stopped,
      @Nullable Boolean isSeenFromInside,
      MonitoringDoubt doubt) {
    ZoneMonitoring effect = ZoneMonitoring.ofPartition(servers(prometheus, alertmanager), "a");

    assertThat(effect.stopped()).isEqualTo(Optional.ofNullable(stopped));
    assertThat(effect.unreachable().map(FailedScrapes::isInverted))
        .isEqualTo(Optional.ofNullable(isSeenFromInside));
    assertThat(effect.doubt()).isEqualTo(doubt);
  }
}
