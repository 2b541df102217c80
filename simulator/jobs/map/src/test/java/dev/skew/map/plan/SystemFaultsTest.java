package dev.skew.map.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.CatalogEntry;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SystemFaultsTest {
  private static final IncidentTarget WEB = new IncidentTarget("service", "web", Map.of());
  private static final IncidentTarget NIGHTLY =
      new IncidentTarget("job", "report", Map.of(IncidentTarget.PERIOD, "86400"));

  private final SystemFaults faults =
      new SystemFaults(
          "shop",
          List.of(
              standard("outage", "crash", WEB),
              standard("host-down", "crash", WEB),
              standard("job-failing", "fail", NIGHTLY)));

  @Test
  void aComponentSelectsEachOfItsStandardCommandsOnce() {
    assertThat(faults.selectedBy("web"))
        .extracting(ApplicableFault::name)
        .containsExactly("outage");
  }

  @Test
  void allSelectsEveryFault() {
    assertThat(faults.selectedBy("all"))
        .extracting(ApplicableFault::name)
        .containsExactly("outage", "host-down", "job-failing");
  }

  @Test
  void theFaultOfANightlyJobCannotBeSelectedAlone() {
    assertThatThrownBy(() -> faults.selectedBy("job-failing"))
        .hasMessageContaining("runs less than hourly");
  }

  private static ApplicableFault standard(String name, String command, IncidentTarget target) {
    PlannedFault fault = PlannedFault.sustained(name, name, command);
    Optional<CatalogEntry.Mapping> onEveryMap =
        Optional.of(new CatalogEntry.Mapping(List.of(), false));
    return new ApplicableFault(
        fault,
        new CatalogEntry(
            fault,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            onEveryMap,
            Optional.empty(),
            false,
            false,
            List.of()),
        target);
  }
}
