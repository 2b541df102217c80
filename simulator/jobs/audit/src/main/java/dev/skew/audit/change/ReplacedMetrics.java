package dev.skew.audit.change;

import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds an alert that gives up the metric of a known exporter for one whose series can only be
 * assumed.
 */
record ReplacedMetrics(Comparison comparison, Comparison.Passage passage, Answers.Way now) {

  Optional<Loss> find() {
    List<String> earlier = metricsOf(passage.before());
    List<String> current = metricsOf(now);
    List<String> givenUp =
        earlier.stream()
            .filter(each -> !current.contains(each) && KnownExporter.ofMetric(each).isPresent())
            .toList();
    if (givenUp.isEmpty() || passage.before().at(Stage.SCRAPE).answer() != Answer.YES) {
      return Optional.empty();
    }
    return Selectors.of(now).stream()
        .filter(each -> !earlier.contains(each.metric()) && isOnlyAssumed(each))
        .flatMap(
            selector ->
                givenUp.stream()
                    .filter(metric -> !prefixOf(metric).equals(prefixOf(selector.metric())))
                    .map(metric -> loss(metric, selector)))
        .min(Comparator.comparing(Loss::kind));
  }

  private static List<String> metricsOf(Answers.Way way) {
    return Selectors.of(way).stream().map(VectorSelector::metric).toList();
  }

  private boolean isOnlyAssumed(VectorSelector selector) {
    String metric = selector.metric();
    return !metric.isEmpty()
        && !ScrapeConfig.isOfScrape(metric)
        && KnownExporter.ofMetric(metric).isEmpty()
        && MetricFamily.of(metric).author() != MetricFamily.Author.LIBRARY
        && now.trace().ruler().recordingRules().writersOf(selector).isEmpty()
        && !comparison.now().revision().code().names(metric);
  }

  /** It is a regression if only the prefix changes, while the same exporter is still meant. */
  private Loss loss(String metric, VectorSelector selector) {
    KnownExporter exporter = KnownExporter.ofMetric(metric).orElseThrow();
    boolean isRenamed =
        withoutPrefix(metric).equals(withoutPrefix(selector.metric()))
            && (isNamedAfter(exporter, selector.metric()) || comesOnlyFrom(exporter, selector))
            && programsOf(comparison.before()).equals(programsOf(comparison.now()));
    String effect =
        "makes %s read %s, whose source is only assumed, instead of %s of %s"
            .formatted(Loss.ALERTS, selector.metric(), metric, exporter.title());
    return passage.loss(
        isRenamed ? Loss.Kind.REGRESSION : Loss.Kind.UNDECIDED, effect, Stage.LOAD, List.of());
  }

  private static boolean isNamedAfter(KnownExporter exporter, String metric) {
    return exporter.names().matcher(prefixOf(metric) + "exporter").matches();
  }

  private static String prefixOf(String metric) {
    return metric.substring(0, metric.indexOf('_') + 1);
  }

  private static String withoutPrefix(String metric) {
    return metric.substring(prefixOf(metric).length());
  }

  private boolean comesOnlyFrom(KnownExporter exporter, VectorSelector selector) {
    Set<Part> sources = Selectors.supplyOf(selector, now).possible();
    TargetPrograms programs = new TargetPrograms(comparison.now().wiring().hosts());
    List<Optional<KnownExporter>> found =
        now.trace().server().jobs().stream()
            .filter(job -> sources.contains(job.part()))
            .flatMap(job -> job.targets().stream().map(each -> programs.identify(job, each)))
            .distinct()
            .toList();
    return found.equals(List.of(Optional.of(exporter)));
  }

  private static List<String> programsOf(Answers answers) {
    return answers.wiring().containers().stream().map(Container::program).sorted().toList();
  }
}
