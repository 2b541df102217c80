package dev.skew.serve.sweep;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.ledger.LedgerJson;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.io.IOException;
import java.util.List;

/** The status documents of jobs, as they are served and stored. */
final class JobJson {

  private JobJson() {}

  static String of(SweepProgress progress, SweepOrder order) {
    return JsonText.object(
        json -> {
          json.writeStringField("id", progress.id());
          json.writeNumberField("model", progress.model());
          json.writeStringField("scenario", progress.scenario());
          json.writeNumberField("seeds", progress.seeds());
          json.writeNumberField("done", progress.done());
          json.writeNumberField("failed", progress.failed());
          json.writeObjectField("firstFailingSeed", progress.firstFailingSeed());
          json.writeBooleanField("over", progress.isOver());
          monitoring(json, order.workloads().get(0).monitoring());
          order.notes().writeTo(json);
        });
  }

  private static void monitoring(JsonGenerator json, MonitoringFiles files) throws IOException {
    if (!files.rules().isEmpty()) {
      json.writeObjectField("rules", files.sources());
    }
    if (!files.routing().isEmpty()) {
      json.writeStringField("routing", files.routing());
    }
    if (!files.profile().isEmpty()) {
      json.writeStringField("profile", files.profile());
    }
  }

  static String of(TradeProgress progress) {
    return JsonText.object(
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
    TuningOrder order = progress.order();
    return JsonText.object(
        json -> {
          json.writeStringField("id", progress.id());
          json.writeNumberField("model", order.model().number());
          json.writeFieldName("order");
          json.writeRawValue(order.asked());
          order.monitoring().notes().writeTo(json);
          json.writeStringField("scenario", order.scenarioNames());
          json.writeNumberField("seeds", order.seeds());
          json.writeNumberField("done", progress.seedsDone());
          json.writeNumberField("runs", progress.runs());
          json.writeNumberField("runsDone", progress.runsDone());
          json.writeBooleanField("over", progress.isOver());
          json.writeObjectField("problem", progress.problem());
          TuningProgress.Outcome outcome = progress.outcome();
          json.writeFieldName("result");
          json.writeRawValue(outcome == null ? "null" : outcome.report());
          List<RuleSource> better = outcome == null ? List.of() : outcome.better();
          json.writeStringField("better", better.size() == 1 ? better.get(0).text() : null);
          json.writeObjectField("betterFiles", better);
          json.writeObjectField(
              "reproductions", outcome == null ? List.of() : outcome.reproductions());
        });
  }

  static String of(SearchProgress progress, MonitoringNotes notes) {
    return JsonText.object(
        json -> {
          json.writeStringField("id", progress.id());
          json.writeNumberField("model", progress.model());
          json.writeFieldName("order");
          json.writeRawValue(progress.order());
          json.writeNumberField("runs", progress.asked());
          notes.writeTo(json);
          json.writeBooleanField("over", progress.isOver());
          json.writeStringField("problem", progress.problem());
          json.writeFieldName("result");
          json.writeRawValue(progress.result() == null ? "null" : progress.result());
        });
  }
}
