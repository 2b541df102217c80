package dev.skew.audit.change;

import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.scrape.Hosts;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.Optional;

/** Finds the labels that a job no longer gives its series, although an alert selects them. */
record LostLabels(Feed before, Feed now, Hosts hosts) {

  /** A label that an alert needs. It is a regression if the alert is written for the job. */
  record Lost(String label, Loss.Kind kind) {}

  Optional<Lost> of(Comparison.Passage passage) {
    for (VectorSelector selector : Selectors.keptIn(passage)) {
      Optional<String> label =
          Selectors.demandsOf(selector)
              .filter(each -> isDropped(each, selector) || isNoLongerSet(each, selector))
              .map(LabelMatcher::name)
              .findFirst();
      if (label.isPresent()) {
        Supply supply = Selectors.supplyOf(selector, passage.before());
        if (before.isAmong(supply.possible())) {
          Loss.Kind kind =
              before.isAmong(supply.meant()) ? Loss.Kind.REGRESSION : Loss.Kind.UNDECIDED;
          return Optional.of(new Lost(label.get(), kind));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isDropped(LabelMatcher matcher, VectorSelector selector) {
    return now.job().stepThatRemoves(matcher.name(), selector.metric()).isPresent()
        && before.job().stepThatRemoves(matcher.name(), selector.metric()).isEmpty();
  }

  /** If the job has fewer targets, those with the label may have been retired. */
  private boolean isNoLongerSet(LabelMatcher matcher, VectorSelector selector) {
    String metric = selector.metric();
    return now.targets().size() >= before.targets().size()
        && before.targets().stream().anyMatch(each -> sets(before, each, matcher, metric))
        && now.targets().stream()
            .noneMatch(
                each ->
                    each.labels().isOpen()
                        || mentions(now.job().seriesOf(metric, each).labels(), matcher)
                        || mayExportItself(each, metric));
  }

  private static boolean sets(Feed feed, Target target, LabelMatcher matcher, String metric) {
    PartialLabels labels = feed.job().seriesOf(metric, target).labels();
    return mentions(labels, matcher) && labels.satisfy(matcher).isPossible();
  }

  private static boolean mentions(PartialLabels labels, LabelMatcher matcher) {
    return !labels.closed().lacks(matcher.name());
  }

  /** A target label can hide the one by which a program names what a series describes. */
  private boolean mayExportItself(Target target, String metric) {
    TargetPrograms.Program program = new TargetPrograms(hosts).programAt(now.job(), target);
    return !ScrapeConfig.isOfScrape(metric)
        && (now.job().honorsLabels()
            || program.isRelay()
            || program.exporter().filter(KnownExporter::describesObjects).isPresent());
  }
}
