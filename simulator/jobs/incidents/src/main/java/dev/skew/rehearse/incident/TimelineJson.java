package dev.skew.rehearse.incident;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.review.Review;
import dev.skew.training.review.Review.Source;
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

  /** Writes the rows as JSON Lines. */
  public static String of(List<Row> rows) {
    return rows.stream()
        .map(row -> JsonText.object(json -> write(json, row)) + "\n")
        .collect(Collectors.joining());
  }

  /** Writes the non-empty fields of one row. */
  public static void write(JsonObject json, Row row) {
    Instant datetime = row.datetime();
    json.putUnlessEmpty("incident", row.incident())
        .putUnlessEmpty("datetime", datetime == null ? "" : datetime.toString())
        .putSeconds("offset_s", row.offsetNanos())
        .putUnlessEmpty("timestamp_desc", row.kind())
        .putUnlessEmpty("actor", row.actor())
        .putUnlessEmpty("message", row.message())
        .putUnlessEmpty("fault", row.fault());
    if (row.isDateOnly()) {
      json.put("date_only", true);
    }
    Measurement measured = row.measured();
    if (measured != null) {
      json.put("metric", measured.expression()).put("value", measured.value());
    }
    json.putUnlessEmpty("grade", row.grade()).putUnlessEmpty("source", row.source());
  }
}
