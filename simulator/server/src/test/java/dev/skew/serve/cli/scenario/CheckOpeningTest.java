package dev.skew.serve.cli.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.FakeRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckOpeningTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void anInvalidFileIsNamedBeforeTheValidOnes() throws IOException {
    Files.writeString(
        directory.resolve("zebra.yml"),
        "groups: [{ name: a, rules: [{ alert: A, expr: 'up ==' }] }]");

    Answer answer = checkWithAScenario();

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.out())
        .startsWith("Checked 2 files, 1 of them invalid")
        .containsSubsequence("What to do", "Correct 1 problem in", "zebra.yml", ": ok")
        .doesNotContain("Nothing to fix", "skew audit");
  }

  @Test
  void aRuleThatCannotBeExercisedIsNotCalledGood() throws IOException {
    Files.writeString(
        directory.resolve("zebra.yml"),
        "groups: [{ name: a, rules: [{ alert: A, expr: zebra_stripes > 1 }] }]");

    assertThat(checkWithAScenario().out())
        .containsSubsequence("What to do", "Skew cannot exercise 1 rule", "skew audit")
        .doesNotContain("Nothing to fix", "invalid");
  }

  private Answer checkWithAScenario() throws IOException {
    return Terminal.real()
        .type(
            "check",
            FakeRunner.scenarioIn(directory).toString(),
            directory.resolve("zebra.yml").toString())
        .unwrapped();
  }
}
