package dev.skew.rehearse.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks step completion as the {@code runbook} command shows it, on a healthy cluster. */
class ChecklistsIT {

  private static final String SCENARIO =
      """
      name: calm
      duration: 5m
      topology: { nodes: [{ role: etcd, count: 3 }, { role: client, count: 1 }] }
      """;

  private static final String RUNBOOK =
      """
      runbook: own
      symptom: something is wrong
      steps:
      - do: Freeze
        done: { did: chaos writes freeze }
      - do: Look
        done: { typed: Endpoint Status }
        choose: [small, large]
      - do: Resume
        if: small
        done: { did: chaos writes resume }
      - do: Restart
        if: large
        done: { did: chaos raft step-down, promql: sum(etcd_server_is_leader) == 1 }
      - do: See that it is on record
        done: { sql: "SELECT max(time) FROM events WHERE kind = 'operator-act' AND time > ?" }
      - do: Tell somebody
      """;

  private static final String BRANCHES =
      """
      runbook: own
      symptom: something is wrong
      steps:
      - { do: Look, done: { typed: status }, choose: [action, command, unclear] }
      - { do: Freeze, if: action, done: { did: chaos writes freeze } }
      - { do: Roll back, if: command, done: { typed: undo } }
      - { do: Look closer, if: unclear, done: { typed: journal }, choose: [frozen, elsewhere] }
      - { do: Restart, if: frozen, done: { did: chaos raft step-down } }
      - { do: Use another runbook, if: elsewhere, done: { typed: other } }
      - { do: Verify, done: { promql: sum(up) > 0 } }
      """;

  private SingleUserShell shell;

  @BeforeEach
  void setUp() throws ScenarioException, BadFileException {
    shell = shell(RUNBOOK);
  }

  private static SingleUserShell shell(String runbook) throws ScenarioException, BadFileException {
    return new SingleUserShell(
        RunRequest.of(ScenarioReader.read("calm.yaml", SCENARIO), 1),
        30 * SimTime.SECOND,
        RunbookPack.standardWith(List.of(Runbook.read("own.yml", runbook, Shell::validate))),
        RunListener.NONE);
  }

  @AfterEach
  void tearDown() {
    shell.close();
  }

  @Test
  void anAlertOfSeveralRunbooksOpensThatOfTheDrill() throws ScenarioException {
    RunRequest request =
        RunRequest.of(
            ScenarioReader.read("calm.yaml", SCENARIO + "drill: { runbook: no-leader }\n"), 1);

    try (SingleUserShell drill =
        new SingleUserShell(request, 0, RunbookPack.standard(), RunListener.NONE)) {
      assertThat(drill.type("runbook MemberWithoutLeader").out()).startsWith("no-leader:");
    }
    assertThat(shell.type("runbook MemberWithoutLeader").out()).startsWith("split-brain:");
  }

  /** The mark of each step: x for done, ~ for started, &gt; for next, - for not needed. */
  private String marks() {
    return marks(shell);
  }

  private static String marks(SingleUserShell shell) {
    return String.join(
        "",
        shell
            .type("runbook own")
            .out()
            .lines()
            .filter(line -> line.matches("\\[.] +\\d.*"))
            .map(line -> line.substring(1, 2))
            .toList());
  }

  @Test
  void actionsBeforeThePreviousStepDoNotCount() {
    assertThat(marks()).isEqualTo(">     ");

    shell.type("chaos writes resume; etcdctl endpoint status; sleep 10");
    assertThat(marks()).isEqualTo(">     ");

    shell.type("chaos writes freeze; sleep 10");
    assertThat(marks()).isEqualTo("x>    ");
  }

  @Test
  void laterActionCompletesInspectionsAndSelectsTheBranch() {
    shell.type("chaos writes freeze; etcdctl endpoint status");
    assertThat(marks()).isEqualTo("xx>>  ");

    shell.type("runbook own again; sleep 1; chaos writes freeze; sleep 1; chaos writes resume");
    assertThat(marks()).isEqualTo("xxx-> ");

    shell.type("sleep 5; chaos writes freeze");
    assertThat(marks()).isEqualTo("xxx-x>");
  }

  @ParameterizedTest
  @CsvSource({
    "echo journal; sleep 30, '>      '",
    "echo undo, '  x   >'",
    "echo undo; sleep 30, x-x---x",
    "echo other; sleep 30, x----xx",
    "chaos writes freeze; sleep 30, xx----x",
    "chaos raft step-down; sleep 30, x--xx-x",
    "echo undo; sleep 5; chaos writes freeze; sleep 30, xx----x"
  })
  void everyBranchLeadsToTheVerification(String line, String expected) throws Exception {
    try (SingleUserShell branching = shell(BRANCHES)) {
      branching.type(line);

      assertThat(marks(branching)).isEqualTo(expected);
    }
  }

