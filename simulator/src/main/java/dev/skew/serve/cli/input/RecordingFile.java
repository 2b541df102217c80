package dev.skew.serve.cli.input;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.result.DisplayText;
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

  public static RecordingFile read(Path file) throws BadInputException {
    try (Reader in = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
      return read(file, in);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** Reads a recording from a string. */
  public static RecordingFile read(Path name, String text) throws BadInputException {
    return read(name, new StringReader(text));
  }

  private static RecordingFile read(Path file, Reader in) throws BadInputException {
    try {
      return new RecordingFile(file, RecordingReader.read(in));
    } catch (UnreadableRecordingException e) {
      throw new BadInputException(file + ": " + e.getMessage());
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  void printWarnings(Console console, String version) {
    recording
        .damage()
        .ifPresent(
            flaw ->
                console
                    .err()
                    .printf(
                        "%s: incomplete recording (%s); replayed up to its last checkpoint at %s%n",
                        file, flaw, DisplayText.clock(recording.lastCheckpointNanos())));
    if (!recording.version().equals(version)) {
      console
          .err()
          .printf(
              "%s: recorded by version %s, replayed by version %s; the histories may differ%n",
              file, recording.version(), version);
    }
  }

  /** The request that replays the intact part of the recording. */
  RunRequest request(Services.ScenarioParser parser) throws BadInputException {
    String name = file + " (" + recording.scenarioFile() + ")";
    Scenario scenario = parser.parse(name, recording.scenarioText(), recording.model());
    return recording.request(scenario);
  }

  /** The recorded run with its checkpoints. Warns about a truncated file or a different version. */
  public InputRun open(Services services, Console console) throws BadInputException {
    printWarnings(console, services.version());
    return new InputRun(
        file.toString(),
        request(services.parser()),
        recording.checkpoints(),
        Optional.of(recording));
  }
}
