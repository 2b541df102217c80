package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** Timelines for tests. */
final class Timelines {

  static final Instant START = Instant.parse("2024-03-05T14:32:00Z");

  private Timelines() {}

  static Timeline every(Duration interval, List<String> messages) {
    return new Timeline(
        "",
        IntStream.range(0, messages.size())
            .mapToObj(
                index -> row(index + 1, interval.multipliedBy(index), messages.get(index), ""))
            .toList());
  }

  static Row row(int line, Duration offset, String message, String fault) {
    return new Row(
        "notes.md",
        line,
        "",
        START.plus(offset),
        offset.toNanos(),
        "",
        "",
        message,
        fault,
        null,
        "",
        "");
  }

  /** With a row every ten minutes. */
  static Draft draft(String... messages) {
    return Draft.of(every(Duration.ofMinutes(10), List.of(messages)));
  }
}
