package dev.skew.serve.incident;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.TimelineEntry;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A timeline and the scenario that replays it. */
record Incident(
    Timeline timeline, IncidentClock clock, Scenario scenario, @Nullable Analysis metrics) {

  private static final Pattern PAGE =
      Pattern.compile(
          "(?i)\\b(paged|pages (the )?on-?call|page (goes|went|is sent|was sent|fire[sd]|sent)"
              + "|first page|pager(duty)? (goes|went|fire[sd]|alert)"
              + "|(alert|alarm)s? (\\S+ )?(fire[sd]?|firing|trigger(s|ed)?))\\b");

  private static final Pattern NEGATION =
      Pattern.compile("(?i)\\b(no|not|nobody|never|without|should|would)\\b|n['’]t\\b");

  /** Whether a row contains more than the value of a metric. */
  static boolean isEvent(Row row) {
    return row.measured() == null || !row.message().isEmpty() || !row.fault().isEmpty();
  }

  RunRequest request(long seed) {
    return RunRequest.of(scenario.withoutMeasuredExpectations(), seed);
  }

  Row row(int index) {
    if (index < 0 || index >= timeline.rows().size()) {
      throw IncidentException.invalid("the timeline has no row " + index);
    }
    return timeline.rows().get(index);
  }

  List<TimelineChange> changes() {
    return TimelineChange.of(scenario.timeline());
  }

  /** In an incident that has only operator actions, the first of them is the fault. */
  OptionalLong firstFaultNanos() {
    return changes().stream()
        .filter(this::isPartOfIncident)
        .sorted(Comparator.comparing(TimelineChange::isResponse))
        .mapToLong(TimelineChange::atNanos)
        .findFirst();
  }

  /** The first row that reports a page or a detection. It is a default that the user can change. */
  OptionalInt firstPageRow() {
    return IntStream.range(0, timeline.rows().size()).filter(i -> isPage(row(i))).findFirst();
  }

  private static boolean isPage(Row row) {
    return row.kind().equals("detect")
        || (PAGE.matcher(row.message()).find() && !NEGATION.matcher(row.message()).find());
  }

  /**
   * The actions and repairs from the first page on. Earlier ones, such as an automatic failover,
   * are part of the incident.
   */
  List<TimelineChange> response() {
    long faultNanos = firstFaultNanos().orElse(0);
    List<TimelineChange> all =
        changes().stream()
            .filter(change -> isPartOfIncident(change) && change.atNanos() > faultNanos)
            .filter(change -> change.isResponse() || isRecordedAction(change))
            .toList();
    long pageNanos =
        firstPageRow().stream().mapToLong(i -> clock.virtualNanos(row(i).offsetNanos())).sum();
    List<TimelineChange> later =
        all.stream().filter(change -> change.atNanos() >= pageNanos).toList();
    return later.isEmpty() ? all : later;
  }

  /** Excludes routine events, and leader transfers that only reproduce the recorded elections. */
  private boolean isPartOfIncident(TimelineChange change) {
    TimelineEntry entry = scenario.timeline().get(change.entry());
    boolean isSetup =
        metrics != null
            && !entry.id().startsWith("row-")
            && metrics.setup().stream().anyMatch(each -> each.command().equals(change.command()));
    return !entry.benign() && !isSetup;
  }

  /** Responders can also use a fault, as when they pause a slow leader. */
  private boolean isRecordedAction(TimelineChange change) {
    return timeline.rows().stream()
        .filter(row -> row.kind().equals("action") || row.kind().equals("mitigate"))
        .anyMatch(row -> clock.virtualNanos(row.offsetNanos()) == change.atNanos());
  }
}
