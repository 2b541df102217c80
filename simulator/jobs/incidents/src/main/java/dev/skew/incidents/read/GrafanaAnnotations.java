package dev.skew.incidents.read;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The response of Grafana's {@code GET /api/annotations}. */
final class GrafanaAnnotations {

  private GrafanaAnnotations() {}

  static boolean isAnnotation(SourceRecord record) {
    return record.value("time").isIntegralNumber()
        && (record.get("timeEnd") != null
            || record.value("tags").isArray()
            || record.get("newState") != null);
  }

  /** A region becomes two rows. */
  static void read(SourceRecord annotation, FileRecords records) {
    List<String> tags = new ArrayList<>();
    annotation.value("tags").forEach(tag -> tags.add(tag.asText()));
    List<String> parts =
        Stream.of("alertName", "newState", "text")
            .map(annotation::text)
            .filter(part -> !part.isEmpty())
            .toList();
    String message = parts.isEmpty() ? "(no text)" : String.join(": ", parts);
    long start = millis(annotation.value("time").asLong());
    long end = millis(annotation.value("timeEnd").asLong());
    records.add(row(annotation, start, message).put("timestamp_desc", String.join(",", tags)));
    if (end > start) {
      records.hasRegions = true;
      records.periods.add(
          new Period(
              records.file,
              annotation.line(),
              Instant.ofEpochMilli(start),
              Instant.ofEpochMilli(end),
              message));
      records.add(row(annotation, end, "End of: " + message).put("timestamp_desc", "end"));
    }
  }

  /** Scripts often write seconds. As milliseconds, those would be before 1974. */
  private static long millis(long time) {
    return time > 0 && time < 100_000_000_000L ? time * 1_000 : time;
  }

  private static SourceRecord row(SourceRecord annotation, long millis, String message) {
    return annotation
        .blank()
        .put(Columns.DATETIME, Instant.ofEpochMilli(millis).toString())
        .put(Columns.MESSAGE, message)
        .put("actor", annotation.text("login"));
  }
}
