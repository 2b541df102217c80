package dev.skew.rehearse.whatif;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.Divergence.Moment;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.simulation.TimedCommand;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Writes the differences between two branches as JSON. Times are in seconds from the start of the
 * run; absent events and measures are null.
 */
public final class ComparisonJson {

  private ComparisonJson() {}

  /** Writes the fields of one object, without the reports of the two runs. */
  public static void write(JsonGenerator json, RunComparison comparison) throws IOException {
    fork(json, comparison.fork());
    json.writeBooleanField("same", comparison.isSame());
    divergence(json, comparison);
    json.writeObjectFieldStart("measures");
    for (MeasureDifference each : comparison.measures()) {
      json.writeObjectFieldStart(each.name());
      JsonText.number(json, "base", each.base());
      JsonText.number(json, "forked", each.forked());
      json.writeStringField("unit", unit(each.name()));
      json.writeStringField("change", each.change().name().toLowerCase(Locale.ROOT));
      json.writeBooleanField("notable", each.isNotable());
      json.writeEndObject();
    }
    json.writeEndObject();
    JsonText.objects(json, "timeline", comparison.timeline(), ComparisonJson::difference);
    JsonText.objects(json, "alerts", comparison.alerts(), ComparisonJson::difference);
    JsonText.objects(json, "notifications", comparison.notifications(), ComparisonJson::difference);
  }

  /** The unit of a measure, as the web UI names it. */
  public static String unit(String name) {
    return Arrays.stream(Measure.values())
        .filter(measure -> measure.label().equals(name))
        .findFirst()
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

  private static void fork(JsonGenerator json, Fork fork) throws IOException {
    json.writeObjectFieldStart("fork");
    seconds(json, "at", OptionalLong.of(fork.atNanos()));
    json.writeArrayFieldStart("with");
    for (TimedCommand command : fork.with()) {
      json.writeStartObject();
      seconds(json, "at", OptionalLong.of(command.atNanos()));
      json.writeStringField("command", command.line());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("without");
    for (ScheduledAction action : fork.without()) {
      json.writeStartObject();
      json.writeStringField("name", action.name());
      seconds(json, "at", OptionalLong.of(action.atNanos()));
      json.writeStringField("command", action.line());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  /** Writes the last common checkpoint and the first differing events. */
  private static void divergence(JsonGenerator json, RunComparison comparison) throws IOException {
    json.writeFieldName("common");
    if (comparison.common().isPresent()) {
      json.writeStartObject();
      seconds(json, "at", OptionalLong.of(comparison.common().get().atNanos()));
      json.writeNumberField("events", comparison.common().get().events());
      json.writeStringField("traceHash", comparison.common().get().hash());
      json.writeEndObject();
    } else {
      json.writeNull();
    }
    json.writeFieldName("divergence");
    if (comparison.divergence().isPresent()) {
      json.writeStartObject();
      event(json, "base", comparison.divergence().get().first());
      event(json, "forked", comparison.divergence().get().second());
      json.writeEndObject();
    } else {
      json.writeNull();
    }
  }

  /** Uses the format of a trace file line. */
  private static void event(JsonGenerator json, String field, @Nullable Moment moment)
      throws IOException {
    json.writeFieldName(field);
    json.writeRawValue(moment == null ? "null" : moment.line());
  }

  private static void difference(JsonGenerator json, EventDifference each) throws IOException {
    json.writeStringField("what", each.description());
    seconds(json, "base", each.baseNanos());
    seconds(json, "forked", each.forkedNanos());
  }

  private static void seconds(JsonGenerator json, String field, OptionalLong nanos)
      throws IOException {
    JsonText.number(json, field, nanos.isPresent() ? nanos.getAsLong() / 1e9 : null);
  }
}
