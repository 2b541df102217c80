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
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds an alert whose metric the settings of a scraped exporter no longer define as it is read.
 */
final class LostDefinitions {
  private final Definitions before;
  private final Definitions now;

  /** What a change does to the series that a selector reads, and why. */
  private record Damage(Loss.Kind kind, String reason) {}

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
      return on(way).of(selector.metric(), selector.matchers());
    }

    boolean needsPresumedOption(Answers.Way way, VectorSelector selector) {
      return on(way).withoutPresumedOptions(selector.metric(), selector.matchers()).isEmpty();
    }

    boolean mayAddLabel(
        String label, DefinedMetric definition, Answers.Way way, VectorSelector selector) {
      return on(way).mayAddLabel(label, definition, selector.matchers());
    }

    private ServedDefinitions on(Answers.Way way) {
      return byServer.computeIfAbsent(
          way.trace().server(), server -> new ServedDefinitions(server, answers.wiring()));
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
    return damageTo(earlier.get(), selector, way)
        .or(() -> lostOption(earlier.get(), selector, passage.before(), way))
        .map(
            damage ->
                new Loss(
                    damage.kind,
                    "%s %s from %s, because %s"
                        .formatted(
                            damage.kind == Loss.Kind.REGRESSION ? "takes" : "may take",
                            metric,
                            Loss.ALERTS,
                            damage.reason),
                    passage.current().name().name(),
                    List.of(passage.current().name()),
                    List.of(),
                    List.of(),
                    linesOf(earlier.get(), before.answers).toList(),
                    now.settings().definitionsOf(metric).stream()
                        .flatMap(each -> linesOf(each, now.answers))
                        .toList()));
  }

  private Optional<Damage> damageTo(
      DefinedMetric earlier, VectorSelector selector, Answers.Way way) {
    String exporter = earlier.exporter().title();
    List<DefinedMetric> served = now.servedTo(way, selector);
    List<DefinedMetric> successors =
        served.stream()
            .filter(each -> !each.isGeneral() || each.name().equals(earlier.name()))
            .toList();
    if (successors.isEmpty()) {
      boolean mayRemain = !served.isEmpty() || mayRemainWithout(earlier);
      boolean isStillDefined =
          served.isEmpty() && !now.settings().definitionsOf(selector.metric()).isEmpty();
      return Optional.of(
          new Damage(
              mayRemain ? Loss.Kind.UNDECIDED : Loss.Kind.REGRESSION,
              isStillDefined
                  ? "no scrape of %s uses its definition any more".formatted(exporter)
                  : "the settings of %s no longer name it".formatted(exporter)));
    }
    if (earlier.lowersCase()
        && successors.stream().allMatch(each -> each.name().contains("$") && !each.lowersCase())) {
      return Optional.of(
          new Damage(Loss.Kind.UNDECIDED, exporter + " no longer changes its name to lower case"));
    }
    return selector.matchers().stream()
        .filter(matcher -> !matcher.matches(""))
        .map(LabelMatcher::name)
        .filter(earlier::statesLabel)
        .filter(label -> successors.stream().noneMatch(each -> each.statesLabel(label)))
        .filter(
            label ->
                successors.stream().noneMatch(each -> now.mayAddLabel(label, each, way, selector)))
        .findFirst()
        .map(
            label ->
                new Damage(
                    Loss.Kind.REGRESSION,
                    "%s no longer gives it the label %s".formatted(exporter, label)));
  }

  /** An image may have the option that loads the settings, but nothing shows that. */
  private Optional<Damage> lostOption(
      DefinedMetric definition, VectorSelector selector, Answers.Way earlier, Answers.Way way) {
    Optional<String> reason =
        switch (definition.exporter()) {
          case JMX -> Optional.of("no JMX exporter is known to load its rule");
          case STATSD -> Optional.of("no StatsD exporter is known to load its mapping");
          case JSON, SQL -> Optional.empty();
        };
    return reason
        .filter(any -> now.needsPresumedOption(way, selector))
        .filter(any -> !before.needsPresumedOption(earlier, selector))
        .map(text -> new Damage(Loss.Kind.UNDECIDED, text));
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
