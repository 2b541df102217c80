package dev.skew.rehearse.adopt;

import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.rehearse.monitor.ExampleSignals;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alerts whose missing series hide no page, because the profile of a team's system says
 * that production lacks them too, or that no fault moves them.
 */
public final class RuledOutAlerts {

  private final Adoption adoption;
  private final MonitoringProfile profile;

  /** Listed on first use, since that starts the system. */
  private @Nullable KnownSeries ifAllScraped;

  public RuledOutAlerts(Adoption adoption) {
    this.adoption = adoption;
    this.profile = adoption.profile();
  }

  /** Whether an alert has gaps, and would fire for no further fault in production. */
  public boolean contains(AdoptedAlert alert) {
    RuleCoverage coverage = alert.coverage();
    if (adoption.system().isEmpty() || coverage.gaps().isEmpty()) {
      return false;
    }
    List<VectorSelector> read =
        alert.trace().selections().stream().map(Selection::selector).toList();
    // Such a series ends with its target, which absent() notices.
    if (coverage.firesWithoutData() && read.stream().anyMatch(this::isUnaffected)) {
      return false;
    }
    boolean readsNothingElse =
        !coverage.isTestable()
            && !read.isEmpty()
            && read.stream().allMatch(each -> isUnaffected(each) || isAbsent(each));
    // An unaffected series can be the limit of another, so it settles no alert that needs both.
    return readsNothingElse
        || coverage.gaps().stream()
            .allMatch(
                gap ->
                    gap.expression() instanceof VectorSelector selector
                        && (isAbsent(selector)
                            || (coverage.isTestable() && isUnaffected(selector))));
  }

  /** The metrics that an alert reads, that no run has, and of which the profile says nothing. */
  public List<String> unexplainedMetrics(AdoptedAlert alert) {
    List<String> missing =
        alert.coverage().gaps().stream()
            .filter(gap -> gap.cause() == Gap.Cause.UNKNOWN_METRIC)
            .flatMap(gap -> ExpressionTraits.metrics(gap.expression()).stream())
            .toList();
    return alert.trace().selections().stream()
        .map(Selection::selector)
        .filter(each -> missing.contains(each.metric()) && !each.metric().equals("up"))
        .filter(each -> !isUnaffected(each) && !isAbsent(each))
        .map(VectorSelector::metric)
        .distinct()
        .toList();
  }

  private boolean isUnaffected(VectorSelector selector) {
    return profile.metrics().isUnaffected(selector.metric());
  }

  private boolean isAbsent(VectorSelector selector) {
    return profile.metrics().isAbsent(selector.metric()) || isOnlyOfUnscraped(selector);
  }

  private boolean isOnlyOfUnscraped(VectorSelector selector) {
    if (selector.metric().isEmpty() || profile.equals(profile.withAllScraped())) {
      return false;
    }
    // That the simulated users are not scraped says nothing about the metrics of production.
    List<KnownSeries.Example> all =
        ifAllScraped().of(selector.metric()).stream()
            .filter(each -> isScraped(each) || !each.source().job().equals(ScrapeJob.CLIENT))
            .toList();
    List<KnownSeries.Example> matching =
        all.stream()
            .filter(each -> selector.matchers().stream().allMatch(it -> it.matches(each.labels())))
            .toList();
    return !all.isEmpty()
        && hasKnownExporter(selector.metric())
        && (matching.isEmpty() ? all : matching).stream().noneMatch(this::isScraped);
  }

  private boolean isScraped(KnownSeries.Example series) {
    return series.target().discovered().settings(profile).scraping().hasMetrics();
  }

  /** Skew takes a team's metric of a queue from that queue, but any application may export it. */
  private boolean hasKnownExporter(String metric) {
    return profile.metrics().entryOf(metric).stream()
        .filter(entry -> entry.isOwn() || MetricPresets.PRODUCTS.contains(entry.preset()))
        .flatMap(entry -> entry.bindings().stream())
        .allMatch(each -> ExampleSignals.componentOf(each.signal()).equals(ExampleSignals.SERVER));
  }

  private KnownSeries ifAllScraped() {
    if (ifAllScraped == null) {
      ifAllScraped =
          new KnownSeries(
              adoption.system(), adoption.lister(), profile.withAllScraped(), metric -> true, true);
    }
    return ifAllScraped;
  }
}
