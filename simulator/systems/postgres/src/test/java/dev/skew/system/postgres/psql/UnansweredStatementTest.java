package dev.skew.system.postgres.psql;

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

class UnansweredStatementTest {
  private static final String SCENARIO =
      """
      name: locked
      duration: 10s
      topology: { nodes: [{ role: postgres }] }
      timeline: [{ at: 2s, fault: chaos postgres lock-queue }]
      """;

  @Test
  void aStatementThatOutlastsTheWaitIsNotReportedAsDone() throws ScenarioException {
    RunRequest request = RunRequest.of(ScenarioReader.read("locked.yaml", SCENARIO), 1);
    try (SingleUserShell shell =
        new SingleUserShell(request, 5 * SimTime.SECOND, List.of(), RunListener.NONE)) {
      ShellAnswer answer = shell.type("psql -h postgres-0 -c 'VACUUM FULL orders'");

      assertThat(answer.err()).contains("the statement is still running");
      assertThat(answer.exitCode()).isNotZero();
    }
  }
}
