package dev.skew.monitoring.release;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes the values of monitoring charts in files that no release is known to use. */
record ValuesFiles(Repository repository) {

  static final List<String> CHARTS =
      List.of(Release.STACK, Release.PROMETHEUS, Release.VICTORIA_STACK);

  /** The chart to which the keys of some values belong. */
  static Optional<String> chartOf(ConfigFile values) {
    if (values.has("serverFiles") || (values.has("extraScrapeConfigs") && values.has("server"))) {
      return Optional.of(Release.PROMETHEUS);
    }
    if (Stream.of("vmsingle", "vmcluster", "vmalert", "vmagent")
        .anyMatch(key -> values.has(key, "spec"))) {
      return Optional.of(Release.VICTORIA_STACK);
    }
    boolean isStack =
        values.has("prometheus", "prometheusSpec")
            || values.has("alertmanager", "alertmanagerSpec")
            || values.has("additionalPrometheusRulesMap")
            || values.has("additionalPrometheusRules");
    if (!isStack && values.has("alertmanager", "config", "route")) {
      return Optional.of(values.has("server") ? Release.PROMETHEUS : Release.STACK);
    }
    return isStack ? Optional.of(Release.STACK) : Optional.empty();
  }

  static Release undeclared(String chart, Origin place) {
    return Release.of(chart, "", "", "", place)
        .assuming("Helm gets no other values than those in these files");
  }

  /** The releases of a chart, given the declared ones and the files of values that are in use. */
  List<Release> complete(String chart, List<Release> declared, Set<String> used) {
    List<ConfigFile> files = unused(chart, used);
    if (files.isEmpty()) {
      return declared;
    }
    Fact unplaced =
        files
            .get(files.size() - 1)
            .origin()
            .says("has values, but the files do not show which release gets them");
    Optional<Release> taker =
        declared.stream()
            .filter(each -> each.layers().isEmpty() || each.provenance().doubt().isPresent())
            .findFirst();
    if (taker.isEmpty() && !declared.isEmpty()) {
      return declared.stream().map(each -> each.lacking(unplaced)).toList();
    }
    List<Release> releases = new ArrayList<>(declared);
    taker.ifPresent(releases::remove);
    for (List<ConfigFile> layers : combinations(files)) {
      Origin place = layers.get(layers.size() - 1).origin();
      Release release =
          taker
              .map(
                  each ->
                      new Release(
                          chart,
                          each.version(),
                          each.name(),
                          each.namespace(),
                          place,
                          each.layers(),
                          each.provenance()))
              .orElseGet(() -> undeclared(chart, place))
              .plus(layers);
      boolean isFragment = chart.equals(Release.STACK) && release.stated("prometheus").isEmpty();
      releases.add(
          isFragment || layers.size() < files.size() ? release.lacking(unplaced) : release);
    }
    return releases;
  }

  /**
   * Values that configure a monitor. Their file, or else its directory, is taken to be named after
   * the chart.
   */
  List<Release> ofOtherCharts(Set<String> used) {
    return repository.documents().stream()
        .filter(
            each ->
                repository.files().containsKey(each.id())
                    && !used.contains(each.id())
                    && chartOf(each).isEmpty())
        .filter(
            each ->
                !each.subjects().contains(Subject.RULES)
                    && !repository.exists(FileNames.resolve(each.id(), "Chart.yaml")))
        .filter(
            file ->
                file.descendants()
                    .flatMap(each -> each.entries().keySet().stream())
                    .anyMatch(
                        key ->
                            key.equalsIgnoreCase("serviceMonitor")
                                || key.equalsIgnoreCase("podMonitor")))
        .map(
            each ->
                undeclared(
                        FileNames.last(each.id().replaceFirst("[-./]values[^/]*$|\\.[^/]*$", "")),
                        each.origin())
                    .plus(List.of(each)))
        .filter(each -> !CHARTS.contains(each.chart()))
        .toList();
  }

  private List<ConfigFile> unused(String chart, Set<String> used) {
    List<ConfigFile> recognized =
        repository.documents().stream()
            .filter(each -> !used.contains(each.origin().source()))
            .flatMap(each -> Stream.concat(Stream.of(each), each.part(chart).stream()))
            .filter(each -> chartOf(each).equals(Optional.of(chart)))
            .toList();
    return Stream.concat(
            recognized.stream(),
            recognized.stream()
                .flatMap(this::smallLayersOf)
                .filter(each -> !used.contains(each.id())))
        .toList();
  }

  /** Files such as {@code values-prod.yaml}, which override too little to show their chart. */
  private Stream<ConfigFile> smallLayersOf(ConfigFile base) {
    String stem = base.id().replaceFirst("\\.ya?ml$", "");
    return repository.files().tailMap(stem).keySet().stream()
        .takeWhile(name -> name.startsWith(stem))
        .flatMap(name -> repository.documentsOf(name).stream())
        .filter(
            each -> chartOf(each).isEmpty() && (each.has("prometheus") || each.has("alertmanager")))
        .filter(each -> base.entries().keySet().containsAll(each.entries().keySet()));
  }

  /**
   * Files that agree are parts of one release. Others are environments, each on top of its bases.
   */
  private static List<List<ConfigFile>> combinations(List<ConfigFile> files) {
    List<ConfigFile> tops =
        files.stream()
            .filter(file -> files.stream().noneMatch(other -> isBaseOf(file, other)))
            .toList();
    boolean areParts =
        IntStream.range(0, files.size())
            .allMatch(
                i -> files.subList(0, i).stream().noneMatch(each -> overlap(each, files.get(i))));
    if (areParts) {
      return List.of(files);
    }
    return tops.stream()
        .map(
            top ->
                Stream.concat(files.stream().filter(each -> isBaseOf(each, top)), Stream.of(top))
                    .toList())
        .toList();
  }

  private static boolean overlap(ConfigFile one, ConfigFile other) {
    return !one.root().isMap()
        || !other.root().isMap()
        || one.entries().entrySet().stream()
            .anyMatch(
                entry ->
                    other
                        .part(entry.getKey())
                        .filter(each -> overlap(entry.getValue(), each))
                        .isPresent());
  }

  /**
   * Whether a file is the base of another, as {@code values.yaml} is for {@code values-prod.yaml}
   * and {@code prod/values.yaml}.
   */
  private static boolean isBaseOf(ConfigFile base, ConfigFile other) {
    Set<String> own = wordsOf(base);
    Set<String> others = wordsOf(other);
    return others.containsAll(own) && others.size() > own.size();
  }

  private static Set<String> wordsOf(ConfigFile file) {
    Set<String> words = new TreeSet<>(List.of(file.origin().source().split("[-_./]", -1)));
    words.removeAll(List.of("yaml", "yml", "base", "common", "default"));
    return words;
  }
}
