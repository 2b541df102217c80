package dev.skew.monitoring.release;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the releases of all sources. */
public final class Releases {
  private Releases() {}

  /** What makes two declarations the same release. */
  private record Identity(
      String chart, Optional<String> name, Optional<String> namespace, List<String> values) {
    static Identity of(Release release) {
      return new Identity(
          release.chart(),
          release.name(),
          release.namespace(),
          release.layers().stream()
              .map(each -> each.origin() + ConfigTree.of(each).toYaml())
              .toList());
    }
  }

  public static List<Release> in(Repository repository, Overlays overlays) {
    List<Release> declared = declared(repository, overlays);
    Set<String> used = new TreeSet<>();
    declared.forEach(release -> release.layers().forEach(each -> used.add(each.origin().source())));
    List<Release> releases = new ArrayList<>();
    for (String chart : ValuesFiles.CHARTS) {
      List<Release> own = declared.stream().filter(each -> each.chart().equals(chart)).toList();
      withoutRepetitions(new ValuesFiles(repository).complete(chart, own, used))
          .forEach(each -> releases.add(withName(each, repository)));
    }
    declared.stream()
        .filter(each -> !ValuesFiles.CHARTS.contains(each.chart()))
        .forEach(releases::add);
    NestedStacks.in(releases, repository).forEach(each -> releases.add(withName(each, repository)));
    releases.forEach(release -> release.layers().forEach(each -> used.add(each.origin().source())));
    releases.addAll(new ValuesFiles(repository).ofOtherCharts(used));
    return releases;
  }

  private static List<Release> declared(Repository repository, Overlays overlays) {
    LocalCharts local = new LocalCharts(repository);
    List<Release> releases = new ArrayList<>();
    Stream.of(
            new GitOpsReleases(repository, overlays).all(),
            new ListedReleases(repository).all(),
            new TerraformReleases(repository).all(),
            new ScriptReleases(repository).all())
        .flatMap(List::stream)
        .forEach(each -> releases.addAll(local.resolve(each)));
    releases.addAll(local.remaining());
    return releases.stream().map(Releases::recognized).toList();
  }

  /** A chart can be named by a variable, or be a fork under another name. */
  private static Release recognized(Release release) {
    boolean isUnnamed =
        release.chart().isEmpty()
            || release.chart().contains("$")
            || Placeholders.areIn(release.chart());
    boolean isFork =
        !release.chart().equals(Release.STACK)
            && release.stated("prometheus", "prometheusSpec").isPresent();
    if (!isUnnamed && !isFork) {
      return release;
    }
    Release own =
        isUnnamed
            ? release
            : release.lacking(
                release.origin().says("installs a chart that may differ from " + Release.STACK));
    return ValuesFiles.chartOf(release.values())
        .map(
            chart ->
                new Release(
                    chart,
                    "",
                    own.name(),
                    own.namespace(),
                    own.origin(),
                    own.layers(),
                    own.provenance()))
        .orElse(release);
  }

  /** Beside a release with values, one without any only prepares a cluster or a test. */
  private static Collection<Release> withoutRepetitions(List<Release> releases) {
    boolean anyHasValues = releases.stream().anyMatch(each -> !each.layers().isEmpty());
    Map<Identity, Release> distinct = new LinkedHashMap<>();
    releases.stream()
        .filter(
            each ->
                !anyHasValues || !each.layers().isEmpty() || each.provenance().doubt().isPresent())
        .forEach(each -> distinct.putIfAbsent(Identity.of(each), each));
    return distinct.values();
  }

  /** The stack selects by the name of its release, so the team's resources show that name. */
  private static Release withName(Release release, Repository repository) {
    if (release.name().isPresent() || !release.chart().equals(Release.STACK)) {
      return release;
    }
    Map<String, Long> uses =
        repository
            .ofKind("PrometheusRule", "ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig")
            .stream()
            .map(each -> each.file().text("metadata", "labels", "release"))
            .filter(Placeholders::isLiteral)
            .collect(Collectors.groupingBy(label -> label, TreeMap::new, Collectors.counting()));
    String name =
        uses.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse(Release.STACK);
    Release named =
        release.named(name).assuming("the release of " + Release.STACK + " is named " + name);
    return uses.size() > 1
        ? named.lacking(release.origin().says("does not state the name of the release"))
        : named;
  }
}
