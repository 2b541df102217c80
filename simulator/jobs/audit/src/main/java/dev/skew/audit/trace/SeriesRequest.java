package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a selector that decide which targets can have its series.
 *
 * @param isOfScrape whether Prometheus itself writes the metric for each target
 * @param exporter the one that is known to have the metric
 * @param matchers the matchers on the labels of targets
 */
record SeriesRequest(
    boolean isOfScrape,
    Optional<KnownExporter> exporter,
    MetricFamily family,
    List<LabelMatcher> matchers) {

  /** The files never give the values of these labels for the targets of a cluster. */
  private static final Set<String> OF_RUNNING_PODS =
      Set.of("pod", "container", "instance", "node", "namespace", "service");

  /** How well a target explains the series, from the worst to the best. */
  enum Fit {
    NONE,
    /** Nothing points to it, but Skew cannot tell what it runs. */
    UNLIKELY,
    /** It can have any series. */
    OPEN,
    /** It is an application, and the metric is not that of a common program. */
    APPLICATION,
    /** Its monitor is kept with the rules that read such metrics. */
    NEARBY,
    /** The selector names it, or it runs the program of the metric. */
    MEANT
  }

  static SeriesRequest of(VectorSelector selector, Scrapes scrapes) {
    String metric = selector.metric();
    boolean isOfScrape = ScrapeConfig.isOfScrape(metric);
    return new SeriesRequest(
        isOfScrape,
        KnownExporter.ofMetric(metric),
        MetricFamily.of(metric),
        selector.matchers().stream()
            .filter(each -> isOfScrape || scrapes.isTargetLabel(each.name()))
            .toList());
  }

  SeriesRequest ofApplication() {
    return new SeriesRequest(
        /* isOfScrape= */ false,
        Optional.empty(),
        new MetricFamily(family.prefix(), MetricFamily.Author.OTHER, List.of()),
        matchers);
  }

  List<LabelMatcher> onJob() {
    return matchers.stream()
        .filter(
            each ->
                each.name().equals(Scrape.JOB)
                    && !each.isNegated()
                    && !each.value().matches("\\.[*+]"))
        .toList();
  }

  /** How well a target fits, given that its labels do not contradict the matchers. */
  Fit fitOf(Scrape scrape, RulePlaces rules) {
    List<LabelMatcher> onJob = onJob();
    boolean hasJob = onJob.stream().allMatch(each -> isSatisfied(each, scrape));
    boolean isNamed = hasJob && !onJob.isEmpty();
    Fit byProgram = isOfScrape ? fitOfUp(scrape, isNamed) : fitOfProgram(scrape, isNamed, rules);
    return hasJob || byProgram.compareTo(Fit.OPEN) < 0 ? byProgram : Fit.OPEN;
  }

  /**
   * The Service of a chart, and so its job, usually has the name of the release or begins with it.
   */
  private static boolean isSatisfied(LabelMatcher matcher, Scrape scrape) {
    Answer stated = scrape.target().labels().satisfy(matcher);
    if (stated != Answer.UNKNOWN || Placeholders.areIn(matcher.value())) {
      return stated == Answer.YES || scrape.seriesLabels().satisfy(matcher) == Answer.YES;
    }
    return scrape.target().presumedNames().stream()
        .anyMatch(name -> matcher.matches(name) || matcher.matches(name + "-metrics"));
  }

  private Fit fitOfUp(Scrape scrape, boolean isNamed) {
    boolean isSelected =
        matchers.stream()
            .allMatch(
                each ->
                    each.isNegated()
                        || each.value().matches("\\.[*+]")
                        || isSatisfied(each, scrape)
                        || (isNamed
                            && OF_RUNNING_PODS.contains(each.name())
                            && scrape.target().address().isEmpty()));
    return isSelected ? Fit.MEANT : Fit.OPEN;
  }

  private Fit fitOfProgram(Scrape scrape, boolean isNamed, RulePlaces rules) {
    if (scrape.job().metricRelabeling().mayRenameMetrics()) {
      return Fit.OPEN;
    }
    if (exporter.isPresent()) {
      return fitOfExporter(exporter.get(), scrape, isNamed);
    }
    TargetPrograms.Program program = scrape.program();
    if (scrape.isBlackboxProbe() && !family.prefix().matches("probe|")) {
      return Fit.NONE;
    }
    if (isNamed || isNamedAfterProgram(scrape)) {
      return Fit.MEANT;
    }
    boolean isOfCommonProgram = family.author() == MetricFamily.Author.COMMON_PROGRAM;
    if (!isOfCommonProgram
        && program.exporter().isEmpty()
        && rules.areBeside(scrape.job(), family)) {
      return Fit.NEARBY;
    }
    return switch (program.role()) {
      case COMMON_PROGRAM, KUBELET -> Fit.UNLIKELY;
      case UNSEEN -> Fit.OPEN;
      case COLLECTOR, RELAY -> isOfCommonProgram ? Fit.OPEN : Fit.APPLICATION;
      case APPLICATION ->
          isOfCommonProgram
                  || (scrape.isPresumed() && family.author() != MetricFamily.Author.LIBRARY)
              ? unlinked(scrape)
              : Fit.APPLICATION;
    };
  }

  /** The job of an exporter is often named after the application whose host or store it watches. */
  private boolean isNamedAfterProgram(Scrape scrape) {
    boolean watchesOther =
        family.author() == MetricFamily.Author.OTHER
            && scrape.program().exporter().isPresent()
            && scrape.target().probedUrl().isEmpty();
    return !watchesOther && scrape.program().isNamedAfter(family);
  }

  private static Fit unlinked(Scrape scrape) {
    return scrape.isDiscovered() ? Fit.OPEN : Fit.UNLIKELY;
  }

  private Fit fitOfExporter(KnownExporter wanted, Scrape scrape, boolean isNamed) {
    TargetPrograms.Program program = scrape.program();
    if (program.role() == TargetPrograms.Role.KUBELET) {
      return Fit.NONE;
    }
    if (program.exporter().isPresent()) {
      return program.exporter().get().equals(wanted) ? Fit.MEANT : Fit.NONE;
    }
    boolean hasItsPort = scrape.target().hasPortOf(wanted);
    if (program.isOtherService() && !program.isRelay()) {
      if (hasItsPort || wanted.names().matcher(scrape.job().name()).find()) {
        return Fit.OPEN;
      }
      return wanted.isExclusive() ? Fit.NONE : Fit.UNLIKELY;
    }
    if (isNamed || hasItsPort || program.isNamedAfter(family)) {
      return Fit.MEANT;
    }
    return program.isRelay() || scrape.target().address().isEmpty() ? Fit.OPEN : Fit.UNLIKELY;
  }
}