  @Test
  void aRunbookThatWasOpenedBeforeTheQuestionSelectsNoBranch() throws Exception {
    String triage =
        """
        runbook: own
        symptom: something is wrong
        steps:
        - { do: Look, done: { typed: status }, choose: [writes, disk] }
        - { do: Freeze, if: writes, done: { did: chaos writes freeze } }
        - { do: Free space, if: disk, run: runbook disk-full, done: { typed: runbook disk-full } }
        """;
    try (SingleUserShell linked = shell(triage)) {
      linked.type("runbook disk-full; sleep 5");
      linked.type("echo status");

      assertThat(marks(linked)).isEqualTo("x>>");
    }
  }

  @Test
  void aStepThatOpensARunbookIsDoneOnlyWithIt() throws Exception {
    String triage =
        """
        runbook: own
        symptom: something is wrong
        steps:
        - { do: Look, done: { typed: status }, choose: [change, other] }
        - { do: Withdraw it, if: change, run: runbook bad-change, done: { typed: runbook bad-change } }
        - { do: Free space, if: other, run: runbook disk-full, done: { typed: runbook disk-full } }
        """;
    try (SingleUserShell linked = shell(triage)) {
      assertThat(linked.type("echo status; runbook bad-change").out())
          .contains("$ kubectl rollout undo deployment/$SERVICE\n");
      assertThat(marks(linked)).isEqualTo("x~ ");

      linked.type("kubectl rollout undo --help; kubectl help rollout history");
      linked.type(
          "kubectl -n shop rollout undo deploy/web -h; kubectl -n shop help rollout history");
      assertThat(linked.type("runbook bad-change").out()).doesNotContain("[x]");

      linked.type("for step in 1 2 3 5; do runbook bad-change done $step; done");
      assertThat(marks(linked)).isEqualTo("xx ");
    }
  }

  @Test
  void openingARunbookCompletesNoneOfItsSteps() {
    for (Runbook each : RunbookPack.standard()) {
      assertThat(shell.type("runbook " + each.name()).out()).as(each.name()).doesNotContain("[x]");
    }
  }

  @Test
  void aCompletedStepKeepsItsCommand() {
    shell.type("promql 'etcd_server_has_leader == 0'");

    assertThat(shell.type("runbook several-faults").out())
        .containsPattern("\\[x]  1 .*\n +\\$ promql 'etcd_server_has_leader == 0'");
  }

  @Test
  void theToolDecidesWhetherAnOptionAsksForHelp() throws Exception {
    String runbook = "{ runbook: own, symptom: any, steps: [{ do: Look, done: { typed: df } }] }";
    try (SingleUserShell own = shell(runbook)) {
      own.type("kubectl -n shop exec etcd-0 -h -- df; ssh etcd-0 'etcdctl get df -h'");
      assertThat(marks(own)).isEqualTo(">");

      own.type("kubectl exec etcd-0 -- df -h");
      assertThat(marks(own)).isEqualTo("x");
    }
  }

  @Test
  void aRunbookThatOpensItselfIsCompletedByHand() throws Exception {
    String cycle =
        "{ runbook: own, symptom: any, steps: [{ do: Repeat, run: runbook own, done: { typed: own } }] }";
    try (SingleUserShell linked = shell(cycle)) {
      assertThat(marks(linked)).isEqualTo("~");

      linked.type("runbook own done 1");
      assertThat(marks(linked)).isEqualTo("x");
    }
  }

  /** A leader that steps down exits, and electing a new one takes time. */
  @Test
  void stepIsInProgressUntilItsEffectIsObserved() {
    shell.type("chaos writes freeze; chaos raft step-down --nodes leader");
    assertThat(marks()).isEqualTo("xx-~  ");
    assertThat(shell.type("runbook own").out()).contains("2  Look  skipped\n");

    shell.type("sleep 30");
    assertThat(marks()).isEqualTo("xx-x> ");
  }

  @Test
  void stepsCanBeCheckedOffManually() {
    shell.type("runbook own done 1");
    shell.type("runbook own done 6");

    assertThat(marks()).isEqualTo("x>   x");
    assertThat(shell.type("runbook own done 7").err())
        .isEqualTo("runbook: own has steps 1 to 6, got 7\n");
    assertThat(shell.type("runbook onw").err())
        .isEqualTo("runbook: unknown runbook \"onw\"; did you mean own?\n");
  }

  @Test
  void unevaluableConditionReportsTheReason() throws ScenarioException, BadFileException {
    String runbook =
        """
        runbook: own
        symptom: something is wrong
        steps:
        - { do: Count, done: { typed: count, sql: SELECT 5 } }
        """;
    try (SingleUserShell other = shell(runbook)) {
      other.type("echo count");

      assertThat(other.type("runbook own").out())
          .contains(
              "sql: the query must return the timestamp at which the condition became true,"
                  + " got 5");
    }
  }
}
