package dev.skew.incidents.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.incidents.read.SourceRecord.Field;
import dev.skew.kernel.text.JsonNumbers;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of a file to timelines, and reports each invalid field with the expected
 * format.
 */
final class RowReader {

  /** About thirty years; a larger offset is a date in the wrong field. */
  private static final double MAX_OFFSET_SECONDS = 1e9;

  /** A decimal comma, unless it could separate thousands. */
  private static final Pattern DECIMAL_COMMA = Pattern.compile("-?(0,\\d+|\\d+,(\\d\\d?|\\d{4,}))");

  private final FileRecords records;
  private final Map<String, List<UnresolvedRow>> byIncident = new LinkedHashMap<>();
  private final Set<String> validQueries = new HashSet<>();
  private final PromqlEngine promql = new PromqlEngine(PromqlOptions.of(Mode.V3));

  RowReader(FileRecords records) {
    this.records = records;
  }

  /**
   * A row before its offset and date are reconciled.
   *
   * @param offsetSeconds null if the row has only a date
   */
  private record UnresolvedRow(Row row, @Nullable Double offsetSeconds) {}

  /** One timeline for each incident; none if the file has errors. */
  List<Timeline> timelines(TimelineReader.Options options) {
    ZoneId zone = new TimeResolver(records, options).resolve(this::read);
    List<Timeline> timelines = new ArrayList<>();
    if (records.problems.count() == 0) {
      byIncident.forEach(
          (name, rows) ->
              timelines.add(
                  new Timeline(name, sort(rows), records.prose, zone, records.isDateAssumed)));
    }
    return timelines;
  }

  private void read(SourceRecord fields, @Nullable Instant datetime) {
    OptionalDouble withUnits = Offsets.seconds(fields.text("offset_s"));
    Double offset =
        withUnits.isPresent()
            ? Double.valueOf(withUnits.getAsDouble())
            : number(fields, "offset_s");
    if (offset != null && Math.abs(offset) > MAX_OFFSET_SECONDS) {
      reject(fields, "offset_s", "must be seconds since the incident began, got " + offset);
    }
    if (!fields.hasTime()) {
      reject(fields, "datetime", "is missing; each row requires datetime or offset_s");
    }
    if (!fields.hasContent()) {
      reject(fields, "message", "is missing; each row requires message, fault or metric");
    }
    Row row =
        new Row(
            records.file,
            fields.line(),
            text(fields, "incident"),
            datetime,
            fields.text("date_only").equals("true") || TableRecords.isDate(fields.text("datetime")),
            0,
            text(fields, "timestamp_desc"),
            text(fields, "actor"),
            text(fields, "message"),
            fault(fields),
            measured(fields),
            text(fields, "grade"),
            text(fields, "source"));
    byIncident
        .computeIfAbsent(row.incident(), name -> new ArrayList<>())
        .add(new UnresolvedRow(row, offset));
  }

