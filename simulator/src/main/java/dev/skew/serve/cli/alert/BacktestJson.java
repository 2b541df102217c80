package dev.skew.serve.cli.alert;

import static dev.skew.kernel.text.JsonText.objects;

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

  private BacktestJson() {}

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

      json.writeStartObject();
      history(json, backtest.history());
      json.writeObjectField("storedRecordingRules", backtest.storedRecordings());
      json.writeObjectField("skippedRules", skipped);
      objects(json, "rules", backtest.results(), BacktestJson::rule);
      if (delivery.isPresent()) {
        objects(json, "notifications", delivery.get().notifications(), BacktestJson::notification);
        json.writeObjectField("undelivered", delivery.get().undelivered());
      }
      json.writeEndObject();
    }
    out.println();
  }

  private static void history(JsonGenerator json, History history) throws IOException {
    json.writeStringField("source", history.source());
    range(json, history.range());
    json.writeNumberField("promqlMode", history.settings().mode() == Mode.V2 ? 2 : 3);
    objects(json, "gaps", history.gaps().intersect(history.range()).list(), BacktestJson::range);
    objects(
        json,
        "incomplete",
        history.incomplete().intersect(history.range()).list(),
        BacktestJson::range);
    objects(
        json,
        "excluded",
        history.excluded().intersect(history.range()).list(),
        BacktestJson::range);
    json.writeObjectField("warnings", history.warnings());
  }

  private static void rule(JsonGenerator json, RuleResult result) throws IOException {
    json.writeStringField("name", result.rule().name());
    json.writeStringField("file", result.group().file());
    json.writeStringField("group", result.group().name());
    json.writeStringField("expr", PromqlEngine.format(result.rule().expression()));
    json.writeStringField("status", keyword(result.status()));
    json.writeObjectField("reasons", result.reasons());
    seconds(json, "intervalSeconds", result.group().intervalMillis());
    seconds(json, "testedSeconds", result.tested().millis());
    seconds(json, "firingSeconds", result.firingTimes().millis());
    objects(json, "firings", result.firings(), BacktestJson::firing);
  }

  private static void firing(JsonGenerator json, Firing firing) throws IOException {
    json.writeObjectField("labels", firing.labels().toMap());
    range(json, firing.range());
    json.writeBooleanField("alreadyFiring", firing.wasAlreadyFiring());
    json.writeStringField("end", keyword(firing.end()));
    json.writeBooleanField("excluded", firing.isExcluded());
    json.writeStringField("value", FloatText.plain(firing.value()));
    json.writeObjectField("annotations", firing.annotations());
  }

  private static void notification(JsonGenerator json, Page page) throws IOException {
    json.writeStringField("at", Instant.ofEpochMilli(page.atMillis()).toString());
    json.writeStringField("receiver", page.receiver());
    json.writeStringField("status", page.isFiring() ? "firing" : "resolved");
    objects(
        json,
        "alerts",
        page.alerts(),
        (fields, alert) -> {
          fields.writeObjectField("labels", alert.labels().toMap());
          fields.writeStringField("status", alert.isFiring() ? "firing" : "resolved");
        });
  }

  private static void range(JsonGenerator json, TimeRange range) throws IOException {
    json.writeStringField("from", Instant.ofEpochMilli(range.fromMillis()).toString());
    json.writeStringField("to", Instant.ofEpochMilli(range.toMillis()).toString());
  }

  private static void seconds(JsonGenerator json, String name, long millis) throws IOException {
    json.writeNumberField(name, JsonNumbers.number(millis / 1000.0));
  }

  private static String keyword(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
