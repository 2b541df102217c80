package dev.skew.serve.cli.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.ResultWriter;
import dev.skew.serve.result.RunJson;
import dev.skew.serve.result.SweepSummary;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** Writes results as JSON, one object per line. */
public final class JsonResults implements ResultWriter {

  private static final JsonFactory JSON =
      JsonFactory.builder().enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN).build();

  private final PrintStream out;
  private final String replayCommand;

  /**
   * @param replayCommand reproduces a run of a sweep when the seed is appended
   */
  public JsonResults(PrintStream out, String replayCommand) {
    this.out = out;
    this.replayCommand = replayCommand;
  }

  @Override
  public void writeSingle(FinishedRun run) {
    line(
        json -> {
          RunJson.write(json, run);
          RunJson.timeline(json, run.report());
        });
  }

  @Override
  public void writeSweepRun(FinishedRun run) {
    line(json -> RunJson.write(json, run));
  }

  @Override
  public void writeSummary(SweepSummary summary) {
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
          json.writeBooleanField("interrupted", !summary.isComplete());
          json.writeObjectFieldStart("criteria");
          for (SweepSummary.CriterionCounts criterion : summary.criteria()) {
            json.writeObjectFieldStart(criterion.name());
            json.writeNumberField("met", criterion.count(Judgement.MET));
            json.writeNumberField("notMet", criterion.count(Judgement.NOT_MET));
            json.writeNumberField("notApplicable", criterion.count(Judgement.NOT_APPLICABLE));
            json.writeEndObject();
          }
          json.writeEndObject();
          json.writeArrayFieldStart("someSeed");
          for (Map.Entry<String, Integer> expectation : summary.someSeedHits().entrySet()) {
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
