package dev.skew.rehearse.incident;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.Nearest;
import dev.skew.kernel.text.Nodes;
import dev.skew.kernel.text.Problems;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.Fields.Field;
import dev.skew.rehearse.incident.Row.Measured;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Understands the fields of one record, and says of each that it cannot what would be right. */
final class RowReader {

  private static final List<String> KNOWN =
      List.of(
          "incident",
          "datetime",
          "offset_s",
          "timestamp_desc",
          "actor",
          "message",
          "fault",
          "args",
          "metric",
          "value",
          "labels",
          "grade",
          "source");

  /** Thirty years: what is longer is a date in the wrong field. */
  private static final double MOST_SECONDS = 1e9;

  private final Instant now;
  private final Problems problems;
  private final Set<String> others = new HashSet<>();
  private final PromqlEngine promql = new PromqlEngine(PromqlOptions.of(Mode.V3));

  RowReader(Instant now, Problems problems) {
    this.now = now;
    this.problems = problems;
  }

  /**
   * A row as it stands.
   *
   * @param offsetSeconds null where the row has only a date
   */
  record Dated(Row row, @Nullable Double offsetSeconds) {}

  Dated read(Fields fields) {
    fields.byName().forEach(this::rejectSlips);
    Instant datetime = datetime(fields);
    Double offset = number(fields, "offset_s");
    if (offset != null && Math.abs(offset) > MOST_SECONDS) {
      reject(fields, "offset_s", "must be seconds since the incident began, got " + offset);
    }
    if (fields.get("datetime") == null && fields.get("offset_s") == null) {
      reject(fields, "datetime", "is missing; each row requires datetime or offset_s");
    }
    if (fields.get("message") == null
        && fields.get("fault") == null
        && fields.get("metric") == null) {
      reject(fields, "message", "is missing; each row requires message, fault or metric");
    }
    Row row =
        new Row(
            fields.line(),
            text(fields, "incident"),
            datetime,
            0,
            text(fields, "timestamp_desc"),
            text(fields, "actor"),
            text(fields, "message"),
            fault(fields),
            measured(fields),
            text(fields, "grade"),
            text(fields, "source"));
    return new Dated(row, offset);
  }

  /** Others may have fields of their own, but a fault with a slip in its name must not get lost. */
  private void rejectSlips(String name, Field field) {
    if (!KNOWN.contains(name) && others.add(name)) {
      Nearest.of(name, KNOWN)
          .ifPresent(
              meant ->
                  problems.add(
                      field.line(),
                      field.column(),
                      name,
                      "unknown field; did you mean " + meant + "?"));
    }
  }

  private @Nullable Instant datetime(Fields fields) {
    String text = text(fields, "datetime").replaceFirst("(?<=\\d) (?=\\d)", "T");
    if (text.isEmpty()) {
      return null;
    }
    try {
      Instant datetime = OffsetDateTime.parse(text).toInstant();
      if (datetime.isAfter(now)) {
        reject(fields, "datetime", text + " is in the future; check the date and time zone");
      }
      return datetime;
    } catch (DateTimeException e) {
      reject(
          fields,
          "datetime",
          isWithoutZone(text)
              ? "has no time zone; use %sZ for UTC, or an offset such as %s-07:00"
                  .formatted(text, text)
              : "must be a timestamp such as 2018-10-21T22:52:00Z, got " + Nodes.shorten(text));
      return null;
    }
  }

  private static boolean isWithoutZone(String text) {
    try {
      LocalDateTime.parse(text);
      return true;
    } catch (DateTimeException e) {
      return false;
    }
  }

  private String fault(Fields fields) {
    String fault = text(fields, "fault");
    Field arguments = fields.get("args");
    if (fault.isEmpty()) {
      if (arguments != null) {
        reject(fields, "args", "requires a fault in the same row");
      }
      return "";
    }
    String line = arguments == null ? fault : fault + " " + words(arguments.value());
    try {
      FaultGrammar.parse(line);
    } catch (FaultSyntaxException wrong) {
      wrong.mistakes().forEach(each -> reject(fields, "fault", each.message()));
    }
    return line;
  }

  /** Arguments as they are typed, a list of words, or flags with their values. */
  private static String words(JsonNode arguments) {
    List<String> words = new ArrayList<>();
    if (arguments.isObject()) {
      arguments
          .properties()
          .forEach(
              flag -> {
                words.add("--" + flag.getKey());
                if (!flag.getValue().isBoolean()) {
                  words.add(flag.getValue().asText());
                }
              });
    } else if (arguments.isArray()) {
      arguments.forEach(word -> words.add(word.asText()));
    } else {
      words.add(arguments.asText());
    }
    return String.join(" ", words);
  }

  private @Nullable Measured measured(Fields fields) {
    String metric = text(fields, "metric");
    Double value = number(fields, "value");
    if (metric.isEmpty()) {
      if (fields.get("value") != null) {
        reject(fields, "value", "requires a metric in the same row");
      }
      return null;
    }
    if (fields.get("value") == null) {
      reject(fields, "metric", "requires a value in the same row");
    }
    String expression = metric + selector(fields);
    try {
      promql.parse(expression);
    } catch (PromqlParseException wrong) {
      reject(fields, "metric", expression + " is not valid PromQL: " + wrong.reason());
    } catch (PromqlException wrong) {
      reject(fields, "metric", expression + " is not valid PromQL: " + wrong.getMessage());
    }
    return value == null ? null : new Measured(expression, value);
  }

  private static String selector(Fields fields) {
    Field labels = fields.get("labels");
    if (labels == null) {
      return "";
    }
    if (!labels.value().isObject()) {
      String text = labels.value().asText();
      return text.startsWith("{") ? text : "{" + text + "}";
    }
    Map<String, String> pairs = new TreeMap<>();
    labels.value().properties().forEach(each -> pairs.put(each.getKey(), each.getValue().asText()));
    return pairs.isEmpty() ? "" : Labels.of(pairs).toString();
  }

  private String text(Fields fields, String name) {
    Field field = fields.get(name);
    if (field == null) {
      return "";
    }
    if (!field.value().isValueNode()) {
      reject(fields, name, "must be a string, got " + Nodes.shorten(field.value().toString()));
      return "";
    }
    return field.value().asText().strip();
  }

  private @Nullable Double number(Fields fields, String name) {
    String text = text(fields, name);
    if (text.isEmpty()) {
      return null;
    }
    try {
      double number = Double.parseDouble(text);
      if (Double.isFinite(number)) {
        return number;
      }
    } catch (NumberFormatException e) {
      // told below, together with NaN and infinities
    }
    reject(fields, name, "must be a number, got " + Nodes.shorten(text));
    return null;
  }

  private void reject(Fields fields, String name, String message) {
    Field field = fields.get(name);
    if (field == null) {
      problems.add(fields.line(), fields.column(), name, message);
    } else {
      problems.add(field.line(), field.column(), name, message);
    }
  }
}
