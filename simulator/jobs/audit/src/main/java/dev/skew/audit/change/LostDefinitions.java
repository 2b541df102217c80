package dev.skew.audit.change;

import dev.skew.audit.trace.ServedDefinitions;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.ExporterSettings;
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
    private final ExporterSettings settings;
    private final IdentityHashMap<PrometheusServer, ServedDefinitions> byServer =
        new IdentityHashMap<>(); // never iterated

    Definitions(Answers answers) {
      this.answers = answers;
      this.settings = new ExporterSettings(answers.wiring().repository());
    }

    List<DefinedMetric> servedTo(Answers.Way way, VectorSelector selector) {
      return byServer
          .computeIfAbsent(
              way.trace().server(),
              server -> new ServedDefinitions(server, answers.wiring(), settings))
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
    Optional<DefinedMetric> earlier =
        before.servedTo(passage.before(), selector).stream()
            .filter(each -> !each.isGeneral())
            .findFirst();
    if (earlier.isEmpty() || hasOtherSource(selector, way)) {
      return Optional.empty();
    }
    List<DefinedMetric> current = now.servedTo(way, selector);
    if (current.stream().anyMatch(each -> !each.isGeneral())) {
      return Optional.empty();
    }
    // A general rule may produce the name, and a template may have taken the definition over.
    String name = earlier.get().name();
    boolean mayRemain = !current.isEmpty() || now.linesWith(name) > before.linesWith(name);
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
            now.settings.definitionsOf(metric).stream()
                .flatMap(each -> linesOf(each, now.answers))
                .toList()));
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
