package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrillRolloutsIT {
  private static final String DRILL =
      """
      name: timeouts
      duration: 1m
      topology: { nodes: [{ role: service, service: web }, { role: service, service: orders }] }
      services: { graph: [{ name: web }, { name: orders }], edges: [{ from: web, to: orders }] }
      drill: {}
      timeline:
      """;

  private static String entry(int second, String cause) {
    return "- { at: %ds, %sfault: 'chaos service timeout --to %1$dms --edge web:orders' }\n"
        .formatted(second, cause.isEmpty() ? "" : "cause: " + cause + ", ");
  }

  private static List<Long> faultSeconds(String text) {
    return TestScenarios.read(text).timeline().stream()
        .filter(
            each -> !FaultTypes.classify(each.script().steps().get(0).command().fault()).isEmpty())
        .map(each -> each.window().from().toSeconds())
        .toList();
  }

  @Test
  void aLaterChangeIsAMitigationWhateverTheOrderInTheFile() {
    assertThat(faultSeconds(DRILL + entry(10, "") + entry(40, ""))).containsExactly(10L);
    assertThat(faultSeconds(DRILL + entry(40, "") + entry(10, ""))).containsExactly(10L);
  }

  @Test
  void aLaterChangeWithACauseIsAFault() {
    assertThat(faultSeconds(DRILL + entry(10, "") + entry(40, "late"))).containsExactly(10L, 40L);
  }

  @Test
  void aChangeOutsideADrillIsNoFault() {
    assertThat(faultSeconds(DRILL.replace("drill: {}", "") + entry(10, ""))).isEmpty();
  }
}