  private String fault(SourceRecord fields) {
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
    } catch (FaultSyntaxException e) {
      e.mistakes().forEach(each -> reject(fields, "fault", each.message()));
    }
    return line;
  }

  /** Joins arguments given as a string, a list of words, or an object of flags. */
  private static String words(JsonNode arguments) {
    List<String> words = new ArrayList<>();
    if (arguments.isObject()) {
      for (var flag : arguments.properties()) {
        words.add("--" + flag.getKey());
        if (!flag.getValue().isBoolean()) {
          words.add(flag.getValue().asText());
        }
      }
    } else if (arguments.isArray()) {
      arguments.forEach(word -> words.add(word.asText()));
    } else {
      words.add(arguments.asText());
    }
    return String.join(" ", words);
  }

  private @Nullable Measurement measured(SourceRecord fields) {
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
      if (!validQueries.contains(expression)) {
        promql.parse(expression);
        validQueries.add(expression);
      }
    } catch (PromqlParseException e) {
      reject(fields, "metric", expression + " is not valid PromQL: " + e.reason());
    } catch (PromqlException e) {
      reject(fields, "metric", expression + " is not valid PromQL: " + e.getMessage());
    }
    return value == null ? null : new Measurement(expression, value);
  }

  private static String selector(SourceRecord fields) {
    Field labels = fields.get("labels");
    if (labels == null) {
      return "";
    }
    if (!labels.value().isObject()) {
      String text = labels.value().asText();
      return text.startsWith("{") ? text : "{" + text + "}";
    }
    return labels.value().isEmpty() ? "" : QueryJson.labels(labels.value()).toString();
  }

  private String text(SourceRecord fields, String name) {
    JsonNode value = fields.value(name);
    if (value.isContainerNode()) {
      reject(fields, name, "must be a string, got " + YamlNodes.shorten(value.toString()));
    }
    return fields.text(name);
  }

  private @Nullable Double number(SourceRecord fields, String name) {
    String text = text(fields, name);
    if (text.isEmpty()) {
      return null;
    }
    try {
      double number =
          Double.parseDouble(DECIMAL_COMMA.matcher(text).matches() ? text.replace(',', '.') : text);
      if (Double.isFinite(number)) {
        return number;
      }
    } catch (NumberFormatException e) {
      // reported below, together with NaN and infinities
    }
    reject(fields, name, "must be a number, got " + YamlNodes.shorten(text));
    return null;
  }

  private void reject(SourceRecord fields, String name, String message) {
    Field start = new Field(fields.line(), fields.column(), "");
    records.error(Objects.requireNonNullElse(fields.get(name), start), name, message);
  }

  /** Gives the rows of one incident both offsets and dates, and sorts them. */
  private List<Row> sort(List<UnresolvedRow> dated) {
    Instant start = start(dated);
    List<Row> rows = new ArrayList<>(dated.stream().map(each -> at(each, start)).toList());
    // Pagers list the newest first.
    boolean isAscending =
        IntStream.range(1, rows.size())
            .anyMatch(i -> rows.get(i).offsetNanos() > rows.get(i - 1).offsetNanos());
    for (int i = 1; isAscending && i < rows.size(); i++) {
      Row row = rows.get(i);
      Row above = rows.get(i - 1);
      // The series of one response follow each other.
      if (row.offsetNanos() < above.offsetNanos()
          && row.line() != above.line()
          && records.listOf(above.line()) == records.listOf(row.line())
          && !records.isAside(above.line())) {
        records.warn(row.line(), "row is out of order; sorted by time");
      }
    }
    rows.sort(Comparator.comparingLong(Row::offsetNanos));
    return rows;
  }

  /** The time of offset 0, or null if no row has a date. */
  private static @Nullable Instant start(List<UnresolvedRow> rows) {
    Instant earliest = null;
    for (UnresolvedRow each : rows) {
      Instant datetime = each.row().datetime();
      Double offset = each.offsetSeconds();
      if (datetime != null && offset != null) {
        return datetime.minusNanos(nanos(offset));
      }
      if (datetime != null && (earliest == null || datetime.isBefore(earliest))) {
        earliest = datetime;
      }
    }
    return earliest;
  }

  private Row at(UnresolvedRow dated, @Nullable Instant start) {
    Row row = dated.row();
    Instant datetime = row.datetime();
    long sinceStartNanos =
        datetime == null || start == null ? 0 : Duration.between(start, datetime).toNanos();
    Double offset = dated.offsetSeconds();
    if (offset == null) {
      return row.moved(row.incident(), datetime, sinceStartNanos);
    }
    if (datetime != null && Math.abs(nanos(offset) - sinceStartNanos) >= nanos(1)) {
      String given = JsonNumbers.seconds(nanos(offset)).toPlainString();
      String implied = JsonNumbers.seconds(sinceStartNanos).toPlainString();
      String message = "is %s, but datetime implies %s; correct or remove one of them";
      records.error(row.line(), 1, "offset_s", message.formatted(given, implied));
    }
    Instant dateOfOffset = start == null ? null : start.plusNanos(nanos(offset));
    return row.moved(row.incident(), datetime == null ? dateOfOffset : datetime, nanos(offset));
  }

  private static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }
}
