package dev.skew.setup.read;

import dev.skew.observe.pager.Routing;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The Helm charts of a repository, each represented by its {@code Chart.yaml}, and their values.
 */
final class Charts {

  private final Documents documents;
  private final Environments environments;
  private final List<SourceFile> all;
  private final Map<String, SourceFile> byName = new TreeMap<>();

  Charts(List<SourceFile> files, Documents documents, Environments environments) {
    this.documents = documents;
    this.environments = environments;
    this.all = files.stream().filter(Charts::isChart).toList();
    all.forEach(chart -> byName.putIfAbsent(nameOf(chart), chart));
  }

  static boolean isChart(SourceFile file) {
    return file.path().matches("(.*/)?Chart\\.yaml");
  }

  static boolean isHelmfile(SourceFile file) {
    return file.path().matches("(.*/)?helmfile\\.yaml(\\.gotmpl)?");
  }

  String nameOf(SourceFile chart) {
    return documents.text(chart, "name");
  }

  Map<String, SourceFile> byName() {
    return Collections.unmodifiableMap(byName);
  }

  /**
   * The directories whose files only Helm reads. If a searched directory supplies a dependency to a
   * chart in another one, it is taken for a chart repository, and none of its charts is deployed.
   */
  Set<String> internalDirectories() {
    Set<String> directories = new TreeSet<>();
    for (SourceFile chart : all) {
      Stream.of("templates/", "charts/", "crds/")
          .forEach(each -> directories.add(chart.directory() + each));
      List<String> repositories =
          dependenciesOf(chart)
              .map(Charts::searchedDirectory)
              .filter(each -> !each.equals(searchedDirectory(chart)))
              .toList();
      all.stream()
          .filter(other -> repositories.contains(searchedDirectory(other)))
          .forEach(other -> directories.add(other.directory()));
    }
    return directories;
  }

  /** The charts that are neither libraries nor dependencies of another. */
  List<SourceFile> roots() {
    List<SourceFile> dependencies = all.stream().flatMap(this::dependenciesOf).toList();
    return all.stream()
        .filter(chart -> !dependencies.contains(chart))
        .filter(chart -> !documents.text(chart, "type").equals("library"))
        .toList();
  }

  /** Values have no fixed keys, so only a path and the lack of any known content show them. */
  boolean isValues(SourceFile file) {
    boolean isOfKnownKind =
        !documents.objects(List.of(file)).isEmpty()
            || documents.hasRules(file)
            || Routing.isConfiguration(file.text())
            || file.path().matches("(?i).*(compose[^/]*|\\.json)");
    boolean isNamedAsValues = file.path().matches(".*values.*|(.*/)?env(ironment)?s?/.*");
    return !isOfKnownKind && (isNamedAsValues || (namesEnvironment(file) && isBesideChart(file)));
  }

  /** Whether values configure an application, although the repository has no chart for them. */
  boolean lacksChartFor(SourceFile values) {
    return all.isEmpty()
        && values.text().matches("(?s).*\\b(image|replicaCount):.*")
        && values.path().contains("values")
        && Unread.canBeApplication(values.path());
  }

  /** Whether values can be passed to a chart. Helm reads the chart's own defaults by itself. */
  boolean areFor(SourceFile values, SourceFile chart) {
    boolean areShared = values.path().matches(".*\\b(common|base|global|shared)\\b[^/]*");
    return ownerOf(values).orElse(chart) == chart && (namesEnvironment(values) || areShared);
  }

  /**
   * The innermost chart that holds the values, or else the one in their path; empty for all charts.
   */
  private Optional<SourceFile> ownerOf(SourceFile values) {
    Optional<SourceFile> holder =
        all.stream()
            .filter(chart -> values.name().startsWith(chart.directory()))
            .max(Comparator.comparing(chart -> chart.name().length()));
    if (holder.isPresent()) {
      return holder;
    }
    return all.stream()
        .filter(chart -> values.path().contains(nameOf(chart)))
        .max(Comparator.comparing(chart -> nameOf(chart).length()));
  }

  /** Whether the name of an unrendered chart, or that of a template, suggests an application. */
  boolean seemsToDeploy(SourceFile chart, String application) {
    return application.startsWith(nameOf(chart) + "-")
        || Stream.of(".yaml", "-deployment.yaml", "/deployment.yaml")
            .anyMatch(end -> chart.sibling("templates/" + application + end).isPresent());
  }

  private Stream<SourceFile> dependenciesOf(SourceFile chart) {
    return documents.dependencies(chart).stream()
        .flatMap(each -> Stream.ofNullable(byName.get(each.textAt("name"))))
        .filter(each -> each != chart);
  }

  private boolean namesEnvironment(SourceFile file) {
    return !environments.of(file.path()).equals(Environments.DEFAULT);
  }

  private boolean isBesideChart(SourceFile file) {
    return all.stream().anyMatch(chart -> chart.directory().equals(file.directory()));
  }

  private static String searchedDirectory(SourceFile file) {
    return file.name().substring(0, Math.max(0, file.name().length() - file.path().length()));
  }
}
