package dev.skew.rehearse.recording;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.TimedCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Optional;

/**
 * Writes a recording line by line during the run, so that an interrupted run leaves a valid prefix.
 */
public final class RecordingWriter implements RunListener {

  private static final JsonFactory JSON = new JsonFactory();

  private final Writer out;

  public RecordingWriter(Writer out) {
    this.out = out;
  }

  /**
   * Writes the inputs of the run.
   *
   * @param recording its checkpoints and damage are ignored
   */
  public void begin(Recording recording) {
    writeLine(
        json -> {
          json.writeNumberField(RecordingFormat.FORMAT, RecordingFormat.FORMAT_VERSION);
          json.writeStringField(RecordingFormat.VERSION, recording.version());
          json.writeNumberField(RecordingFormat.SEED, recording.seed());
          json.writeNumberField(RecordingFormat.MODEL, recording.model().number());
          if (recording.isDrill()) {
            json.writeBooleanField(RecordingFormat.DRILL, true);
          }
          if (recording.untilNanos().isPresent()) {
            json.writeNumberField(RecordingFormat.UNTIL, recording.untilNanos().getAsLong());
          }
        });
    writeLine(
        json -> {
          json.writeStringField(RecordingFormat.SCENARIO_FILE, recording.scenarioFile());
          json.writeStringField(RecordingFormat.SCENARIO_TEXT, recording.scenarioText());
          writeSource(json, RecordingFormat.PROFILE, recording.profile());
          writeSource(json, RecordingFormat.ROUTING, recording.routing());
          if (!recording.rules().isEmpty()) {
            JsonText.objects(
                json, RecordingFormat.RULES, recording.rules(), RecordingWriter::writeSource);
          }
          if (!recording.ignoredAlerts().isEmpty()) {
            JsonText.strings(json, RecordingFormat.IGNORED_ALERTS, recording.ignoredAlerts());
          }
        });
    recording.commands().forEach(this::command);
  }

  /** Writes an operator command; must be called before the checkpoint that follows it. */
  public void command(TimedCommand command) {
    writeLine(
        json -> {
          json.writeNumberField(RecordingFormat.AT, command.atNanos());
          json.writeStringField(RecordingFormat.COMMAND, command.line());
        });
  }

  @Override
  public void onCheckpoint(Checkpoint checkpoint) {
    writeLine(
        json -> {
          json.writeNumberField(RecordingFormat.AT, checkpoint.atNanos());
          json.writeNumberField(RecordingFormat.EVENTS, checkpoint.events());
          json.writeStringField(RecordingFormat.HASH, checkpoint.hash());
        });
  }

  /** Writes the end marker, without which a recording counts as truncated. */
  public void end() {
    writeLine(json -> json.writeBooleanField(RecordingFormat.END, true));
  }

  private static void writeSource(JsonGenerator json, String field, Optional<SourceText> file)
      throws IOException {
    if (file.isPresent()) {
      json.writeObjectFieldStart(field);
      writeSource(json, file.get());
      json.writeEndObject();
    }
  }

  private static void writeSource(JsonGenerator json, SourceText file) throws IOException {
    json.writeStringField(RecordingFormat.NAME, file.name());
    json.writeStringField(RecordingFormat.TEXT, file.text());
  }

  private void writeLine(JsonText.Content fields) {
    try {
      JsonGenerator json = JSON.createGenerator(out);
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      JsonText.object(json, fields);
      json.writeRaw('\n');
      json.close();
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
