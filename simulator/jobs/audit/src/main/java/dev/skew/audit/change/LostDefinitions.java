package dev.skew.audit.change;

import dev.skew.audit.trace.ServedDefinitions;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.ExporterSettings;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an alert whose metric the settings of a scraped exporter no longer define. */
final class LostDefinitions {
  private final Definitions before;
  private final Definitions now;

  /** The definitions of one revision. */
  private static final class Definitions {
    private final Answers answers;
    private final IdentityHashMap<PrometheusServer, ServedDefinitions> byServer =
        new IdentityHashMap<>(); // never iterated

    Definitions(Answers answers) {
      this.answers = answers;
    }

    ExporterSettings settings() {
      return answers.wiring().exporterSettings();
    }

    List<DefinedMetric> servedTo(Answers.Way way, VectorSelector selector) {
      return byServer
          .computeIfAbsent(
              way.trace().server(), server -> new ServedDefinitions(server, answers.wiring()))
          .of(selector.metric(), selector.matchers());
    }

    /** Counts in the files that are neither read as settings nor documentation. */
    long linesWith(String text) {
      Repository repository = answers.wiring().repository();
      return repository.files().keySet().stream()
          .filter(name -> !name.matches(".*\\.(ya?ml|md)"))
          .flatMap(name -> repository.linesOf(name).stream())
          .filter(line -> line.contains(text))
          .count();
    }
  }

  LostDefinitions(Answers before, Answers now) {
    this.before = new Definitions(before);
    this.now = new Definitions(now);
  }

  Optional<Loss> find(Comparison.Passage passage) {
    return passage.now().stream()
        .flatMap(
            way ->
                Selectors.keptIn(passage).stream()
                    .flatMap(each -> lossOf(each, passage, way).stream()))
        .min(Comparator.comparing(Loss::kind));
  }

  private Optional<Loss> lossOf(
      VectorSelector selector, Comparison.Passage passage, Answers.Way way) {
    String metric = selector.metric();
    List<DefinedMetric> served = before.servedTo(passage.before(), selector);
    Optional<DefinedMetric> earlier =
        served.stream()
            .filter(each -> !each.isGeneral())
            .findFirst()
            .or(() -> served.stream().filter(any -> !hasKnownAuthor(metric)).findFirst());
    if (earlier.isEmpty() || hasOtherSource(selector, way)) {
      return Optional.empty();
    }
    List<DefinedMetric> current = now.servedTo(way, selector);
    String name = earlier.get().name();
    if (current.stream().anyMatch(each -> !each.isGeneral() || each.name().equals(name))) {
      return Optional.empty();
    }
    boolean mayRemain = !current.isEmpty() || mayRemainWithout(earlier.get());
    return Optional.of(
        new Loss(
            mayRemain ? Loss.Kind.UNDECIDED : Loss.Kind.REGRESSION,
            "%s %s, which the settings of an exporter defined, from %s"
                .formatted(mayRemain ? "may take" : "takes", metric, Loss.ALERTS),
            passage.current().name().name(),
            List.of(passage.current().name()),
            List.of(),
            List.of(),
            linesOf(earlier.get(), before.answers).toList(),
            now.settings().definitionsOf(metric).stream()
                .flatMap(each -> linesOf(each, now.answers))
                .toList()));
  }

  /** Whether something other than a general rule, such as {@code $1_$2}, explains a metric. */
  private boolean hasKnownAuthor(String metric) {
    return ScrapeConfig.isOfScrape(metric)
        || KnownExporter.ofMetric(metric).isPresent()
        || MetricFamily.of(metric).author() == MetricFamily.Author.LIBRARY
        || before.answers.revision().code().mayDefine(metric);
  }

  /**
   * A general rule may never have produced the metric, StatsD may not need a mapping for its name,
   * and a template may have taken a definition over.
   */
  private boolean mayRemainWithout(DefinedMetric lost) {
    return lost.isGeneral()
        || (lost.keepsDefaultName() && !now.settings().hasMapping(lost.entry().text("match")))
        || now.linesWith(lost.name()) > before.linesWith(lost.name());
  }

  /** Code that named the metric before the change can be a client of StatsD, or a test. */
  private boolean hasOtherSource(VectorSelector selector, Answers.Way way) {
    String metric = selector.metric();
    return !way.trace().ruler().recordingRules().writersOf(selector).isEmpty()
        || (now.answers.revision().code().mayDefine(metric)
            && !before.answers.revision().code().mayDefine(metric));
  }

  /** The lines of a definition, and of the containers that have its file. */
  private static Stream<Origin> linesOf(DefinedMetric definition, Answers answers) {
    return Stream.concat(
            Stream.of(definition.entry()),
            answers.wiring().containers().stream()
                .filter(each -> !each.pathsOf(definition.entry().id()).isEmpty())
                .map(Container::definitions)
                .flatMap(List::stream))
        .flatMap(Places::linesOf);
  }
}
