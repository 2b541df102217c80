package dev.skew.monitoring.chart;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.kustomize.Kustomize;
import dev.skew.monitoring.release.Releases;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Adds to a repository the objects that its Helm releases create. */
public final class Charts {
  private static final int MAX_STACKS_PER_FILE = 20;

  private Charts() {}

  /**
   * Adds the objects of a repository's Helm releases, and also renders {@code otherCharts}, which
   * are given by their names.
   */
  public static Repository expand(
      Repository stated, List<Objection> objections, Map<String, Consumer<Rendering>> otherCharts) {
    Repository repository = Kustomize.apply(stated);
    Overlays overlays = new Overlays(repository);
    List<Release> releases = Releases.in(repository, overlays);
    requireFewStacks(releases);
    List<ConfigFile> documents = new ArrayList<>(repository.documents());
    List<Manifest> manifests = new ArrayList<>(repository.manifests());
    for (Release release : releases) {
      Rendering out = new Rendering(release);
      switch (release.chart()) {
        case Release.STACK -> {
          Stack.of(out).render();
          StackKeys.check(release).stream()
              .filter(each -> !objections.contains(each))
              .forEach(objections::add);
        }
        case Release.PROMETHEUS -> new PrometheusChart(out).render();
        case ExporterCharts.STATE_METRICS -> ExporterCharts.addStateMetrics(out, release.values());
        case ExporterCharts.NODE_EXPORTER -> ExporterCharts.addNodeExporter(out, release.values());
        default ->
            otherCharts
                .getOrDefault(release.chart(), each -> presume(each, repository))
                .accept(out);
      }
      documents.addAll(out.documents());
      manifests.addAll(out.manifests());
    }
    repository
        .manifests()
        .forEach(each -> manifests.addAll(PresumedMonitors.ofResource(each, overlays)));
    return repository.with(documents, manifests).withReleases(releases);
  }

  /** A few lines can declare a release that takes long to render and to compile. */
  private static void requireFewStacks(List<Release> releases) {
    Map<String, Integer> counts = new TreeMap<>();
    for (Release release : releases) {
      String file = release.origin().source();
      if (List.of(Release.STACK, Release.PROMETHEUS, Release.VICTORIA_STACK)
              .contains(release.chart())
          && counts.merge(file, 1, Integer::sum) > MAX_STACKS_PER_FILE) {
        throw new BadInputException(
            "%s: declares more than %d releases of monitoring charts; pass only those of one environment"
                .formatted(file, MAX_STACKS_PER_FILE));
      }
    }
  }

  private static void presume(Rendering out, Repository repository) {
    if (repository.files().containsKey(out.release().chart())) {
      new LocalTemplates(out, repository).render();
    } else {
      PresumedMonitors.addRequested(out, out.release().values());
      new PresumedRules(out).addRequested(out.release().values());
    }
  }
}
