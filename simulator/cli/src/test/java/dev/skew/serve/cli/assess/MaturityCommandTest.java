package dev.skew.serve.cli.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import org.junit.jupiter.api.Test;

class MaturityCommandTest {
  @Test
  void scoresTheExampleAnswersWithoutAServer() {
    Answer answer =
        new Terminal(new Simulation())
            .type("maturity", "--answers", Checkout.path("docs/answers.yaml").toString());

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.MET);
    assertThat(answer.out())
        .startsWith("6 of 75 points: no rating yet, with 4 of 15 items assessed")
        .containsSubsequence("What to do", "Assess the 11 items", "  - Improve ")
        .contains("  -  clock-dashboard")
        .contains("self-assessed: implemented for critical systems")
        .contains("next point: reach the level \"implemented for all systems\"");
  }
}
