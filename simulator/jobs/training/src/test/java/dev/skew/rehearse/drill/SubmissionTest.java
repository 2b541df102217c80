package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubmissionTest {
  private static final String SCENARIO =
      "{name: one, duration: 5s, topology: {nodes: [{role: etcd}, {role: client}]}}";

  private final Scenario scenario;

  SubmissionTest() throws ScenarioException {
    scenario = ScenarioReader.read("one.yaml", SCENARIO);
  }

  @Test
  void theWordsOfAClaimGiveTheSameClaimAgain() throws DrillInputException {
    Submission submission = new Submission(scenario, "ann", 5, false);

    Claim claim = submission.claim(" pause,  etcd-0");

    assertThat(claim.words()).isEqualTo("pause etcd-0");
    assertThat(submission.claim(claim.words())).isEqualTo(claim);
  }

  @Test
  void aRefusedClaimIsNotedWithAllItsProblems() {
    Submission submission = new Submission(scenario, "ann", 5, false);

    DrillInputException refusal =
        assertThrows(DrillInputException.class, () -> submission.claim("paws etcd-9"));

    assertThat(submission.refusedClaim("paws etcd-9", refusal).refusal())
        .containsSubsequence("unknown node", "; unknown fault class");
  }

  @Test
  void nothingIsAcceptedAfterTheEnd() {
    Submission late = new Submission(scenario, "ann", 5, true);

    assertThatThrownBy(() -> late.claim("nothing")).hasMessage("the drill has ended");
    assertThatThrownBy(late::hintRequest).hasMessage("the drill has ended");
    assertThatThrownBy(() -> late.statusUpdate(List.of("Fixed.")))
        .hasMessage("the drill has ended");
  }

  @Test
  void theAmbiguousClaimOfAScriptIsRefusedLikeThatOfAPerson() throws DrillInputException {
    DrillScript script =
        DrillScript.read("script", "1s claim crash\n2s claim pause etcd-0", scenario);

    PlayedDrill drill =
        PlayedDrill.of(
            RunRequest.of(scenario, 1), script, AlertingConfig.of(List.of()), RunListener.NONE);

    assertThat(drill.log().claims()).extracting(Claim::words).containsExactly("pause etcd-0");
    assertThat(drill.score().communication().refusedClaims())
        .singleElement()
        .matches(each -> each.refusal().contains("where?"));
  }

  @Test
  void inModelFiveTheAmbiguousClaimOfAScriptCountsAsWritten() throws ScenarioException {
    Scenario frozen = ScenarioReader.read("one.yaml", "{model: 5, " + SCENARIO.substring(1));
    try (DrillSession session =
        new DrillSession(
            RunRequest.of(frozen, 1), AlertingConfig.of(List.of()), RunListener.NONE)) {
      assertThat(session.type("ann", "claim crash").exitCode()).isZero();
      session.setInteractive(true);
      assertThat(session.type("ann", "claim pause").err()).contains("where?");

      assertThat(session.finish().log().claims()).extracting(Claim::words).containsExactly("crash");
    }
  }

  @Test
  void skewsOwnCommandsAnswerHelpWithTheirManualPage() {
    try (DrillSession session =
        new DrillSession(
            RunRequest.of(scenario, 1), AlertingConfig.of(List.of()), RunListener.NONE)) {
      session.shellOf("ann").delegate("wait", "skip ahead", "wait");

      for (String tool : "runbook alerts dashboard promql sql claim hint wait".split(" ", -1)) {
        assertThat(session.type("ann", tool + " --help").out())
            .startsWith(tool + " - ")
            .isEqualTo(session.type("ann", "man " + tool).out());
      }
    }
  }

  @Test
  void askingForHelpSubmitsNothing() {
    try (DrillSession session =
        new DrillSession(
            RunRequest.of(scenario, 1), AlertingConfig.of(List.of()), RunListener.NONE)) {
      for (String tool : List.of("claim", "hint", "status-update")) {
        assertThat(session.type("ann", tool + " --help").out()).contains(tool);
      }

      DrillLog log = session.finish().log();
      assertThat(log.hints()).isEmpty();
      assertThat(log.remarks()).isEmpty();
    }
  }
}
