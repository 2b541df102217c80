package dev.skew.rehearse.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.Desk;
import dev.skew.rehearse.shell.Shell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How steps tick, as whoever types {@code runbook} sees it. All is well in the cluster. */
class ChecklistsTest {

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

  private Desk desk;

  @BeforeEach
  void sitDown() throws ScenarioException, BadFileException {
    desk = desk(RUNBOOK);
  }

  private static Desk desk(String runbook) throws ScenarioException, BadFileException {
    return new Desk(
        RunRequest.of(ScenarioReader.read("calm.yaml", SCENARIO), 1),
        30 * SimTime.SECOND,
        List.of(Runbook.read("own.yml", runbook, Shell::complaintOn)),
        RunListener.NONE);
  }

  @AfterEach
  void leave() {
    desk.close();
  }

  /** The mark of each step: x for done, ~ for begun, &gt; for next, - for not needed. */
  private String marks() {
    return marks(desk);
  }

  private static String marks(Desk desk) {
    return String.join(
        "",
        desk.type("runbook own")
            .out()
            .lines()
            .filter(line -> line.matches("\\[.] +\\d.*"))
            .map(line -> line.substring(1, 2))
            .toList());
  }

  @Test
  void whatWasDoneBeforeTheStepBeforeItDoesNotCount() {
    assertThat(marks()).isEqualTo(">     ");

    desk.type("chaos writes resume; etcdctl endpoint status; sleep 10");
    assertThat(marks()).isEqualTo(">     ");

    desk.type("chaos writes freeze; sleep 10");
    assertThat(marks()).isEqualTo("x>    ");
  }

  @Test
  void whoeverHasGoneOnHasSeenEnoughAndChosen() {
    desk.type("chaos writes freeze; etcdctl endpoint status");
    assertThat(marks()).isEqualTo("xx>>  ");

    desk.type("runbook own again; sleep 1; chaos writes freeze; sleep 1; chaos writes resume");
    assertThat(marks()).isEqualTo("xxx-> ");

    desk.type("sleep 5; chaos writes freeze");
    assertThat(marks()).isEqualTo("xxx-x>");
  }

  /** A member that steps down ends, and one that leads is a while in coming. */
  @Test
  void anActIsBegunUntilItIsSeenToWork() {
    desk.type("chaos writes freeze; chaos raft step-down --nodes leader");
    assertThat(marks()).isEqualTo("xx-~  ");

    desk.type("sleep 30");
    assertThat(marks()).isEqualTo("xx-x> ");
  }

  @Test
  void handsTickWhatNobodyCanSee() {
    desk.type("runbook own done 1");
    desk.type("runbook own done 6");

    assertThat(marks()).isEqualTo("x>   x");
    assertThat(desk.type("runbook own done 7").err())
        .isEqualTo("runbook: own has steps 1 to 6, got 7\n");
    assertThat(desk.type("runbook onw").err())
        .isEqualTo("runbook: unknown runbook \"onw\"; did you mean own?\n");
  }

  @Test
  void aConditionWithoutAnAnswerSaysWhy() throws ScenarioException, BadFileException {
    String runbook =
        """
        runbook: own
        symptom: something is wrong
        steps:
        - { do: Count, done: { typed: count, sql: SELECT 5 } }
        """;
    try (Desk other = desk(runbook)) {
      other.type("echo count");

      assertThat(other.type("runbook own").out())
          .contains(
              "sql: the query must return the timestamp at which the condition became true,"
                  + " got 5");
    }
  }
}
