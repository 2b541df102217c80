package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.scrape.CollectorChoice;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.DefinedMetric.Exporter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells which settings the exporter in a container can read.
 *
 * @param allChoices the main settings of all SQL exporters in the repository
 */
record ExporterFiles(Container container, List<CollectorChoice> allChoices) {

  /** Whether the file of a definition is in the container, or can be there unseen. */
  boolean mayLoad(DefinedMetric definition) {
    return !lacksMapping(definition) && mayHave(definition.entry().id(), definition.isEmbedded());
  }

  /** The image of an application has many files that it does not read, so only mounts count. */
  boolean mount(DefinedMetric definition) {
    return container.buildContext().isEmpty() && !pathsOf(definition).isEmpty();
  }

  List<String> pathsOf(DefinedMetric definition) {
    return container.pathsOf(definition.entry().id());
  }

  /** The main settings that an SQL exporter in the container may read. */
  List<CollectorChoice> choices() {
    List<CollectorChoice> mounted = mountedChoices();
    return mounted.isEmpty()
        ? allChoices.stream()
            .filter(choice -> mayHave(choice.settings().id(), choice.isEmbedded()))
            .toList()
        : mounted;
  }

  private List<CollectorChoice> mountedChoices() {
    return allChoices.stream()
        .filter(choice -> !container.pathsOf(choice.settings().id()).isEmpty())
        .toList();
  }

  /** The StatsD exporter reads no mapping unless a flag names one. */
  private boolean lacksMapping(DefinedMetric definition) {
    return definition.exporter() == Exporter.STATSD
        && container.program().equals("statsd-exporter")
        && !container.hasOtherFiles()
        && container.option("--statsd.mapping-config").isEmpty();
  }

  private boolean mayHave(String file, boolean isEmbedded) {
    return !container.pathsOf(file).isEmpty()
        || (container.hasOtherFiles()
            && container.buildContext().map(file::startsWith).orElse(true))
        || container.mounts().stream()
            .filter(
                mount -> mount.source().map(id -> isEmbedded && Mount.isEmbedded(id)).orElse(true))
            .anyMatch(this::mayHoldSettings);
  }

  /** A volume for data or certificates does not, because nothing names a YAML file in it. */
  private boolean mayHoldSettings(Mount mount) {
    String target = mount.target();
    String directory = FileNames.last(target) + "/";
    return isYaml(target)
        || Placeholders.areIn(target)
        || target.equals(container.workingDirectory())
        || namedFiles().anyMatch(text -> text.contains(directory));
  }

  /** The arguments, variables and settings of the exporter that can name a file of settings. */
  private Stream<String> namedFiles() {
    Stream<ConfigFile> variables =
        container.definitions().stream()
            .flatMap(
                each -> Stream.concat(each.part("environment").stream(), each.part("env").stream()))
            .flatMap(ConfigFile::descendants);
    Stream<String> collectorFiles =
        mountedChoices().stream()
            .flatMap(each -> each.settings().texts("collector_files").stream());
    return Stream.concat(
        collectorFiles,
        Stream.concat(container.arguments().stream(), variables.map(ConfigFile::text))
            .filter(text -> isYaml(text) || Placeholders.areIn(text)));
  }

  private static boolean isYaml(String text) {
    return text.contains(".yml") || text.contains(".yaml");
  }
}
