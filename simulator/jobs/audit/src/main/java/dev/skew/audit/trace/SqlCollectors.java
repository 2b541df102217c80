package dev.skew.audit.trace;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.scrape.CollectorChoice;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.DefinedMetric.Exporter;
import dev.skew.monitoring.scrape.ExporterSettings;
import java.util.List;
import java.util.Optional;

/**
 * Tells whether an SQL exporter may run the collector of a metric. If its main settings are not in
 * the repository, it may run any collector.
 */
record SqlCollectors(ExporterSettings settings) {
  private static final String DEFAULT_FILE = "sql_exporter.yml";
  private static final String PATH_VARIABLE = "SQLEXPORTER_CONFIG";

  /** For an exporter that the repository does not start. */
  boolean mayRunElsewhere(DefinedMetric definition) {
    return mayRun(definition, settings.collectorChoices(), List.of());
  }

  boolean mayRunIn(ExporterFiles files, DefinedMetric definition) {
    List<String> paths = files.pathsOf(definition.file());
    List<CollectorChoice> mounted = files.mountedChoices();
    if (!mounted.isEmpty()) {
      return mayRun(definition, mounted, paths);
    }
    List<CollectorChoice> unseen =
        settings.collectorChoices().stream()
            .filter(each -> files.mayHaveUnseen(each.file(), Exporter.SQL))
            .toList();
    return !hasUnusableSettings(files) && mayRun(definition, unseen, paths);
  }

  /** Whether the exporter starts with a file of the repository that is empty or invalid. */
  private boolean hasUnusableSettings(ExporterFiles files) {
    Container container = files.container();
    return files.showsAllFiles(Exporter.SQL)
        && files.statedPath(Exporter.SQL).or(() -> defaultPath(container)).stream()
            .flatMap(
                path -> container.mountsAt(path).stream().flatMap(each -> each.idAt(path).stream()))
            .anyMatch(settings::isUnusableChoice);
  }

  /** The stock image starts the exporter in the root directory. */
  private static Optional<String> defaultPath(Container container) {
    if (container.option("--config.file").isPresent()
        || container.definitions().stream().anyMatch(SqlCollectors::setsPath)) {
      return Optional.empty();
    }
    String directory = container.statedWorkingDirectory().orElse("");
    return Optional.of(FileNames.resolve(directory + "/", DEFAULT_FILE));
  }

  private static boolean setsPath(ConfigFile container) {
    return container.has("environment", PATH_VARIABLE) || container.mentions(PATH_VARIABLE);
  }

  /**
   * Whether some main settings select and load the collector.
   *
   * @param paths the paths of the collector's file in the exporter's container
   */
  private static boolean mayRun(
      DefinedMetric definition, List<CollectorChoice> choices, List<String> paths) {
    if (definition.group().isEmpty() || choices.isEmpty()) {
      return true;
    }
    return choices.stream()
        .filter(choice -> choice.maySelect(definition.group().get()))
        .anyMatch(
            choice ->
                paths.isEmpty()
                    || choice.file().id().equals(definition.file().id())
                    || choice.mayLoad(paths));
  }
}
