package dev.skew.rehearse.whatif;

import dev.skew.kernel.Divergence.Moment;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.scenario.MeasureType;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes the differences between two branches as JSON. Times are in seconds from the start of the
 * run; absent events and measures are null.
 */
public final class ComparisonJson {

  private ComparisonJson() {}

  /** Writes the fields of one object, without the reports of the two runs. */
  public static void write(JsonObject json, RunComparison comparison) {
    fork(json.putObject("fork"), comparison.fork());
    json.put("same", comparison.isSame());
    json.putObject(
        "common",
        comparison.common(),
        (out, last) ->
            out.putRounded("at", last.atNanos() / 1e9)
                .put("events", last.events())
                .put("traceHash", last.hash()));
    json.putObject(
        "divergence",
        comparison.divergence(),
        (out, events) ->
            out.putRaw("base", event(events.first())).putRaw("forked", event(events.second())));
    JsonObject measures = json.putObject("measures");
    for (MeasureDifference each : comparison.measures()) {
      measures
          .putObject(each.name())
          .putRounded("base", each.base())
          .putRounded("forked", each.forked())
          .put("unit", unit(each.name()))
          .putLowerCase("change", each.change())
          .put("notable", each.isNotable());
    }
    json.putObjects("timeline", comparison.timeline(), ComparisonJson::difference)
        .putObjects("alerts", comparison.alerts(), ComparisonJson::difference)
        .putObjects("notifications", comparison.notifications(), ComparisonJson::difference);
    json.putObjects(
        "untested",
        comparison.untestedAlerts(),
        (out, alert) -> out.put("alert", alert.name()).put("reason", alert.reason()));
  }

  /** The unit of a measure, as the web UI names it. */
  public static String unit(String name) {
    return MeasureType.labelled(name)
        .map(
            measure ->
                switch (measure.unit()) {
                  case COUNT -> "count";
                  case DURATION -> "seconds";
                  case SHARE -> "share";
                  case RATE -> "per-second";
                  case FACTOR -> "factor";
                })
        .orElse("count");
  }

  private static void fork(JsonObject json, Fork fork) {
    json.putRounded("at", fork.atNanos() / 1e9);
    json.putObjects(
        "with",
        fork.with(),
        (out, command) ->
            out.putRounded("at", command.atNanos() / 1e9).put("command", command.line()));
    json.putObjects(
        "without",
        fork.without(),
        (out, action) ->
            out.put("name", action.name())
                .put("id", action.id())
                .putRounded("at", action.atNanos() / 1e9)
                .put("command", action.line()));
  }

  private static void difference(JsonObject json, EventDifference each) {
    json.put("what", each.description())
        .putRounded("base", seconds(each.baseNanos()))
        .putRounded("forked", seconds(each.forkedNanos()));
  }

  /** Uses the format of a trace file line. */
  private static @Nullable String event(@Nullable Moment moment) {
    return moment == null ? null : moment.line();
  }

  private static @Nullable Double seconds(OptionalLong nanos) {
    return nanos.isPresent() ? nanos.getAsLong() / 1e9 : null;
  }
}
