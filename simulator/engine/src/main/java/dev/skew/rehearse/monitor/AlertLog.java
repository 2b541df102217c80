package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleEngine;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Dispatch;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.silence.Silences;
import dev.skew.rehearse.simulation.RunDates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The alert transitions of a run in time order, each with the rule that made it, and their
 * delivery.
 */
final class AlertLog {

  /** Identifies a firing. */
  private record Start(Labels labels, long firedMillis) {}

  private final List<AlertTransition> transitions = new ArrayList<>();
  private final List<Rule.Alerting> rules = new ArrayList<>();
  private final RunDates dates;
  private Silences silences = new Silences();
  private long bytes;

  AlertLog(RunDates dates) {
    this.dates = dates;
  }

  /** Uses the silences of a run that has started. */
  void muteBy(Silences ofRun) {
    silences = ofRun;
  }

  /** The silences of the selected commands and timeline entries. */
  List<Silence> silencesOf(Predicate<String> entries) {
    return silences.forPager(dates.startMillis(), entries);
  }

  /** All silences of the run, and further ones. */
  List<Silence> silencesWith(List<Silence> others) {
    return Stream.concat(silencesOf(entry -> true).stream(), others.stream()).toList();
  }

  /** Evaluates the rules that are due, and returns their transitions. */
  List<AlertTransition> evaluate(RuleEngine engine, long atMillis) {
    int known = transitions.size();
    engine.evaluate(
        atMillis,
        (rule, transition) -> {
          rules.add(rule);
          transitions.add(transition);
          bytes += bytesOf(transition);
        });
    return List.copyOf(transitions.subList(known, transitions.size()));
  }

  private static long bytesOf(AlertTransition transition) {
    return 500 + transition.annotations().values().stream().mapToLong(String::length).sum();
  }

  long estimatedBytes() {
    return bytes;
  }

  List<AlertEpisode> episodes() {
    return AlertEpisode.of(transitions);
  }

  /** What a routing delivers of the episodes that fired, in their order. */
  Deliveries dispatch(Routing routing, List<Silence> applied, Downtime downtime, long endNanos) {
    long endMillis = dates.millisAt(endNanos);
    List<AlertTransition> sent = new ArrayList<>();
    Map<Start, Optional<String>> reasons = new HashMap<>(); // never iterated
    for (int i = 0; i < transitions.size(); i++) {
      AlertTransition each = transitions.get(i);
      Optional<String> reason = routing.whyUnsent(rules.get(i));
      if (reason.isEmpty()) {
        sent.add(each);
      }
      if (each.to() == AlertState.FIRING) {
        // Two rules can fire the same alert at once, and it is enough that one is sent.
        reasons.merge(
            new Start(each.labels(), each.atMillis()),
            reason,
            (first, next) -> next.isEmpty() ? next : first);
      }
    }

    Dispatch dispatch = new Dispatch(routing, downtime).addSilences(applied);
    for (AlertEpisode episode : AlertDelivery.firedAmong(episodes())) {
      List<Firing> firing = List.of(Firing.of(episode));
      Start start = new Start(episode.labels(), episode.firedAtMillis().orElseThrow());
      reasons
          .getOrDefault(start, Optional.empty())
          .ifPresentOrElse(
              reason -> dispatch.addUnsent(firing, reason), () -> dispatch.add(firing, List.of()));
    }
    return dispatch.add(List.of(), downtime.asReceived(sent, endMillis)).until(endMillis);
  }
}
