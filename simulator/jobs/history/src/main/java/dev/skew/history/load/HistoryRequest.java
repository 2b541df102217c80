package dev.skew.history.load;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Episodes;
import dev.skew.observe.time.TimeRange;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.OptionStyle;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Selects recorded history. Times stay text, because a relative time refers to the present on a
 * server, and to the last sample in a dump.
 *
 * @param from the start; by default, one day before the end on a server, and the start of a dump
 * @param to the end; by default, the present or the last sample
 * @param zone the time zone of times without one; UTC by default
 * @param usesRecorded whether the stored output of recording rules is read instead of recomputed
 */
public record HistoryRequest(
    HistorySource source,
    Optional<String> from,
    Optional<String> to,
    Optional<ZoneId> zone,
    Incidents incidents,
    boolean usesRecorded,
    OptionStyle style) {

  private static final long DEFAULT_RANGE_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * A time in which alerts are not false positives.
   *
   * @param location the option or line that states it
   * @param line the line, in the syntax of {@link IncidentLines}
   */
  public record KnownIncident(String location, String line) {}

  /**
   * The known incidents.
   *
   * @param documented the incidents that were read from documents
   * @param notes tell the user which times were read
   * @param warnings about the documents
   */
  public record Incidents(
      List<KnownIncident> lines,
      List<Episode> documented,
      List<String> notes,
      List<String> warnings) {
    public Incidents {
      lines = List.copyOf(lines);
      documented = List.copyOf(documented);
      notes = List.copyOf(notes);
      warnings = List.copyOf(warnings);
    }
  }

  /** Whether it names any incident, apart from maintenance and the entries of a pager's log. */
  public boolean listsIncidents() {
    return incidents.documented().stream().anyMatch(Episode::isHarmful)
        || !incidents.lines().stream().allMatch(IncidentLines::isMaintenance);
  }

  /** Rejects the times that are known to be invalid without reading the source. */
  public void requireValidTimes(Instant now) {
    if (source instanceof HistorySource.Server) {
      serverRange(now);
      incidentsAt(wholeSecondMillis(now));
    } else {
      dumpRange(new TimeRange(0, wholeSecondMillis(now)));
    }
  }

  static long wholeSecondMillis(Instant time) {
    return time.getEpochSecond() * 1000;
  }

  TimeRange serverRange(Instant now) {
    long nowMillis = wholeSecondMillis(now);
    long end = Math.min(nowMillis, millis("to", to, nowMillis).orElse(nowMillis));
    long start = millis("from", from, nowMillis).orElse(end - DEFAULT_RANGE_MILLIS);
    TimeRange range = new TimeRange(start, end);
    if (start < HistoryTime.EARLIEST_PLAUSIBLE_MILLIS) {
      throw style.invalid(
          "from",
          "the range would be %s; write a duration as 7d and a date as 2026-11-02"
              .formatted(range));
    }
    if (start >= end) {
      throw new BadInputException(
          "%s must be in the past and before %s, got %s"
              .formatted(style.name("from"), style.name("to"), range));
    }
    return range;
  }

  /** The range for a dump whose samples span the given time. */
  TimeRange dumpRange(TimeRange sampled) {
    long last = sampled.toMillis();
    return new TimeRange(
        millis("from", from, last).orElse(sampled.fromMillis()),
        millis("to", to, last).orElse(last));
  }

  Episodes incidentsAt(long nowMillis) {
    List<Episode> all = new ArrayList<>(incidents.documented());
    incidents.lines().forEach(each -> all.add(IncidentLines.parse(each, nowMillis, localZone())));
    return Episodes.of(all);
  }

  ZoneId localZone() {
    return zone.orElse(ZoneOffset.UTC);
  }

  private Optional<Long> millis(String option, Optional<String> time, long nowMillis) {
    return time.map(text -> HistoryTime.parse(style.name(option), text, nowMillis, localZone()));
  }
}
