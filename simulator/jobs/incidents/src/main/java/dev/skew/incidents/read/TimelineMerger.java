package dev.skew.incidents.read;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Merges the timelines of several files. */
record TimelineMerger(List<TimelineMerger.Part> parts, long files) {

  record Part(Timeline timeline, FileRecords file) {}

  /**
   * Files with one incident each are merged regardless of its name, unless they are from several
   * Slack channels. Otherwise, rows without an incident belong to each of the named ones.
   */
  List<Timeline> merge() {
    if (files == 1) {
      return parts.stream().map(Part::timeline).toList();
    }
    List<String> names = distinct(part -> part.timeline().incident());
    if (parts.size() == files && distinct(part -> part.file().channel).size() < 2) {
      return List.of(merge(names.isEmpty() ? "" : names.get(0), parts));
    }
    return names.stream().map(name -> merge(name, partsOf(name))).toList();
  }

  private List<String> distinct(Function<Part, String> name) {
    return parts.stream().map(name).filter(each -> !each.isEmpty()).distinct().toList();
  }

  private List<Part> partsOf(String incident) {
    return parts.stream()
        .filter(part -> List.of("", incident).contains(part.timeline().incident()))
        .toList();
  }

  private static Timeline merge(String name, List<Part> parts) {
    // Metrics usually start before the incident, so they set its start only if nothing else does.
    List<Part> withEvents = new ArrayList<>(parts);
    withEvents.removeIf(
        part -> part.timeline().rows().stream().allMatch(row -> row.measured() != null));
    Instant start = earliestStart(withEvents).or(() -> earliestStart(parts)).orElse(null);
    List<Row> rows = new ArrayList<>();
    Set<List<?>> seen = new HashSet<>();
    for (Part part : parts) {
      int before = rows.size();
      for (Row row : part.timeline().rows()) {
        Row moved = relativeTo(start, row, name);
        if (seen.contains(identity(moved))) {
          part.file().warnOnce(row.line(), "rows that an earlier file has too are imported once");
        } else {
          rows.add(moved);
        }
      }
      rows.subList(before, rows.size()).forEach(row -> seen.add(identity(row)));
    }
    rows.sort(Comparator.comparingLong(Row::offsetNanos));
    List<Timeline> all = parts.stream().map(Part::timeline).toList();
    Timeline written =
        all.stream().filter(each -> !each.prose().isEmpty()).findFirst().orElse(all.get(0));
    return new Timeline(
        name,
        rows,
        all.stream().flatMap(each -> each.prose().stream()).toList(),
        written.zone(),
        all.stream().anyMatch(Timeline::isDateAssumed));
  }

  /** The fields by which duplicate rows are detected. */
  private static List<?> identity(Row row) {
    return Arrays.asList(
        row.datetime(), row.offsetNanos(), row.actor(), row.message(), row.fault(), row.measured());
  }

  private static Optional<Instant> earliestStart(List<Part> parts) {
    return parts.stream()
        .flatMap(part -> part.timeline().start().stream())
        .min(Comparator.naturalOrder());
  }

  private static Row relativeTo(@Nullable Instant start, Row row, String incident) {
    Instant datetime = row.datetime();
    if (start == null) {
      return row.moved(incident, datetime, row.offsetNanos());
    }
    Instant at = datetime == null ? start.plusNanos(row.offsetNanos()) : datetime;
    return row.moved(incident, at, Duration.between(start, at).toNanos());
  }
}
