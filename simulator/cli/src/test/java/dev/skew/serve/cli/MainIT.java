package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainIT {

  private final Terminal terminal = new Terminal(new FakeRunner());

  @Test
  void listsItsCommandsAndExitCodes() {
    Answer answer = terminal.type("--help");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(answer.out())
        .contains("run", "check", "replay", "fidelity", "promql-test", "test-rules", "help")
        .contains("Exit codes: 0 passed, 1")
        .doesNotContain("warm-up");
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "check", "replay", "fidelity", "promql-test", "test-rules"})
  void explainsEveryCommand(String command) {
    Answer asOption = terminal.type(command, "--help");
    Answer asCommand = terminal.type("help", command);

    assertThat(asOption.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(asOption.out()).contains("Usage:\n  skew " + command);
    assertThat(asCommand.out()).isEqualTo(asOption.out());
  }

  @Test
  void printsItsVersion() {
    String line = terminal.type("--version").out();

    assertThat(line).matches("skew 1\\.2\\.3 \\(commit ([0-9a-f]{8}|unknown), model 7\\)\n");
    assertThat(terminal.type("run", "--version").out()).isEqualTo(line);
  }

  @Test
  void writesAScriptThatCompletesCommandLines() {
    Answer answer = terminal.type("generate-completion");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(answer.out()).contains("complete -F _complete_skew").contains("--seeds");
  }

  @Test
  void requiresACommand() {
    Answer answer = terminal.type();

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.out())
        .startsWith("Skew is ")
        .contains("skew audit", "Everyday commands:", "skew --help");
  }

  @Test
  void rejectsUnknownCommandsAndOptions() {
    List<Answer> answers =
        List.of(
            terminal.type("walk"),
            terminal.type("run"),
            terminal.type("run", "a.yaml", "--sed", "1"),
            terminal.type("run", "a.yaml", "--seed", "one"),
            terminal.type("run", "a.yaml", "--format", "xml"),
            terminal.type("run", "a.yaml", "--jobs", "0"),
            terminal.type("run", "a.yaml", "--until", "soon"));

    assertThat(answers).allMatch(answer -> answer.exitCode() == ExitCode.BAD_INPUT);
    assertThat(answers).noneMatch(Answer::showsAStackTrace);
    assertThat(answers).allMatch(answer -> answer.out().isEmpty());
    assertThat(answers.get(0).err()).contains("'walk'");
    assertThat(answers.get(4).err()).contains("TEXT, JSON, JUNIT");
  }

  @Test
  void checksSeveralFilesAndCountsTheirProblems(@TempDir Path directory) throws IOException {
    String good = FakeRunner.scenarioIn(directory).toString();
    Path invalid =
        Files.writeString(directory.resolve("wrong.yaml"), "name: wrong\nduration: soon\n");

    Answer fine = terminal.type("check", good);
    Answer mixed = terminal.type("check", good, invalid.toString(), "absent.yaml");

    assertThat(fine.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(fine.out()).isEqualTo(good + ": ok\n");
    assertThat(mixed.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(mixed.unwrapped().out())
        .isEqualTo(
            """
            Checked 3 files, 2 of them invalid.

            What to do
              - Correct 2 problems in %s, and check it again.
              - Correct 1 problem in absent.yaml, and check it again.

            %s: ok
            """
                .formatted(invalid, good));
    assertThat(mixed.err())
        .contains(invalid + ":2:11: duration: ")
        .contains("absent.yaml: no such file")
        .endsWith("3 problems\n");
  }

  @Test
  void fidelityUsesTheBuiltInRecordingsWithoutADirectory() {
    Answer answer = terminal.type("fidelity", "--only", "move_leader", "--seeds", "2");
    Answer unknown = terminal.type("fidelity", "--machines", "fast");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(answer.out()).contains("move_leader_5ms", "1 of 1 metrics within bounds");
    assertThat(unknown.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(unknown.err()).contains("--machines must be one of typical, constant, lab");
  }

  @Test
  void reportsInvalidRecordingDirectories(@TempDir Path directory) throws IOException {
    Answer empty = terminal.type("fidelity", directory.toString());
    Files.writeString(directory.resolve("A_failover.csv"), "nothing,useful\n1,2\n");
    Answer invalid = terminal.type("fidelity", directory.toString());
    Answer absent = terminal.type("fidelity", directory.resolve("absent").toString());

    assertThat(List.of(empty, invalid, absent))
        .allMatch(answer -> answer.exitCode() == ExitCode.BAD_INPUT && answer.out().isEmpty());
    assertThat(empty.err()).contains("no recordings found");
    assertThat(invalid.err()).contains("A_failover.csv");
    assertThat(absent.err()).contains("not a directory");
  }
}
