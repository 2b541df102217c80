package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverviewTest {
  private static final String MACHINES =
      """
      name: machines
      duration: 5m
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web }] }
      """;

  @Test
  void aRollbackIsDatedEvenIfItsReplicaSetNeverStopped() {
    List<String> ages =
        agesAfter(
            ClusterShell.SCENARIO,
            "kubectl set image deploy/web web=broken:v1 && sleep 10",
            "kubectl rollout undo deploy/web && sleep 3");

    assertThat(ages).containsExactly("3: 3s", "2: 13s");
  }

  @Test
  void scalingFromZeroDoesNotMakeARevisionYounger() {
    List<String> ages =
        agesAfter(
            ClusterShell.SCENARIO,
            "kubectl set env deploy/web LEVEL=debug && sleep 10",
            "kubectl scale deploy/web --replicas=0 && sleep 2",
            "kubectl scale deploy/web --replicas=2 && sleep 2");

    assertThat(ages).startsWith("2: 14s");
  }

  @Test
  void aRollbackOnMachinesIsDatedByItsEvents() {
    List<String> ages =
        agesAfter(
            MACHINES,
            "chaos service release --service web --version v2.2.0 && sleep 10",
            "kubectl rollout undo deploy/web && sleep 3");

    // The event of a replaced pod comes just after the command, and ages are rounded down.
    assertThat(ages).startsWith("3: 2s", "2: 12s");
  }

  /** The number and the age of each revision of {@code web}, newest first. */
  private static List<String> agesAfter(String scenario, String... lines) {
    RunRequest request = RunRequest.of(TestScenarios.read(scenario), 1);
    SiteRecorder site = new SiteRecorder(request.scenario());
    try (SingleUserShell shell =
        new SingleUserShell(request, 2 * SimTime.SECOND, List.of(), site)) {
      for (String line : lines) {
        ShellAnswer answer = shell.type(line);
        assertThat(answer.exitCode()).as(answer.text()).isZero();
      }
      return WorkloadOverview.of(site.premises()).changes().stream()
          .filter(change -> change.service().equals("web"))
          .map(change -> change.revision() + ": " + change.age())
          .toList();
    }
  }
}
