package dev.skew.serve.cli.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.Results;
import dev.skew.serve.result.RunJson;
import dev.skew.serve.result.SweepSummary;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** Results for programs: one JSON object a line. */
public final class JsonResults implements Results {

  private static final JsonFactory JSON =
      JsonFactory.builder().enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN).build();

  private final PrintStream out;
  private final String replayCommand;

  /**
   * Writes to {@code out}.
   *
   * @param replayCommand runs one seed of a sweep again, when the seed is put behind it
   */
  public JsonResults(PrintStream out, String replayCommand) {
    this.out = out;
    this.replayCommand = replayCommand;
  }

  @Override
  public void single(FinishedRun run) {
    line(
        json -> {
          RunJson.write(json, run);
          RunJson.timeline(json, run.report());
        });
  }

  @Override
  public void ofSweep(FinishedRun run) {
    line(json -> RunJson.write(json, run));
  }

  @Override
  public void summary(SweepSummary summary) {
    line(
        json -> {
          json.writeObjectFieldStart("summary");
          json.writeNumberField("runs", summary.runs());
          json.writeNumberField("passed", summary.passed());
          json.writeNumberField("failed", summary.failed());
          if (summary.untested() > 0) {
            json.writeNumberField("notTested", summary.untested());
          }
          if (summary.firstFailingSeed().isPresent()) {
            long seed = summary.firstFailingSeed().getAsLong();
            json.writeNumberField("firstFailingSeed", seed);
            json.writeStringField("replay", replayCommand + " " + seed);
          } else {
            json.writeNullField("firstFailingSeed");
          }
          json.writeBooleanField("interrupted", !summary.isWhole());
          json.writeObjectFieldStart("criteria");
          for (SweepSummary.Judged criterion : summary.criteria()) {
            json.writeObjectFieldStart(criterion.name());
            json.writeNumberField("met", criterion.count(Judgement.MET));
            json.writeNumberField("notMet", criterion.count(Judgement.NOT_MET));
            json.writeNumberField("notApplicable", criterion.count(Judgement.NOT_APPLICABLE));
            json.writeEndObject();
          }
          json.writeEndObject();
          json.writeArrayFieldStart("someSeed");
          for (Map.Entry<String, Integer> expectation : summary.metInSome().entrySet()) {
            json.writeStartObject();
            json.writeStringField("what", expectation.getKey());
            json.writeBooleanField("met", expectation.getValue() > 0);
            json.writeNumberField("metIn", expectation.getValue());
            json.writeEndObject();
          }
          json.writeEndArray();
          json.writeEndObject();
        });
  }

  private void line(JsonText.Content fields) {
    print(out, json -> JsonText.object(json, fields));
  }

  /** Prints a document on one line. */
  public static void print(PrintStream out, JsonText.Content document) {
    try (JsonGenerator json = JSON.createGenerator(out)) {
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      document.writeTo(json);
      json.writeRaw('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
