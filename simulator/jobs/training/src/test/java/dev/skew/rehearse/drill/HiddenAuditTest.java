package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenAuditTest {

  @Test
  void theAuditLogHasTheActionOfAResponderButNotTheSameActionAsAFault() {
    String text =
        "name: audit\nduration: 1m\n"
            + SmallDrill.COURSE
            + "topology: { nodes: [{ role: store, count: 3 }] }\n"
            + "timeline: [{ at: 2s, fault: chaos node cordon --nodes store-1 }]\n";
    RunRequest request = RunRequest.of(TestScenarios.read(text), 1);
    try (DrillSession drill =
        new DrillSession(request, AlertingConfig.of(List.of()), RunListener.NONE)) {
      drill.advanceTo(5 * SECOND);
      drill.type("ada", "kubectl cordon store-2");

      assertThat(drill.bastion().site().premises().log())
          .filteredOn(each -> each.line().isOfOperator())
          .extracting(each -> each.line().message() + " " + each.line().fields())
          .isNotEmpty()
          .allSatisfy(line -> assertThat(line).contains("store-2").doesNotContain("store-1"));
    }
  }
}
