package dev.skew.serve.cli.input;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.result.Words;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A recording that somebody wants to have again.
 *
 * @param file as the user named it
 */
public record RecordingFile(Path file, Recording recording) {

  public static RecordingFile read(Path file) throws BadInputException {
    try (Reader in = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
      return read(file, in);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** A recording that is no file. */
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

  void sayWhatIsOdd(Console console, String version) {
    recording
        .flaw()
        .ifPresent(
            flaw ->
                console
                    .err()
                    .printf(
                        "%s: incomplete recording (%s); replayed up to its last checkpoint at %s%n",
                        file, flaw, Words.clock(recording.wholeUntilNanos())));
    if (!recording.version().equals(version)) {
      console
          .err()
          .printf(
              "%s: recorded by version %s, replayed by version %s; the histories may differ%n",
              file, recording.version(), version);
    }
  }

  /** What has the same history again, as far as the recording is whole. */
  RunRequest request(Services.ScenarioParser parser) throws BadInputException {
    String name = file + " (" + recording.scenarioFile() + ")";
    Scenario scenario = parser.parse(name, recording.scenarioText(), recording.model());
    return recording.request(scenario);
  }

  /** The recorded run with its checkpoints. Warns about a cut file or another version. */
  public InputRun open(Services services, Console console) throws BadInputException {
    sayWhatIsOdd(console, services.version());
    return new InputRun(
        file.toString(),
        request(services.parser()),
        recording.checkpoints(),
        Optional.of(recording));
  }
}
