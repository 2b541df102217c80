package dev.skew.rehearse.incident;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonNumbers;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.incident.Row.Measurement;
import dev.skew.rehearse.monitor.AlertSummary;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of an incident with a run of the same faults.
 *
 * @param entries the entries, in time order
 */
public record IncidentComparison(List<Entry> entries) {

  public IncidentComparison {
    entries = entries.stream().sorted(Comparator.comparingLong(Entry::atNanos)).toList();
  }

  /**
   * A row of the incident's timeline, or an event of the run.
   *
   * @param atNanos the virtual time
   * @param row the timeline row; null for an event of the run
   * @param simulated the run's result as text; empty if there is nothing to compare
   * @param value the run's value for the row's metric; null if there is none
   */
  public record Entry(long atNanos, @Nullable Row row, String simulated, @Nullable Double value) {

    /** The simulated value minus the recorded one; null if either is missing. */
    public @Nullable Double deviation() {
      Measurement measured = row == null ? null : row.measured();
      return measured == null || value == null ? null : value - measured.value();
    }
  }

  /**
   * A run request with the timeline's faults as commands. A fault that a drafted scenario already
   * contains is not injected again.
   *
   * @param toVirtualNanos maps the offsets of rows to virtual time
   * @throws BadFileException if a fault falls outside the run
   */
  public static RunRequest request(
      Timeline timeline, RunRequest base, LongUnaryOperator toVirtualNanos)
      throws BadFileException {
    Set<String> drafted =
        base.scenario().timeline().stream().map(TimelineEntry::id).collect(Collectors.toSet());
    long endNanos = base.endNanos();
    List<Problem> problems = new ArrayList<>();
    List<TimedCommand> commands = new ArrayList<>(base.commands());
    for (int index = 0; index < timeline.rows().size(); index++) {
      Row each = timeline.rows().get(index);
      long atNanos = toVirtualNanos.applyAsLong(each.offsetNanos());
      if (each.fault().isEmpty() || drafted.contains(Timeline.entryId(index))) {
        continue;
      }
      if (atNanos >= 0 && atNanos < endNanos) {
        commands.add(new TimedCommand(atNanos, each.fault()));
      } else {
        String message =
            "falls at %s s, outside the run (0s to %s); change --begins or increase the scenario's duration"
                .formatted(
                    JsonNumbers.seconds(atNanos).toPlainString(),
                    Quantities.duration(Duration.ofNanos(endNanos)));
        problems.add(new Problem(each.file(), each.line(), 1, "fault", message));
      }
    }
    if (!problems.isEmpty()) {
      throw new BadFileException(problems);
    }
    commands.sort(Comparator.comparingLong(TimedCommand::atNanos));
    return new RunRequest(base.scenario(), base.seed(), commands, base.untilNanos());
  }

  /**
   * Compares a timeline with a finished run.
   *
   * @param monitoring the run's monitoring system
   * @param toVirtualNanos maps the offsets of rows to virtual time
   */
  public static IncidentComparison of(
      Timeline timeline, Report report, Monitoring monitoring, LongUnaryOperator toVirtualNanos) {
    List<Entry> entries = new ArrayList<>();
    for (Row each : timeline.rows()) {
      long atNanos = toVirtualNanos.applyAsLong(each.offsetNanos());
      Measurement measured = each.measured();
      entries.add(
          measured == null
              ? new Entry(atNanos, each, "", null)
              : compare(each, measured, atNanos, report, monitoring));
    }
    for (Report.TimelineEntry each : report.timeline()) {
      if (each.level() != Report.Level.NOTE) {
        entries.add(new Entry(each.atNanos(), null, each.text(), null));
      }
    }
    entries.addAll(alerts(monitoring.alerts(Routing.usual(), report.virtualNanos())));
    entries.add(new Entry(report.virtualNanos(), null, "end of the run", null));

    return new IncidentComparison(entries);
  }

  /** The same comparison with the notifications of the run. */
  public IncidentComparison withNotifications(AlertHistory alerts) {
    List<Entry> all = new ArrayList<>(entries);
    for (var page : alerts.pages()) {
      String text = "notified " + AlertSummary.of(page);
      all.add(new Entry(alerts.nanosAt(page.atMillis()), null, text, null));
    }

    return new IncidentComparison(all);
  }

  private static List<Entry> alerts(AlertHistory alerts) {
    List<Entry> entries = new ArrayList<>();
    Set<String> reported = new TreeSet<>();
    for (AlertEpisode each : alerts.episodes()) {
      if (each.firedAtMillis().isPresent() && reported.add(each.alertName())) {
        long atNanos = alerts.nanosAt(each.firedAtMillis().getAsLong());
        entries.add(new Entry(atNanos, null, "alert " + each.alertName(), null));
      }
    }
    return entries;
  }

  private static Entry compare(
      Row row, Measurement measured, long atNanos, Report report, Monitoring monitoring) {
    if (atNanos < 0 || atNanos > report.virtualNanos()) {
      return new Entry(atNanos, row, "outside the run", null);
    }
    PromqlEngine engine = monitoring.engine();
    try {
      PromqlResult result =
          engine.instant(
              engine.parse(measured.expression()),
              monitoring.series(),
              monitoring.millisAt(atNanos));
      if (result instanceof PromqlResult.Scalar scalar) {
        return withValue(row, atNanos, scalar.value());
      }
      if (result instanceof PromqlResult.Vector vector) {
        int seriesCount = vector.samples().size();
        if (seriesCount == 1) {
          return withValue(row, atNanos, vector.samples().get(0).value());
        }
        String ambiguity = seriesCount + " series match; add label matchers or aggregate them";
        return new Entry(atNanos, row, seriesCount == 0 ? "no such series" : ambiguity, null);
      }
      return new Entry(
          atNanos, row, "expected a single value, got a " + result.type().words(), null);
    } catch (PromqlException e) {
      return new Entry(atNanos, row, String.valueOf(e.getMessage()), null);
    }
  }

  private static Entry withValue(Row row, long atNanos, double value) {
    return Double.isFinite(value)
        ? new Entry(atNanos, row, Quantities.number(value), value)
        : new Entry(atNanos, row, String.valueOf(value), null);
  }
}
