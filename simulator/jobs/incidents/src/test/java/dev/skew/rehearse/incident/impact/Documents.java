package dev.skew.rehearse.incident.impact;

import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Timeline;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Timelines for tests. */
final class Documents {

  private Documents() {}

  /** Reads a document whose times are on 2024-06-04 and in UTC, unless it says otherwise. */
  static Timeline read(String text) throws BadFileException {
    TimelineReader.Options options =
        new TimelineReader.Options(
            ZoneOffset.UTC, LocalDate.of(2024, 6, 4), Instant.parse("2025-01-01T00:00:00Z"));
    return TimelineReader.read(List.of(new TimelineFile("a.md", text)), options).incidents().get(0);
  }
}
