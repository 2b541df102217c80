package dev.skew.history.threshold;

import dev.skew.history.backtest.RuleResult;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.statistics.RoundNumbers;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Looks for a comparison with the recent level that catches what a fixed limit cannot. */
record AdditionalRules(RuleContext context, RuleValues values) {

  private record Found(Baseline baseline, StandOuts standOuts) {}

  /** Takes the incidents that need no further rule. */
  Optional<AdditionalRule> beyond(Predicate<Episode> isCovered) {
    List<Episode> incidents =
        context.history().evidence().catchable(context.exposure()).stream()
            .filter(isCovered.negate())
            .toList();
    if (incidents.isEmpty() || !canCompare()) {
      return Optional.empty();
    }
    boolean isPositive = values.profile().extreme(/* isUpper= */ false) >= 0 && values.usual() > 0;
    return Baseline.ALL.stream()
        .filter(each -> each.suits(context.history(), values.recorded().stepMillis()))
        .filter(each -> isPositive || !each.isRatio())
        .flatMap(each -> standOuts(each, incidents).map(found -> new Found(each, found)).stream())
        .filter(each -> !firesOnRecovery(each))
        .min(Comparator.comparingInt(each -> -each.standOuts.incidents().size()))
        .map(this::evaluate)
        .filter(each -> each.whole().caught() > 0)
        .filter(each -> each.whole().isWithin(context.policy().pagesPerWeek()));
  }

  private boolean canCompare() {
    boolean readsClock =
        ExprTrees.walk(context.rule().expression(), Expr.Call.class)
            .anyMatch(each -> each.arguments().isEmpty());
    return values.limit().filter(RuleLimit::isUnguarded).isPresent()
        && Double.isFinite(values.usual())
        && !readsClock
        && !RuleDocument.isGrafanaRule(context.rule());
  }

  private Optional<StandOuts> standOuts(Baseline baseline, List<Episode> incidents) {
    double magnitude = Math.abs(values.usual());
    double unit = baseline.isRatio() ? magnitude : 1;
    double headroom = Math.abs(values.cut() - values.sign() * values.usual());
    TimeRange whole = context.periods().whole();
    return StandOuts.in(
        prominence(baseline, incidents, values.sign()),
        whole,
        new StandOuts.Yardstick(
            baseline.isRatio() ? values.sign() : 0, magnitude / unit, headroom / unit),
        context.policy().toleratedPages(whole));
  }

  /**
   * After a value has moved the other way, its return to normal also stands out from the recent
   * level.
   */
  private boolean firesOnRecovery(Found found) {
    List<Episode> incidents = found.standOuts.incidents();
    Prominence own = prominence(found.baseline, incidents, values.sign());
    Prominence opposite = prominence(found.baseline, incidents, -values.sign());
    double usual = found.standOuts.usual();
    return 2
            * incidents.stream()
                .filter(each -> opposite.levelIn(each) + usual > own.levelIn(each) - usual)
                .count()
        > incidents.size();
  }

  private Prominence prominence(Baseline baseline, List<Episode> incidents, int sign) {
    Stream<Track> tracks = values.recorded().tracks(Optional.empty()).map(baseline::relative);
    return new Prominence(
        context,
        incidents,
        Episode::range,
        tracks,
        new Prominence.Reading(sign, Double.POSITIVE_INFINITY, context.rule().forMillis()));
  }

  private AdditionalRule evaluate(Found found) {
    StandOuts standOuts = found.standOuts;
    double near = values.sign() * (standOuts.background() + 0.75 * standOuts.gap());
    double far = values.sign() * (standOuts.background() + 1.25 * standOuts.gap());
    String condition =
        found.baseline.condition(
            values.limit().orElseThrow(),
            RoundNumbers.within(Math.min(near, far), Math.max(near, far)),
            values.recorded().stepMillis());
    Rule.Alerting rule = context.rule();
    Rule.Alerting variant = context.variant(context.backtest().parse(condition), rule.forMillis());
    RuleResult result = context.backtest().evaluate(rule, variant);
    return AdditionalRule.named(
        rule.name() + "Unusual",
        variant,
        context.scoring(standOuts.incidents()).score(result.firings()).whole(),
        caveats(found.baseline));
  }

  private List<String> caveats(Baseline baseline) {
    List<String> caveats = new ArrayList<>();
    caveats.add(
        "comparing with %s goes quiet at most %s into an outage, and misses a slow drift; keep %s too"
            .formatted(
                baseline.description(),
                Durations.format(baseline.millis()),
                context.rule().name()));
    if (baseline.kind() == Baseline.Kind.SAME_TIME && values.profile().series() > 1) {
      caveats.add("a new series, as of a new pod, has nothing to compare with on its first day");
    }
    return caveats;
  }
}
