package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderWarningsIT {

  private static final String CRASH = "chaos node crash --nodes leader";

  @ParameterizedTest
  @CsvSource({
    "postgres, etcd, etcd, postgres",
    "mysql, etcd, etcd, mysql",
    "mysql, postgres, postgres, mysql"
  })
  void theReportNamesTheLeaderThatWasChosen(
      String first, String second, String chosen, String other) {
    Report report = run(text(first, second, CRASH));

    assertThat(report.timeline()).anyMatch(each -> each.text().matches(chosen + "-\\d is down"));
    assertThat(report.warnings())
        .singleElement()
        .asString()
        .contains("chooses the " + chosen + " leader", "leader/role:" + other);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chaos node pause --nodes follower",
        "chaos node pause --nodes followers",
        "chaos network partition --nodes postgres-0 --peers leader"
      })
  void aCheckLocatesEachSelectorThatNeedsALeader(String command) {
    String text = text("postgres", "etcd", command);

    assertThat(LeaderWarnings.ofFile("a.yaml", text, TestScenarios.read(text)))
        .singleElement()
        .asString()
        .startsWith("a.yaml:6:5: timeline[1]: ")
        .contains("/role:postgres");
  }

  @ParameterizedTest
  @CsvSource({
    "postgres, chaos node crash --nodes leader/role:postgres",
    "postgres, chaos node crash --nodes leader --role etcd",
    "postgres, chaos postgres freeze-patroni --nodes leader",
    "postgres, chaos raft move-leader --to follower",
    "store, " + CRASH
  })
  void aSelectorWithOneMeaningGetsNoWarning(String role, String command) {
    Scenario scenario = TestScenarios.read(text(role, "etcd", command));

    assertThat(LeaderWarnings.ofRun(scenario, List.of())).isEmpty();
  }

  @Test
  void theCommandsOfAnOperatorCountToo() {
    String text = text("postgres", "etcd", "chaos network heal");

    Report report = run(text, new TimedCommand(9 * SimTime.SECOND, CRASH));

    assertThat(report.warnings()).singleElement().asString().contains("leader/role:postgres");
  }

  private static Report run(String text, TimedCommand... commands) {
    RunRequest request =
        new RunRequest(TestScenarios.read(text), 1, List.of(commands), OptionalLong.empty());
    return new Simulation().run(request, RunListener.NONE);
  }

  private static String text(String firstRole, String secondRole, String command) {
    return """
        name: two-leaders
        duration: 12s
        topology: { nodes: [{ role: %s, count: 3 }, { role: %s, count: 3 }] }
        timeline:
          - { at: 1s, text: All is well }
          - { at: 10s, fault: %s }
        """
        .formatted(firstRole, secondRole, command);
  }
}
