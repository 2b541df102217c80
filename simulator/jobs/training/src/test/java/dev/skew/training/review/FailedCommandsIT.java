package dev.skew.training.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The timeline of a debrief says which commands were refused, and why. */
class FailedCommandsIT {

  private static final String SCENARIO =
      """
      name: standby-down
      duration: 1m
      topology: { nodes: [{ role: postgres, count: 3 }, { role: etcd }] }
      workloads: [{ name: orders, target: postgres, open: { rate: 2/s }, mix: { write: 1 } }]
      timeline: [{ at: 15s, fault: chaos node crash --nodes postgres-1 }]
      """;

  @Test
  void aRefusedFailoverIsListedWithItsReason() {
    assertThat(timelineAfter("patronictl failover main --candidate postgres-1 --force"))
        .anyMatch(each -> each.matches("failed: .*postgres-1.*no good candidates.*"));
  }

  @Test
  void aFailoverThatSucceedsIsNotListedAsFailed() {
    assertThat(timelineAfter("patronictl failover main --candidate postgres-2 --force"))
        .anyMatch(each -> each.contains("patronictl failover"))
        .noneMatch(each -> each.startsWith("failed"));
  }

  private static List<String> timelineAfter(String line) {
    AlertingConfig alerting = AlertingConfig.of(List.of());
    RunRequest request = RunRequest.of(TestScenarios.read(SCENARIO), 1);
    try (DrillSession session = new DrillSession(request, alerting, RunListener.NONE)) {
      session.start(new DrillScript.ShellLine(16 * SimTime.SECOND, "ann", line), answer -> {});
      session.advanceTo(50 * SimTime.SECOND);
      PlayedDrill played = session.finish();
      Review review = Review.of(new Simulation(), played.request(), played.log(), alerting, false);
      return review.timeline().stream().map(Review.Event::words).toList();
    }
  }
}
