package dev.skew.history.threshold;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Tally;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.time.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the incidents in which the comparison of a rule was true, but an {@code and} or an {@code
 * unless} kept the rule silent.
 */
final class BlockedIncidents {
  private final RuleContext context;
  private final RuleValues values;
  private final Prominence prominence;

  BlockedIncidents(RuleContext context, RuleValues values, Lapses lapses) {
    this.context = context;
    this.values = values;
    List<Episode> silent = context.isGuarded() ? lapses.silent() : List.of();
    Stream<Track> tracks =
        values.limit().stream()
            .filter(each -> !silent.isEmpty())
            .map(
                each ->
                    each.decidesAlone()
                        ? RecordedValues.of(context, each.measured())
                        : values.recorded())
            .flatMap(each -> each.tracks(Optional.empty()));
    this.prominence =
        new Prominence(
            context,
            silent,
            Episode::range,
            tracks,
            new Prominence.Reading(values.sign(), values.cut(), context.rule().forMillis()));
  }

  /** A guard that holds back routine peaks is not blamed for one that fell into an incident. */
  List<Episode> blocked() {
    TimeRange whole = context.periods().whole();
    long background = prominence.longestTrueMillisIn(whole);
    return prominence.incidentsIn(whole).stream()
        .filter(each -> prominence.levelIn(each) > values.cut())
        .filter(
            each ->
                background <= context.rule().forMillis()
                    || each.namesAlerts()
                    || prominence.movedIn(each))
        .toList();
  }

  Prominence prominence() {
    return prominence;
  }

  String comparison() {
    return PromqlEngine.format(values.limit().orElseThrow().comparison());
  }

  /** The comparison as a rule of its own, if it catches some incidents within the budget. */
  Optional<AdditionalRule> ruleFor(List<Episode> incidents) {
    if (incidents.isEmpty()) {
      return Optional.empty();
    }
    Rule.Alerting rule = context.rule();
    Rule.Alerting bare =
        context.variant(values.limit().orElseThrow().comparison(), rule.forMillis());
    Tally tally =
        context
            .scoring(incidents)
            .allowing(prominence.climbs())
            .score(context.backtest().evaluate(rule, bare).firings())
            .whole();
    String caveat =
        "it also fires whenever the other conditions of %s hold that rule back"
            .formatted(rule.name());
    return Optional.of(
            AdditionalRule.named(rule.name() + "Regardless", bare, tally, List.of(caveat)))
        .filter(each -> incidents.stream().anyMatch(tally::hasCaught))
        .filter(each -> tally.isWithin(context.policy().pagesPerWeek()));
  }
}
