package dev.skew.serve.cli.input;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A recording to replay.
 *
 * @param file the path as specified by the user
 */
public record RecordingFile(Path file, Recording recording) {

  public static RecordingFile read(Path file) {
    try (Reader in = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
      return read(file, in);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** Reads a recording from a string. */
  public static RecordingFile read(Path name, String text) {
    return read(name, new StringReader(text));
  }

  private static RecordingFile read(Path file, Reader in) {
    try {
      return new RecordingFile(file, RecordingReader.read(in));
    } catch (UnreadableRecordingException e) {
      throw new BadInputException(file + ": " + e.getMessage());
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** The recorded run with its checkpoints. Warns about a truncated file or a different version. */
  public InputRun open(Services services, Console console) {
    if (recording.damage().isPresent()) {
      console.printfError(
          "%s: incomplete recording (%s); replayed up to its last checkpoint at %s%n",
          file, recording.damage().get(), DisplayText.clock(recording.lastCheckpointNanos()));
    }
    if (!recording.version().equals(services.version())) {
      console.printfError(
          "%s: recorded by version %s, replayed by version %s; the histories may differ%n",
          file, recording.version(), services.version());
    }
    Optional<String> missingCode = recording.missingCode();
    if (missingCode.isPresent()) {
      throw new BadInputException(file + ": " + missingCode.get());
    }
    String name = file + " (" + recording.scenarioFile() + ")";
    Scenario scenario = ScenarioFile.parse(name, recording.scenarioText(), recording.model());
    recording.changedCode(scenario).ifPresent(text -> console.printfError("%s: %s%n", file, text));
    return new InputRun(
        file.toString(),
        recording.request(scenario),
        recording.checkpoints(),
        Optional.of(recording));
  }
}
