package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The scraped series that expressions have read until a time, directly or through rules. */
public final class ScrapedInputs {

  /** The default lookback delta, after which a query no longer sees a sample. */
  private static final long LOOKBACK_MILLIS = 300_000;

  private final Monitoring monitoring;
  private final long nowMillis;
  private final List<List<Series>> seriesBySelector;

  /** The longest time that the groups of rules in between can take to pass on a sample. */
  private final long lagMillis;

  public ScrapedInputs(Monitoring monitoring, List<Expr> expressions, long nowNanos) {
    this.monitoring = monitoring;
    this.nowMillis = monitoring.millisAt(nowNanos);
    SelectorCoverage coverage = new SelectorCoverage(monitoring.ruleGroups(), List.of());
    List<Rule> rules =
        expressions.stream().flatMap(each -> coverage.dependencies(each).stream()).toList();
    this.lagMillis =
        monitoring.ruleGroups().stream()
            .filter(group -> group.rules().stream().anyMatch(rules::contains))
            .mapToLong(RuleGroup::intervalMillis)
            .sum();
    this.seriesBySelector =
        Stream.concat(expressions.stream(), rules.stream().map(Rule::expression))
            .flatMap(each -> ExprTrees.walk(each, Expr.VectorSelector.class))
            .map(each -> monitoring.series().select(each.allMatchers(), Long.MIN_VALUE, nowMillis))
            .toList();
  }

  /** Whether a series of the result still rests on a scrape from before the latest fault. */
  public boolean precedeLastFault(Labels result) {
    OptionalLong faultNanos = monitoring.cluster().faultStarts().lastNanos();
    return faultNanos.isPresent()
        && targetsBehind(result)
            .anyMatch(each -> isUnscrapedSince(monitoring.millisAt(faultNanos.getAsLong()), each));
  }

  /** A target that is gone counts as scraped once its series are marked stale. */
  private boolean isUnscrapedSince(long sinceMillis, ScrapedTarget target) {
    List<LabelMatcher> up = new ArrayList<>();
    ScrapedTarget.keyOf(target.labels())
        .with(Labels.NAME, Scraper.UP.name())
        .forEach((name, value) -> up.add(LabelMatcher.equal(name, value)));
    long toMillis = nowMillis - lagMillis;
    long fromMillis = Math.min(sinceMillis, toMillis) - LOOKBACK_MILLIS;
    return monitoring.series().select(up, fromMillis, toMillis).stream()
        .map(series -> Samples.of(series, fromMillis, toMillis))
        .filter(samples -> !samples.isEmpty())
        .filter(samples -> !Samples.isStale(samples.valueAt(samples.size() - 1)))
        .anyMatch(samples -> samples.millisAt(samples.size() - 1) <= sinceMillis);
  }

  /** The periods in which a fault of the monitoring hid an input of a series of the result. */
  public List<ScrapeGap> gapsBehind(Labels result) {
    return monitoring.manager().gaps().stream()
        .filter(gap -> targetsBehind(result).map(ScrapedTarget::discovered).anyMatch(gap.targets()))
        .toList();
  }

  /** Whether a fault of the monitoring now hides an input of a series of the result. */
  public boolean areHidden(Labels result) {
    List<ScrapeGap> gaps =
        monitoring.manager().gaps().stream().filter(gap -> nowMillis < gap.untilMillis()).toList();
    return seriesBehind(result)
        .filter(this::isStale)
        .flatMap(series -> monitoring.targetOf(series.labels()).stream())
        .anyMatch(target -> gaps.stream().anyMatch(gap -> gap.targets().test(target.discovered())));
  }

  private boolean isStale(Series series) {
    Samples samples = Samples.of(series, nowMillis - LOOKBACK_MILLIS, nowMillis);
    return samples.isEmpty() || Samples.isStale(samples.valueAt(samples.size() - 1));
  }

  private Stream<ScrapedTarget> targetsBehind(Labels result) {
    return seriesBehind(result)
        .flatMap(series -> monitoring.targetOf(series.labels()).stream())
        .distinct();
  }

  /** Of each selector, the series that agree with the result's labels count, or else all. */
  private Stream<Series> seriesBehind(Labels result) {
    return seriesBySelector.stream()
        .flatMap(
            all -> {
              List<Series> agreeing =
                  all.stream().filter(each -> agree(each.labels(), result)).toList();
              return (agreeing.isEmpty() ? all : agreeing).stream();
            });
  }

  private static boolean agree(Labels series, Labels result) {
    return result.withoutName().names().stream()
        .allMatch(name -> !series.has(name) || series.get(name).equals(result.get(name)));
  }
}
