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
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayCommandIT {

  private final Terminal terminal = new Terminal(new FakeRunner());
  private Path directory = Path.of("");
  private Path recording = Path.of("");

  @BeforeEach
  void recordARun(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.recording = directory.resolve("run.recording");
    record();
  }

  @Test
  void replayMatchesTheRecording() {
    Answer result = terminal.type("replay", recording.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.out())
        .contains("seed 5, trace hash")
        .contains("replay matches the recording (3 check");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void namesTheFirstCheckpointThatDiffers() {
    Answer result =
        new Terminal(new FakeRunner().changedFromSecond(2)).type("replay", recording.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(result.out())
        .contains("replay diverged at 0:02.000: expected hash 0000000500000002")
        .contains(", got 00000005")
        .contains("(1 checkpoint verified)");
  }

  @Test
  void printsTheComparisonAsJson() throws IOException {
    Answer result = terminal.type("replay", recording.toString(), "--format", "json");
    JsonNode replay = new ObjectMapper().readTree(result.out());

    assertThat(replay.path("traceHash").asText()).isEqualTo("0000000500000003");
    assertThat(replay.at("/replay/equal").asBoolean()).isTrue();
    assertThat(replay.at("/replay/equalCheckpoints").asInt()).isEqualTo(3);
    assertThat(replay.at("/replay/whole").asBoolean()).isTrue();
  }

  @Test
  void writesTheTraceOfTheReplay() {
    Path trace = directory.resolve("again.jsonl");

    terminal.type("replay", recording.toString(), "--trace", trace.toString());

    assertThat(trace).hasContent("{\"at\":\"1.500000000\",\"kind\":\"happened\",\"seed\":5}\n");
  }

  @Test
  void stopsWhereTheRecordedRunWasStopped() throws IOException {
    record("--until", "2s");

    Answer result = terminal.type("replay", recording.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.out())
        .contains("trace hash 0000000500000002")
        .contains("matches the recording (2 checkpoints verified)");
  }

  @Test
  void replaysATruncatedRecordingUpToItsLastCheckpoint() throws IOException {
    String complete = Files.readString(recording);
    Files.writeString(recording, complete.substring(0, complete.indexOf("\"at\":3000000000") + 4));

    Answer result = terminal.type("replay", recording.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.err())
        .contains("incomplete recording")
        .contains("replayed up to its last checkpoint at 0:02.000");
    assertThat(result.out()).contains("matches the recording (2 checkpoints verified)");
  }

  @Test
  void truncationNeverCausesAnInternalError() throws IOException {
    byte[] complete = Files.readAllBytes(recording);

    // The recording is still complete without its last line break.
    for (int length = 0; length < complete.length - 1; length++) {
      Files.write(recording, Arrays.copyOf(complete, length));
      Answer result = terminal.type("replay", recording.toString());

      assertThat(result.exitCode()).as("cut at %d", length).isIn(ExitCode.MET, ExitCode.BAD_INPUT);
      assertThat(result.err()).as("cut at %d", length).contains(recording + ": ");
    }
  }

  @Test
  void warnsAboutADifferentVersion() throws IOException {
    Files.writeString(recording, Files.readString(recording).replace("1.2.3", "0.9.0"));

    Answer result = terminal.type("replay", recording.toString());

    assertThat(result.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(result.err()).contains("recorded by version 0.9.0, replayed by version 1.2.3");
  }

  @Test
  void rejectsAnUnknownFormatAndOtherFiles() throws IOException {
    String text = Files.readString(recording);
    Files.writeString(recording, text.replace("\"skew-recording\":2", "\"skew-recording\":9"));
    Answer later = terminal.type("replay", recording.toString());
    Answer other = terminal.type("replay", FakeRunner.scenarioIn(directory).toString());

    assertThat(later.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(later.err()).contains("written in format 9 by version 1.2.3");
    assertThat(other.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(other.err()).contains("quiet.yaml: ");
  }

  private void record(String... options) throws IOException {
    String[] command = {
      "run",
      FakeRunner.scenarioIn(directory).toString(),
      "--seed",
      "5",
      "--record",
      recording.toString()
    };
    String[] arguments = Arrays.copyOf(command, command.length + options.length);
    System.arraycopy(options, 0, arguments, command.length, options.length);

    assertThat(terminal.type(arguments).exitCode()).isEqualTo(ExitCode.MET);
  }
}
