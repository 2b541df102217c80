package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.cli.FakeRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCommandTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  private Path directory = Path.of("");
  private String scenario = "";

  @BeforeEach
  void writeScenario(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.scenario = FakeRunner.scenarioIn(directory).toString();
  }

  @Test
  void printsVerdictSeedHashAndTimeline() {
    Answer result = new Terminal(new FakeRunner()).type("run", scenario, "--seed", "42");

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.out())
        .contains("quiet, seed 42")
        .contains("0:01.000  ! chaos network partition")
        .contains("met      leader-changes at most 3")
        .contains("\npassed\n")
        .doesNotContain("No expectation")
        .contains("seed 42, trace hash 0000002a00000003");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void explainsWhyARunFailed() {
    Answer result = new Terminal(new FakeRunner().failsAt(7)).type("run", scenario, "--seed", "7");

    assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(result.out())
        .contains("NOT MET  leader-changes at most 3\n           was 4")
        .contains("one-leader-per-term: etcd-0 and etcd-2 in 4\n               2.7 vote")
        .contains("Violations, the first 1 of 70")
        .contains("FAILED: 1 expectation not met, 70 violations, first: one-leader-per-term");
  }

  @Test
  void thePageOfAFailedRunOpensWithWhatToDo() {
    Path page = directory.resolve("run.html");

    new Terminal(new FakeRunner().failsAt(1)).type("run", scenario, "--report", page.toString());

    assertThat(page)
        .content()
        .containsSubsequence(
            "FAILED", "<h2>What to do", "<li>Find out what violated one-leader-per-term", "<table")
        .doesNotContain("No expectation");
  }

  @Test
  void aPassWithoutExpectationsIsQualified() {
    Path page = directory.resolve("run.html");

    Answer result = Terminal.real().type("run", scenario, "--report", page.toString());

    assertThat(result.out())
        .contains("nothing checked\nNo expectation was checked")
        .doesNotContain("passed");
    assertThat(page).content().contains("No expectation was checked").doesNotContain("What to do");
    assertThat(Terminal.real().interactive().type("run", scenario).out())
        .containsSubsequence("nothing checked", "No expectation was checked", "trace hash");
    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(Terminal.real().type("run", scenario, "--format", "json").out())
        .contains("\"verdict\":\"passed\"", "\"checked\":false");
    assertThat(Terminal.real().type("run", scenario, "--format", "junit").out())
        .contains("tests=\"1\"", "skipped=\"1\"");
  }

  @Test
  void usesColorsOnlyOnATerminal() {
    Answer piped = new Terminal(new FakeRunner()).type("run", scenario);
    Answer interactive = new Terminal(new FakeRunner()).interactive().type("run", scenario);

    assertThat(piped.out()).doesNotContain("\u001b");
    assertThat(interactive.out()).contains("\u001b[32mquiet, seed 1: passed\u001b[0m");
  }

  @Test
  void printsOneJsonObject() throws IOException {
    Answer result =
        new Terminal(new FakeRunner().failsAt(7))
            .type("run", scenario, "--seed", "7", "--format", "json");
    JsonNode run = JSON.readTree(result.out());

    assertThat(result.out().lines()).hasSize(1);
    assertThat(run.path("scenario").asText()).isEqualTo("quiet");
    assertThat(run.path("seed").asLong()).isEqualTo(7);
    assertThat(run.path("verdict").asText()).isEqualTo("failed");
    assertThat(run.path("traceHash").asText()).isEqualTo("0000000700000003");
    assertThat(run.path("virtualSeconds").asDouble()).isEqualTo(3);
    assertThat(run.path("wallSeconds").isNumber()).isTrue();
    assertThat(run.path("events").asLong()).isEqualTo(12_345);
    assertThat(run.at("/expectations/0/what").asText()).isEqualTo("leader-changes at most 3");
    assertThat(run.at("/expectations/0/met").asBoolean(true)).isFalse();
    assertThat(run.at("/expectations/0/detail").asText()).isEqualTo("was 4");
    assertThat(run.at("/violations/0/at").asDouble()).isEqualTo(2.75);
    assertThat(run.at("/violations/0/invariant").asText()).isEqualTo("one-leader-per-term");
    assertThat(run.at("/violations/0/detail").asText()).isEqualTo("etcd-0 and etcd-2 in 4");
    assertThat(run.at("/criteria/no-data-loss/met").isBoolean()).isTrue();
    assertThat(run.at("/criteria/no-data-loss/met").asBoolean(true)).isFalse();
    assertThat(run.at("/criteria/no-data-loss/lost").asLong()).isEqualTo(1);
    assertThat(run.at("/criteria/conflicts-resolved/met").isNull()).isTrue();
    assertThat(run.at("/measures/write-availability").asDouble()).isEqualTo(0.975);
    assertThat(run.path("alerts").isArray()).isTrue();
  }

  @Test
  void writesATraceOfJsonLines() throws IOException {
    Path trace = directory.resolve("trace.jsonl");

    new Terminal(new FakeRunner()).type("run", scenario, "--trace", trace.toString());

    assertThat(trace).hasContent("{\"at\":\"1.500000000\",\"kind\":\"happened\",\"seed\":1}\n");
  }

  @Test
  void stopsAtTheRequestedTime() {
    Answer result = new Terminal(new FakeRunner()).type("run", scenario, "--until", "2s");

    assertThat(result.out()).contains("trace hash 0000000100000002").contains("2 s of virtual");
  }

  @Test
  void rejectsAStopTimeAfterTheEnd() {
    Answer result = new Terminal(new FakeRunner()).type("run", scenario, "--until", "1h");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err())
        .contains("--until must be greater than 0s and at most 3s")
        .contains("1h");
  }

  @Test
  void rejectsTheSameFileForTwoOutputs() {
    String file = directory.resolve("both").toString();

    Answer result =
        new Terminal(new FakeRunner()).type("run", scenario, "--trace", file, "--record", file);

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).contains("name the same file");
  }

  @Test
  void unwritableFileIsRejectedBeforeTheRun() {
    String file = directory.resolve("absent/trace.jsonl").toString();

    Answer result = new Terminal(new FakeRunner()).type("run", scenario, "--trace", file);

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(file).contains("its directory does not exist");
  }

  @Test
  void listsAllProblemsOfAScenario() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("wrong.yaml"), "name: wrong\nduration: -3s\ncolour: red\n");

    Answer result = new Terminal(new FakeRunner()).type("run", file.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.out()).isEmpty();
    assertThat(result.err())
        .contains(file + ":2:")
        .contains(file + ":3:")
        .contains("topology")
        .contains("3 problems");
  }

  @Test
  void reportsAMissingScenario() {
    Answer result = new Terminal(new FakeRunner()).type("run", "absent.yaml");

    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.err()).isEqualTo("absent.yaml: no such file\n");
  }

  @Test
  void rejectsADirectoryAndInvalidUtf8() throws IOException {
    Path latin = Files.write(directory.resolve("latin.yaml"), new byte[] {'a', (byte) 0xe9, '\n'});

    List<Answer> results =
        List.of(
            new Terminal(new FakeRunner()).type("run", directory.toString()),
            new Terminal(new FakeRunner()).type("run", latin.toString()));

    assertThat(results).allMatch(result -> result.exitCode() == ExitCode.BAD_INPUT);
    assertThat(results.get(0).err()).contains("is a directory");
    assertThat(results.get(1).err()).contains("not UTF-8");
  }

  @Test
  void printsAStackTraceOnlyWithDebug() {
    Terminal terminal =
        new Terminal(
            (request, listener) -> {
              throw new IllegalStateException("the world has ended");
            });

    Answer brief = terminal.type("run", scenario);
    Answer debug = terminal.type("run", scenario, "--debug");

    assertThat(brief.exitCode()).isEqualTo(ExitCode.INTERNAL_ERROR);
    assertThat(brief.err()).contains("internal error: the world has ended").contains("--debug");
    assertThat(brief.showsAStackTrace()).isFalse();
    assertThat(debug.exitCode()).isEqualTo(ExitCode.INTERNAL_ERROR);
    assertThat(debug.showsAStackTrace()).isTrue();
  }

  @Test
  void reportsAnAssertionErrorAsAnInternalError() {
    Terminal terminal =
        new Terminal(
            (request, listener) -> {
              throw new AssertionError("commit index 7 beyond last index 6");
            });

    Answer result = terminal.type("run", scenario);

    assertThat(result.exitCode()).isEqualTo(ExitCode.INTERNAL_ERROR);
    assertThat(result.err()).contains("commit index 7 beyond last index 6");
    assertThat(result.showsAStackTrace()).isFalse();
  }
}
