package dev.skew.rehearse.incident;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.review.Review;
import dev.skew.rehearse.review.Review.Source;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes timelines as JSON Lines in the import format. */
public final class TimelineJson {

  private TimelineJson() {}

  /**
   * The timeline of a drill. Actions are written as fault commands, so importing it into the same
   * scenario reproduces the drill. Dates are omitted because they are simulated.
   */
  public static String of(Review review) {
    RunRequest request = review.request();
    List<Row> rows = new ArrayList<>();
    for (Review.Event each : review.timeline()) {
      if (each.source() != Source.DONE) {
        rows.add(row(request, each.atNanos(), each.source(), each.text(), ""));
      }
    }
    for (TimedCommand each : request.commands()) {
      rows.add(row(request, each.atNanos(), Source.DONE, "", each.line()));
    }
    rows.sort(Comparator.comparingLong(Row::offsetNanos));
    return of(rows);
  }

  private static Row row(
      RunRequest request, long atNanos, Source source, String message, String fault) {
    String kind = source.name().toLowerCase(Locale.ROOT);
    String incident = request.scenario().name();
    return new Row("", 1, incident, null, atNanos, kind, "", message, fault, null, "", "");
  }

  /** JSON Lines. */
  public static String of(List<Row> rows) {
    return rows.stream()
        .map(row -> JsonText.object(json -> write(json, row)) + "\n")
        .collect(Collectors.joining());
  }

  /** Writes the non-empty fields of one row. */
  public static void write(JsonGenerator json, Row row) throws IOException {
    writeIfPresent(json, "incident", row.incident());
    Instant datetime = row.datetime();
    writeIfPresent(json, "datetime", datetime == null ? "" : datetime.toString());
    json.writeNumberField("offset_s", Seconds.of(row.offsetNanos()));
    writeIfPresent(json, "timestamp_desc", row.kind());
    writeIfPresent(json, "actor", row.actor());
    writeIfPresent(json, "message", row.message());
    writeIfPresent(json, "fault", row.fault());
    Measurement measured = row.measured();
    if (measured != null) {
      json.writeStringField("metric", measured.expression());
      json.writeNumberField("value", measured.value());
    }
    writeIfPresent(json, "grade", row.grade());
    writeIfPresent(json, "source", row.source());
  }

  private static void writeIfPresent(JsonGenerator json, String name, String value)
      throws IOException {
    if (!value.isEmpty()) {
      json.writeStringField(name, value);
    }
  }
}
