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

    boolean needsPresumedAgent(Answers.Way way, VectorSelector selector) {
      return on(way).withoutPresumedAgents(selector.metric(), selector.matchers()).isEmpty();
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
        .or(() -> lostAgent(selector, passage.before(), way))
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
        .filter(label -> !mayAdd(way.trace().server(), label))
        .findFirst()
        .map(
            label ->
                new Damage(
                    Loss.Kind.REGRESSION,
                    "%s no longer gives it the label %s".formatted(exporter, label)));
  }

  /** Another application may have the same rules in its image, but nothing shows that. */
  private Optional<Damage> lostAgent(
      VectorSelector selector, Answers.Way earlier, Answers.Way way) {
    return now.needsPresumedAgent(way, selector) && !before.needsPresumedAgent(earlier, selector)
        ? Optional.of(new Damage(Loss.Kind.UNDECIDED, "no JMX exporter is known to load its rule"))
        : Optional.empty();
  }

  /** Whether a target or the relabeling of a job can give a label to a series. */
  private static boolean mayAdd(PrometheusServer server, String label) {
    return server.jobs().stream()
        .anyMatch(
            job ->
                job.metricRelabeling().mayWrite(label)
                    || job.targets().stream()
                        .anyMatch(each -> !each.labels().closed().lacks(label)));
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
