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

  @Test
  void anExpectationThatDoesNotApplyIsAWarningAndLeavesARunUndecided() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("zebra.yaml"),
            """
            name: zebra
            duration: 2s
            topology: { nodes: [{ role: mysql }] }
            expect:
              - { measure: elections, comparator: equal, value: 0 }
            """);

    Answer check =
        Terminal.real()
            .type("check", FakeRunner.scenarioIn(directory).toString(), file.toString())
            .unwrapped();
    Answer run = Terminal.real().type("run", file.toString()).unwrapped();

    assertThat(check.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(check.out())
        .containsSubsequence("Resolve the warning at", "warning: ", "zebra.yaml:5:5: expect[0]")
        .doesNotContain("Nothing to fix");
    assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out())
        .contains("UNDECIDED: too little evidence for 1 expectation", "has the measure elections")
        .doesNotContain("too early", "to its end");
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
