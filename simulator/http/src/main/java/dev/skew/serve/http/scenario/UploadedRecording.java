package dev.skew.serve.http.scenario;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Reads the text of a recording from a request. */
public final class UploadedRecording {

  private UploadedRecording() {}

  /** Throws {@link HttpProblem} if the text is not a recording, or has an invalid command. */
  public static Recording read(String text) {
    try {
      Recording recording = RecordingReader.read(new StringReader(text));
      recording.commands().forEach(UploadedRecording::requireValid);
      Optional<String> missingCode = recording.missingCode();
      if (missingCode.isPresent()) {
        throw HttpProblem.badRequest(missingCode.get());
      }
      return recording;
    } catch (UnreadableRecordingException e) {
      throw HttpProblem.badRequest(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void requireValid(TimedCommand command) {
    try {
      FaultGrammar.parse(command.line());
    } catch (FaultSyntaxException e) {
      throw HttpProblem.badRequest(
          "the command at %s is invalid: %s"
              .formatted(DisplayText.clock(command.atNanos()), e.getMessage()));
    }
  }
}
