package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.scrape.CollectorChoice;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.DefinedMetric.Exporter;
import dev.skew.monitoring.scrape.SettingsFile;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which settings the exporter in a container can read. */
record ExporterFiles(Container container, Wiring wiring) {

  private static final String MAPPING_FLAG = "--statsd.mapping-config";
  private static final Pattern PUBLISHER =
      Pattern.compile(
          "(^|/)(prom|prometheus|prometheuscommunity|burningalchemist|githubfree|bitnami\\w*)/");
  private static final Pattern JMX_AGENT =
      Pattern.compile("javaagent:\\S*jar=\\S*?([^:\\s]+\\.ya?ml)");

  /** Whether the image is named after an exporter, or an option starts the agent of JMX. */
  boolean showsExporter(Exporter exporter) {
    return exporter.isNamedBy(container.program())
        || (exporter == Exporter.JMX && statedPath(exporter).isPresent());
  }

  /** Whether the exporter reads the file of a definition, or can do so unseen. */
  boolean mayLoad(DefinedMetric definition) {
    return !lacksSettings(definition.exporter())
        && (isMounted(definition) || mayHaveUnseen(definition.file(), definition.exporter()));
  }

  /** The image of an application has many files that it does not read, so only mounts count. */
  boolean mount(DefinedMetric definition) {
    return container.buildContext().isEmpty() && isMounted(definition);
  }

  List<String> pathsOf(SettingsFile file) {
    return file.id().map(container::pathsOf).orElse(List.of());
  }

  /** The main settings of an SQL exporter that are mounted where it reads them. */
  List<CollectorChoice> mountedChoices() {
    return wiring.exporterSettings().collectorChoices().stream()
        .filter(each -> isMounted(each.file(), Exporter.SQL))
        .toList();
  }

  /** The main settings of an SQL exporter can name a file of collectors at any path. */
  private boolean isMounted(DefinedMetric definition) {
    return definition.exporter() == Exporter.SQL
        ? !pathsOf(definition.file()).isEmpty()
        : isMounted(definition.file(), definition.exporter());
  }

  /** Whether a file is mounted, and at the path of the settings if the container states that. */
  private boolean isMounted(SettingsFile file, Exporter exporter) {
    Optional<String> stated = statedPath(exporter);
    return pathsOf(file).stream().anyMatch(path -> stated.map(path::equals).orElse(true));
  }

  /** The absolute path with which the container starts the exporter. */
  Optional<String> statedPath(Exporter exporter) {
    Optional<String> path =
        switch (exporter) {
          case JSON, SQL -> container.option("--config.file");
          case STATSD -> container.option(MAPPING_FLAG);
          case JMX ->
              argumentsAndVariables()
                  .flatMap(text -> JMX_AGENT.matcher(text).results())
                  .map(match -> match.group(1))
                  .findFirst();
        };
    return path.filter(each -> each.startsWith("/") && !Placeholders.areIn(each))
        .filter(any -> !container.runsScript());
  }

  /** Whether an exporter is started without its settings. */
  private boolean lacksSettings(Exporter exporter) {
    if (!showsAllFiles(exporter)) {
      // Arguments replace the command of a private image, in which a flag could be built in.
      return hasNoMappingFlag(exporter) && !container.arguments().isEmpty();
    }
    return hasNoMappingFlag(exporter)
        || statedPath(exporter).filter(path -> container.mountsAt(path).isEmpty()).isPresent();
  }

  /** The StatsD exporter reads no mapping unless a flag names one. */
  boolean hasNoMappingFlag(Exporter exporter) {
    return exporter == Exporter.STATSD
        && exporter.isNamedBy(container.program())
        && !container.hasOtherFiles()
        && container.option(MAPPING_FLAG).isEmpty();
  }

  /** Whether the exporter has no files except those of its mounts. */
  boolean showsAllFiles(Exporter exporter) {
    return !container.hasOtherFiles() && hasStockImage(exporter);
  }

  /** A private image of the same name can have settings built in. */
  private boolean hasStockImage(Exporter exporter) {
    return PUBLISHER.matcher(container.image()).find() && exporter.isNamedBy(container.program());
  }

  /** Whether a build, a script or a volume can bring a file into the container. */
  boolean mayHaveUnseen(SettingsFile file, Exporter exporter) {
    Optional<String> id = file.id();
    // The manifest of a workload does not show what was built into its image.
    boolean mayBeBuiltIn =
        container.workload().isPresent()
            && !hasStockImage(exporter)
            && id.filter(each -> !Mount.isEmbedded(each)).isPresent();
    return mayBeBuiltIn
        || (container.hasOtherFiles()
            && container.buildContext().map(file.content().id()::startsWith).orElse(true))
        || container.mounts().stream()
            .filter(
                mount ->
                    mount
                        .source()
                        .map(source -> id.isEmpty() && Mount.isEmbedded(source))
                        .orElse(true))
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
    return Stream.concat(
        mountedChoices().stream()
            .flatMap(each -> each.file().content().texts("collector_files").stream()),
        argumentsAndVariables().filter(text -> isYaml(text) || Placeholders.areIn(text)));
  }

  private Stream<String> argumentsAndVariables() {
    Stream<String> variables =
        container.definitions().stream()
            .flatMap(
                each -> Stream.concat(each.part("environment").stream(), each.part("env").stream()))
            .flatMap(ConfigFile::descendants)
            .map(ConfigFile::text);
    return Stream.concat(container.arguments().stream(), variables);
  }

  private static boolean isYaml(String text) {
    return text.contains(".yml") || text.contains(".yaml");
  }
}
