package dev.skew.serve.sweep;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.skew.rehearse.ledger.LedgerJson;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/** The status documents of jobs, as they are served and stored. */
final class JobJson {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN).build();

  private JobJson() {}

  static String of(SweepProgress progress) {
    return object(
        json -> {
          json.writeStringField("id", progress.id());
          json.writeNumberField("model", progress.model());
          json.writeStringField("scenario", progress.scenario());
          json.writeNumberField("seeds", progress.seeds());
          json.writeNumberField("done", progress.done());
          json.writeNumberField("failed", progress.failed());
          json.writeObjectField("firstFailingSeed", progress.firstFailingSeed());
          json.writeBooleanField("over", progress.isOver());
        });
  }

  static String of(TradeProgress progress) {
    return object(
        json -> {
          json.writeStringField("id", progress.sweep().id());
          json.writeNumberField("model", progress.sweep().model());
          json.writeNumberField("runs", progress.sweep().seeds());
          json.writeNumberField("done", progress.sweep().done());
          json.writeBooleanField("over", progress.sweep().isOver());
          json.writeObjectField("stoppedSeed", progress.stoppedSeed());
          if (progress.ledger() == null) {
            json.writeNullField("ledger");
          } else {
            json.writeObjectFieldStart("ledger");
            LedgerJson.write(json, progress.ledger());
            json.writeEndObject();
          }
        });
  }

  static String of(TuningProgress progress) {
    return object(
        json -> {
          json.writeStringField("id", progress.id());
          json.writeNumberField("model", progress.model());
          json.writeFieldName("order");
          json.writeRawValue(progress.order());
          json.writeStringField("scenario", progress.scenario());
          json.writeNumberField("seeds", progress.seeds());
          json.writeNumberField("done", progress.done());
          json.writeBooleanField("over", progress.isOver());
          json.writeObjectField("problem", progress.problem());
          TuningProgress.Outcome outcome = progress.outcome();
          json.writeFieldName("result");
          json.writeRawValue(outcome == null ? "null" : outcome.report());
          json.writeStringField("better", outcome == null ? null : outcome.better());
        });
  }

  static String of(SearchProgress progress) {
    return object(
        json -> {
          json.writeStringField("id", progress.id());
          json.writeNumberField("model", progress.model());
          json.writeFieldName("order");
          json.writeRawValue(progress.order());
          json.writeNumberField("runs", progress.asked());
          json.writeBooleanField("over", progress.isOver());
          json.writeStringField("problem", progress.problem());
          json.writeFieldName("result");
          json.writeRawValue(progress.result() == null ? "null" : progress.result());
        });
  }

  @FunctionalInterface
  private interface Fields {
    void writeTo(JsonGenerator json) throws IOException;
  }

  private static String object(Fields fields) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      fields.writeTo(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
