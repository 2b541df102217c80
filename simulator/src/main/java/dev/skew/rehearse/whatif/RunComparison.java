package dev.skew.rehearse.whatif;

import dev.skew.kernel.Divergence;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.monitor.AlertSummary;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.whatif.EventDifference.Moment;
import java.util.List;
import java.util.Optional;

/**
 * Two futures of one past, and what tells them apart.
 *
 * @param common the last checkpoint of the past that both have; empty when that is shorter than a
 *     second
 * @param divergence the first event that differs, if one does soon after the fork
 * @param base the run as it was
 * @param forked the same run with the fork's changes
 */
public record RunComparison(
    Fork fork,
    Optional<Checkpoint> common,
    Optional<Divergence> divergence,
    Future base,
    Future forked) {

  /** Whether the changes made no difference at all. */
  public boolean isSame() {
    return base.report().traceHash().equals(forked.report().traceHash());
  }

  /** Every measure that differs, in the order of the names. */
  public List<MeasureDifference> measures() {
    return MeasureDifference.between(base.report(), forked.report());
  }

  /** What was done, and which promises were broken, in one future only or at another time. */
  public List<EventDifference> timeline() {
    return EventDifference.between(moments(base.report()), moments(forked.report()));
  }

  /** Alerts that fired in one future only, or at another time. */
  public List<EventDifference> alerts() {
    return EventDifference.between(fired(base.alerts()), fired(forked.alerts()));
  }

  /** Notifications that were sent in one branch only, or at another time. */
  public List<EventDifference> notifications() {
    return EventDifference.between(sent(base.alerts()), sent(forked.alerts()));
  }

  private static List<Moment> sent(AlertHistory alerts) {
    return alerts.pages().stream()
        .map(page -> new Moment(alerts.nanosAt(page.atMillis()), AlertSummary.of(page)))
        .toList();
  }

  private static List<Moment> moments(Report report) {
    return report.timeline().stream()
        .filter(entry -> entry.level() != Report.Level.NOTE)
        .map(RunComparison::moment)
        .toList();
  }

  private static Moment moment(TimelineEntry entry) {
    return new Moment(entry.atNanos(), entry.text());
  }

  private static List<Moment> fired(AlertHistory alerts) {
    return alerts.episodes().stream()
        .filter(episode -> episode.firedAtMillis().isPresent())
        .map(episode -> moment(alerts, episode))
        .toList();
  }

  private static Moment moment(AlertHistory alerts, AlertEpisode episode) {
    return new Moment(
        alerts.nanosAt(episode.firedAtMillis().orElseThrow()), episode.labels().toString());
  }
}
