package dev.skew.monitoring.release;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.repository.RepositoryPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Resolves the charts of the repository itself to their default values and their dependencies. */
final class LocalCharts {
  private static final String CHART_FILE = "Chart.yaml";

  private final Repository repository;
  private final Set<String> installed = new TreeSet<>();

  LocalCharts(Repository repository) {
    this.repository = repository;
  }

  /** Takes a release whose chart is still written as a path, an address or a name in a registry. */
  List<Release> resolve(Release release) {
    Optional<String> chart =
        Optional.of(release.chart())
            .filter(path -> path.contains("/") || path.equals("."))
            .flatMap(
                path ->
                    new RepositoryPaths(repository)
                        .fromScript(release.origin().source(), path + "/" + CHART_FILE));
    chart.ifPresent(installed::add);
    return chart
        .map(file -> withDependencies(release, file))
        .orElseGet(() -> List.of(release.ofChart(FileNames.last(release.chart()))));
  }

  /**
   * One release for each {@code values-ENV.yaml} of the charts that no resolved release installs.
   */
  List<Release> remaining() {
    List<Release> releases = new ArrayList<>();
    for (RepositoryFile file : repository.files().values()) {
      String name = file.name();
      if (FileNames.last(name).equals(CHART_FILE)
          && !file.isAuxiliary()
          && !installed.contains(name)
          && !repository.files().containsKey(FileNames.resolve(name, "../../" + CHART_FILE))) {
        String prefix = FileNames.directory(name) + "values";
        List<String> environments =
            repository.files().tailMap(prefix).keySet().stream()
                .takeWhile(each -> each.startsWith(prefix))
                .filter(
                    each ->
                        each.substring(prefix.length()).matches("[-._/][\\w-]+\\.ya?ml")
                            && !Objects.requireNonNull(repository.files().get(each)).isAuxiliary())
                .toList();
        for (String environment : environments) {
          Origin place = Origin.stated(environment, 1);
          releases.addAll(
              withDependencies(
                  new Layers(repository)
                      .addFile(ValuesFiles.undeclared("", place), Optional.of(environment), place),
                  name));
        }
        if (environments.isEmpty()) {
          releases.addAll(
              withDependencies(ValuesFiles.undeclared("", Origin.stated(name, 1)), name));
        }
      }
    }
    return releases;
  }

  private List<Release> withDependencies(Release release, String chartFile) {
    List<Release> releases = new ArrayList<>();
    List<ConfigFile> defaults = repository.documentsOf(FileNames.resolve(chartFile, "values.yaml"));
    for (ConfigFile chart : repository.parse(chartFile)) {
      Release whole = release.with(defaults, release.provenance()).plus(release.layers());
      // A team's own chart can have the name of a public one. A copy of that has its keys too.
      boolean isCopy =
          defaults.stream()
              .anyMatch(each -> ValuesFiles.chartOf(each).equals(Optional.of(chart.text("name"))));
      releases.add(whole.ofChart(isCopy ? chart.text("name") : chartFile));
      for (ConfigFile dependency : isCopy ? List.<ConfigFile>of() : chart.items("dependencies")) {
        String[] condition = dependency.text("condition").split(",", 2)[0].split("\\.", -1);
        if (whole.stated(condition).filter(ConfigFile::isFalse).isEmpty()) {
          releases.add(ofDependency(whole, dependency));
        }
      }
    }
    return releases;
  }

  /** An alias also replaces the name of the chart in the names of its objects. */
  private static Release ofDependency(Release parent, ConfigFile dependency) {
    String alias = dependency.text("alias");
    Release release =
        parent.dependency(
            dependency.text("name"),
            dependency.text("version"),
            alias.isEmpty() ? dependency.text("name") : alias);
    return alias.isEmpty() || release.stated("nameOverride").isPresent()
        ? release
        : Layers.set(release, "nameOverride", alias, dependency.origin());
  }
}
