package dev.skew.serve.cli.alert;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.pager.Page;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.rehearse.backtest.Backtest;
import dev.skew.rehearse.backtest.Firing;
import dev.skew.rehearse.backtest.History;
import dev.skew.rehearse.backtest.RuleResult;
import dev.skew.rehearse.backtest.TimeRange;
import dev.skew.serve.result.JsonNumbers;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes a backtest as JSON, with RFC 3339 times and durations in seconds. */
final class BacktestJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final JsonGenerator json;

  private BacktestJson(JsonGenerator json) {
    this.json = json;
  }

  static void write(
      Backtest backtest,
      List<SkippedRule> skipped,
      Optional<BacktestDelivery> delivery,
      PrintStream out)
      throws IOException {
    try (JsonGenerator json =
        JSON.createGenerator(out)
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .useDefaultPrettyPrinter()) {
      BacktestJson writer = new BacktestJson(json);
      json.writeStartObject();
      writer.history(backtest.history());
      json.writeObjectField("storedRecordingRules", backtest.storedRecordings());
      json.writeObjectField("skippedRules", skipped);
      writer.objects("rules", backtest.results(), writer::rule);
      if (delivery.isPresent()) {
        writer.objects("notifications", delivery.get().notifications(), writer::notification);
        json.writeObjectField("undelivered", delivery.get().undelivered());
      }
      json.writeEndObject();
    }
    out.println();
  }

  private void history(History history) throws IOException {
    json.writeStringField("source", history.source());
    range(history.range());
    json.writeNumberField("promqlMode", history.settings().mode() == Mode.V2 ? 2 : 3);
    objects("gaps", history.gaps().intersect(history.range()).list(), this::range);
    objects("incomplete", history.incomplete().intersect(history.range()).list(), this::range);
    objects("excluded", history.excluded().intersect(history.range()).list(), this::range);
    json.writeObjectField("warnings", history.warnings());
  }

  private void rule(RuleResult result) throws IOException {
    json.writeStringField("name", result.rule().name());
    json.writeStringField("file", result.group().file());
    json.writeStringField("group", result.group().name());
    json.writeStringField("expr", PromqlEngine.format(result.rule().expression()));
    json.writeStringField("status", keyword(result.status()));
    json.writeObjectField("reasons", result.reasons());
    seconds("intervalSeconds", result.group().intervalMillis());
    seconds("testedSeconds", result.tested().millis());
    seconds("firingSeconds", result.firingTimes().millis());
    objects("firings", result.firings(), this::firing);
  }

  private void firing(Firing firing) throws IOException {
    json.writeObjectField("labels", firing.labels().toMap());
    range(firing.range());
    json.writeBooleanField("alreadyFiring", firing.wasAlreadyFiring());
    json.writeStringField("end", keyword(firing.end()));
    json.writeBooleanField("excluded", firing.isExcluded());
    json.writeStringField("value", FloatText.plain(firing.value()));
    json.writeObjectField("annotations", firing.annotations());
  }

  private void notification(Page page) throws IOException {
    json.writeStringField("at", Instant.ofEpochMilli(page.atMillis()).toString());
    json.writeStringField("receiver", page.receiver());
    json.writeStringField("status", page.isFiring() ? "firing" : "resolved");
    objects(
        "alerts",
        page.alerts(),
        alert -> {
          json.writeObjectField("labels", alert.labels().toMap());
          json.writeStringField("status", alert.isFiring() ? "firing" : "resolved");
        });
  }

  private void range(TimeRange range) throws IOException {
    json.writeStringField("from", Instant.ofEpochMilli(range.fromMillis()).toString());
    json.writeStringField("to", Instant.ofEpochMilli(range.toMillis()).toString());
  }

  private void seconds(String name, long millis) throws IOException {
    json.writeNumberField(name, JsonNumbers.number(millis / 1000.0));
  }

  private static String keyword(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private <T> void objects(String name, List<T> items, Fields<T> fields) throws IOException {
    json.writeArrayFieldStart(name);
    for (T item : items) {
      json.writeStartObject();
      fields.write(item);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private interface Fields<T> {
    void write(T item) throws IOException;
  }
}
