package dev.skew.system.etcd.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnansweredRequestTest {
  private static final String SCENARIO =
      """
      name: stalled
      duration: 10s
      topology: { nodes: [{ role: etcd }] }
      timeline: [{ at: 8s, fault: chaos node disk --fault stall --nodes all }]
      """;

  @Test
  void aWriteTimesOutWhenItsClientSaysSoAndCanStillCommit() throws ScenarioException {
    String slow =
        """
        name: slow
        duration: 20s
        topology: { nodes: [{ role: etcd, count: 3 }] }
        timeline: [{ at: 8s, fault: chaos network delay --latency 300ms --nodes all }]
        """;
    RunRequest request = RunRequest.of(ScenarioReader.read("slow.yaml", slow), 1);
    try (SingleUserShell shell =
        new SingleUserShell(request, 9 * SimTime.SECOND, List.of(), RunListener.NONE)) {
      ShellAnswer answer = shell.type("etcdctl --command-timeout=200ms put key value");

      assertThat(answer.err()).contains("context deadline exceeded");
      assertThat(shell.type("sleep 3; etcdctl get key").out()).contains("value");
    }
  }

  @Test
  void aRequestThatOutlastsTheWaitIsNotReportedAsDone() throws ScenarioException {
    RunRequest request = RunRequest.of(ScenarioReader.read("stalled.yaml", SCENARIO), 1);
    try (SingleUserShell shell =
        new SingleUserShell(request, 9 * SimTime.SECOND, List.of(), RunListener.NONE)) {
      ShellAnswer answer = shell.type("etcdctl --command-timeout=30s put key value");

      assertThat(answer.err()).contains("no response yet");
      assertThat(answer.exitCode()).isNotZero();
    }
  }
}
