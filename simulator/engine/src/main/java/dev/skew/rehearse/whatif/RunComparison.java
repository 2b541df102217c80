package dev.skew.rehearse.whatif;

import dev.skew.kernel.Divergence;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.AlertSummary;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.whatif.EventDifference.TimedEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The two branches of a fork and their differences.
 *
 * @param common the last common checkpoint; empty if they diverge within the first second
 * @param divergence the first differing event, if it is soon after the fork
 * @param base the original run
 * @param forked the same run with the fork's changes
 */
public record RunComparison(
    Fork fork,
    Optional<Checkpoint> common,
    Optional<Divergence> divergence,
    Branch base,
    Branch forked) {

  record UntestedAlert(String name, String reason) {}

  /** Whether the changes made no difference at all. */
  public boolean isSame() {
    return base.report().traceHash().equals(forked.report().traceHash());
  }

  /** The commands that the branch refused and the baseline did not, so that they were not tried. */
  public List<RefusedCommand> refusals() {
    List<RefusedCommand> refusals = new ArrayList<>(forked.report().refusals());
    base.report().refusals().forEach(refusals::remove);
    return refusals;
  }

  /** All differing measures, sorted by name. */
  public List<MeasureDifference> measures() {
    return MeasureDifference.between(
        base.report(),
        forked.report(),
        forked.served().possibleGainsOver(base.served(), fork.firstChangeNanos()));
  }

  /** Whether the branch has the evidence for any gain. */
  public boolean canBeBetter() {
    return forked.served().hasEnoughRequests(base.served(), fork.firstChangeNanos());
  }

  /** Whether the branch has the evidence for a gain in the measures that need writes. */
  public boolean hasEnoughWrites() {
    return forked.served().hasEnoughWrites(base.served(), fork.firstChangeNanos());
  }

  /** Faults, repairs and violations that occurred in one branch only, or at another time. */
  public List<EventDifference> timeline() {
    return EventDifference.between(events(base.report()), events(forked.report()));
  }

  /** Alerts that fired in one branch only, or that fired or resolved at another time. */
  public List<EventDifference> alerts() {
    return EventDifference.between(
        changes(base.alerts(), forked.alerts()), changes(forked.alerts(), base.alerts()));
  }

  /** Why neither branch tested a rule, so that equal alerts prove nothing; empty if one did. */
  public Optional<String> untested(Rule rule) {
    return base.audit()
        .flatMap(audit -> audit.untested(rule))
        .flatMap(any -> forked.audit())
        .flatMap(audit -> audit.untested(rule));
  }

  /** The alerts that neither branch tested, in file order. */
  List<UntestedAlert> untestedAlerts() {
    return base.audit().stream()
        .flatMap(audit -> audit.alerts().stream())
        .flatMap(rule -> untested(rule).map(why -> new UntestedAlert(rule.name(), why)).stream())
        .toList();
  }

  /** Notifications that were sent in one branch only, or at another time. */
  public List<EventDifference> notifications() {
    return EventDifference.between(sent(base.alerts()), sent(forked.alerts()));
  }

  private static List<TimedEvent> sent(AlertHistory alerts) {
    return alerts.pages().stream()
        .map(page -> new TimedEvent(alerts.nanosAt(page.atMillis()), AlertSummary.of(page)))
        .toList();
  }

  private static List<TimedEvent> events(Report report) {
    return report.timeline().stream()
        .filter(entry -> entry.level() != Report.Level.NOTE)
        .map(RunComparison::event)
        .toList();
  }

  private static TimedEvent event(TimelineEntry entry) {
    return new TimedEvent(entry.atNanos(), entry.text());
  }

  /**
   * When the alerts of a branch fired and resolved. A firing that the other branch lacks is one
   * difference, so its resolution is left out.
   */
  private static List<TimedEvent> changes(AlertHistory alerts, AlertHistory other) {
    Map<Labels, Integer> unmatched = new HashMap<>(); // never iterated
    fired(other).forEach(episode -> unmatched.merge(episode.labels(), 1, Integer::sum));
    List<TimedEvent> events = new ArrayList<>();
    for (AlertEpisode episode : fired(alerts)) {
      String alert = episode.labels().toString();
      events.add(new TimedEvent(alerts.nanosAt(episode.firedAtMillis().orElseThrow()), alert));
      boolean isInBoth = unmatched.merge(episode.labels(), -1, Integer::sum) >= 0;
      if (isInBoth) {
        episode
            .endedAtMillis()
            .ifPresent(at -> events.add(new TimedEvent(alerts.nanosAt(at), "resolved: " + alert)));
      }
    }
    return events;
  }

  private static List<AlertEpisode> fired(AlertHistory alerts) {
    return alerts.episodes().stream().filter(each -> each.firedAtMillis().isPresent()).toList();
  }
}
