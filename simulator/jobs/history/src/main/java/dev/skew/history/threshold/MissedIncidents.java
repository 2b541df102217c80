package dev.skew.history.threshold;

import dev.skew.judge.evidence.Episode;
import dev.skew.observe.time.TimeText;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The incidents that a rule should have caught, or caught sooner, and why it did not. */
final class MissedIncidents {
  private final RuleContext context;
  private final RuleValues values;
  private final Lapses lapses;
  private final Tightening tightening;
  private final BlockedIncidents guards;
  private final Optional<Tightening.Gain> gain;

  MissedIncidents(RuleContext context, RuleValues values, Peers peers) {
    this.context = context;
    this.values = values;
    this.lapses = new Lapses(context, peers);
    this.tightening = new Tightening(context, values, lapses);
    this.guards = new BlockedIncidents(context, values, lapses);
    this.gain = tightening.in(context.periods().whole());
  }

  Tightening tightening() {
    return tightening;
  }

  /** Expects the rule's own incidents, and the incidents that its value showed. */
  Scoring scoring() {
    return context
        .scoring(shown())
        .allowing(
            Stream.of(tightening.prominence(), guards.prominence())
                .flatMap(each -> each.climbs().stream())
                .toList());
  }

  private List<Episode> gained() {
    return gain.map(Tightening.Gain::incidents).orElse(List.of());
  }

  private List<Episode> shown() {
    return Stream.concat(gained().stream(), guards.blocked().stream()).distinct().toList();
  }

  /** The incidents that the value showed long before the rule fired. */
  List<Episode> late() {
    return gained().stream().filter(lapses::isLate).toList();
  }

  /** A further rule for those of some incidents that a guard kept from the rule. */
  Optional<AdditionalRule> unguardedRuleFor(Predicate<Episode> isOpen) {
    return guards.ruleFor(guards.blocked().stream().filter(isOpen).toList());
  }

  String whyLate() {
    Episode worst = Collections.max(late(), Comparator.comparingLong(lapses::delayMillis));
    double reached = gain.orElseThrow().reached();
    return "it is late: it fires after %s in %s, %s"
        .formatted(
            TimeText.duration(lapses.delayMillis(worst)),
            worst.description(),
            Double.isNaN(reached)
                ? "because its 'for' uses up most of the incident"
                : "although the value " + change(values.usual(), reached) + " at its start");
  }

  String whyMissed(List<Episode> missed) {
    String where =
        missed.size() == 1 ? missed.get(0).description() : missed.size() + " missed incidents";
    if (guards.blocked().containsAll(missed) && !gained().containsAll(missed)) {
      return "%s was true in %s, but its other conditions kept it silent"
          .formatted(guards.comparison(), where);
    }
    if (!gained().containsAll(missed)) {
      return "it is silent in "
          + where
          + movement().map(each -> "; " + each).orElse(", and its value does not stand out");
    }
    double reached = gain.orElseThrow().reached();
    return Double.isNaN(reached)
        ? "its condition was true for less than its 'for' in " + where
        : "the value %s in %s".formatted(change(values.usual(), reached), where);
  }

  /** For a rule that is blamed for no incident, and has caught none. */
  String whyNotConcerned() {
    if (!shown().isEmpty()) {
      return whyMissed(shown()) + ", which other rules catch";
    }
    if (context.history().incidents().harmful().isEmpty()) {
      return "no incident is listed";
    }
    return movement()
            .map(each -> each + ", but stayed far from its threshold or below its other series")
            .orElse("its value stands out in no listed incident that concerns it")
        + (context.isGuarded() ? "; its other conditions were not examined" : "");
  }

  private Optional<String> movement() {
    int sign = values.sign();
    return tightening
        .prominence()
        .plainestMovement()
        .or(guards.prominence()::plainestMovement)
        .filter(each -> values.limit().isPresent() && !lapses.isLate(each.incident()))
        .map(
            each ->
                "a value %s in %s"
                    .formatted(
                        change(sign * each.usual(), sign * each.level()),
                        each.incident().description()));
  }

  private String change(double from, double to) {
    return "%s from about %s to %s"
        .formatted(
            values.sign() > 0 ? "rose" : "fell", context.valueText(from), context.valueText(to));
  }
}
