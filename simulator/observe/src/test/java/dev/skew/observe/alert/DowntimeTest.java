package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DowntimeTest {

  private static AlertTransition fires(long second) {
    return transition(second, AlertState.PENDING, AlertState.FIRING);
  }

  private static AlertTransition ends(long second) {
    return transition(second, AlertState.FIRING, AlertState.INACTIVE);
  }

  private static AlertTransition transition(long second, AlertState from, AlertState to) {
    return new AlertTransition(
        second * 1000, Labels.of("alertname", "A"), from, to, 0, 1, Map.of());
  }

  @Test
  void theAlertsOfADeadPrometheusExpireUnlessItReturnsInTime() {
    Downtime dead = Downtime.NONE.stopped(Downtime.Server.PROMETHEUS, 100_000);
    Downtime brief = dead.started(Downtime.Server.PROMETHEUS, 130_000);

    assertThat(dead.asReceived(List.of(fires(10), ends(105)), 900_000))
        .containsExactly(fires(10), ends(340));
    assertThat(brief.asReceived(List.of(fires(10), ends(105), fires(200)), 900_000))
        .containsExactly(fires(10), fires(200));
  }

  @Test
  void alertmanagerLearnsOfAnAlertOnlyAfterItsReturn() {
    Downtime dead = Downtime.NONE.stopped(Downtime.Server.ALERTMANAGER, 100_000);
    Downtime over = dead.started(Downtime.Server.ALERTMANAGER, 300_000);

    assertThat(dead.asReceived(List.of(fires(150)), 900_000)).isEmpty();
    assertThat(over.asReceived(List.of(fires(150), ends(500)), 900_000))
        .containsExactly(fires(360), ends(500));
  }
}
