package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.scrape.DefinedMetric.Exporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the metrics that the settings of the exporters for JSON, SQL, StatsD and JMX define. */
public final class ExporterSettings {

  /** Only a text with one of these keys is parsed. */
  private static final Pattern KEY =
      Pattern.compile(
          "\\b(metric_name|collectors|data_source_name|mappings|pattern|modules)\"?:|\\bpath\"?: *[\"']?[{$]");

  private final Repository repository;

  /** Null until it is needed. */
  private @Nullable Content content;

  /**
   * What all settings of the repository state.
   *
   * @param mappedNames the patterns of the names that a mapping of StatsD renames or drops
   */
  private record Content(
      List<DefinedMetric> metrics, List<CollectorChoice> choices, List<String> mappedNames) {}

  /**
   * A part of a file, or of a text inside a file.
   *
   * @param id as in {@link SettingsFile}
   */
  private record Section(ConfigFile content, boolean isDocument, Optional<String> id) {

    SettingsFile asFile() {
      return new SettingsFile(content, id);
    }

    DefinedMetric define(Exporter exporter, String name, ConfigFile entry) {
      return new DefinedMetric(exporter, name, entry, Optional.empty(), asFile());
    }
  }

  public ExporterSettings(Repository repository) {
    this.repository = repository;
  }

  /** The definitions that can produce a metric, whether or not an exporter loads them. */
  public List<DefinedMetric> definitionsOf(String metric) {
    return content().metrics.stream().filter(each -> each.mayProduce(metric)).toList();
  }

  public List<CollectorChoice> collectorChoices() {
    return content().choices;
  }

  /**
   * Whether the repository has a file or an entry of a ConfigMap with this ID, but an SQL exporter
   * finds no main settings in it.
   */
  public boolean isUnusableChoice(String id) {
    List<List<ConfigFile>> versions = versionsOf(id);
    return !versions.isEmpty()
        && versions.stream().flatMap(List::stream).noneMatch(CollectorChoice::mayBeIn);
  }

  /** The documents of a file. Several ConfigMaps can have the same name. */
  private List<List<ConfigFile>> versionsOf(String id) {
    if (repository.files().containsKey(id)) {
      return List.of(repository.parse(id));
    }
    return repository.ofKind("ConfigMap").stream()
        .flatMap(
            map ->
                map.file().entries("data").entrySet().stream()
                    .filter(entry -> Repository.entryId(map.name(), entry.getKey()).equals(id)))
        .map(entry -> Repository.parse(entry.getValue(), entry.getValue().text()))
        .toList();
  }

  /** Whether some mapping of StatsD has this value of {@code match}. */
  public boolean hasMapping(String match) {
    return content().mappedNames.contains(match);
  }

  private Content content() {
    if (content == null) {
      content = read(sections());
    }
    return content;
  }

  private List<Section> sections() {
    return repository.files().keySet().stream()
        .filter(name -> name.matches(".*\\.ya?ml"))
        .filter(name -> repository.linesOf(name).stream().anyMatch(KEY.asPredicate()))
        .flatMap(name -> repository.documentsOf(name).stream())
        .flatMap(
            document ->
                Stream.concat(
                    sectionsOf(document, Optional.of(document.id())), embeddedIn(document)))
        .toList();
  }

  private static Stream<Section> embeddedIn(ConfigFile document) {
    if (!document.text("kind").equals("ConfigMap")) {
      return document.descendants().flatMap(value -> sectionsOfText(value, Optional.empty()));
    }
    String name = document.text("metadata", "name");
    return document.entries("data").entrySet().stream()
        .flatMap(
            each ->
                sectionsOfText(
                    each.getValue(), Optional.of(Repository.entryId(name, each.getKey()))));
  }

  private static Stream<Section> sectionsOfText(ConfigFile value, Optional<String> id) {
    String text = value.text();
    return text.contains("\n") && KEY.matcher(text).find()
        ? Repository.parse(value, text).stream().flatMap(document -> sectionsOf(document, id))
        : Stream.empty();
  }

  /** The first of the descendants is the document itself. */
  private static Stream<Section> sectionsOf(ConfigFile document, Optional<String> id) {
    return Stream.concat(
        Stream.of(new Section(document, /* isDocument= */ true, id)),
        document.descendants().skip(1).map(part -> new Section(part, /* isDocument= */ false, id)));
  }

  private static Content read(List<Section> sections) {
    return new Content(
        sections.stream().flatMap(ExporterSettings::metricsOf).toList(),
        sections.stream()
            .filter(section -> CollectorChoice.isIn(section.content))
            .map(section -> new CollectorChoice(section.asFile()))
            .toList(),
        sections.stream()
            .flatMap(section -> section.content.items("mappings").stream())
            .map(entry -> entry.text("match"))
            .toList());
  }

  private static Stream<DefinedMetric> metricsOf(Section section) {
    return Stream.of(ofJson(section), ofSql(section), ofStatsd(section), ofJmx(section))
        .flatMap(each -> each);
  }

  /** Releases before 0.5 have no modules. */
  private static Stream<DefinedMetric> ofJson(Section section) {
    ConfigFile content = section.content;
    Stream<DefinedMetric> ofModules =
        content.entries("modules").entrySet().stream()
            .flatMap(each -> ofModule(each.getValue(), Optional.of(each.getKey()), section));
    return section.isDocument
        ? Stream.concat(ofModules, ofModule(content, Optional.empty(), section))
        : ofModules;
  }

  /** An entry of the type {@code object} has a metric for each of its values. */
  private static Stream<DefinedMetric> ofModule(
      ConfigFile module, Optional<String> name, Section section) {
    List<DefinedMetric> metrics = new ArrayList<>();
    for (ConfigFile entry : module.items("metrics")) {
      if (entry.has("name") && entry.has("path")) {
        List<String> suffixes =
            entry.text("type").equals("object")
                ? entry.entries("values").keySet().stream().map(key -> "_" + key).toList()
                : List.of("");
        suffixes.forEach(
            suffix ->
                metrics.add(
                    new DefinedMetric(
                        Exporter.JSON,
                        entry.text("name") + suffix,
                        entry,
                        name,
                        section.asFile())));
      }
    }
    return metrics.stream();
  }

  private static Stream<DefinedMetric> ofSql(Section section) {
    Optional<String> collector = section.content.part("collector_name").map(ConfigFile::text);
    return section.content.items("metrics").stream()
        .filter(entry -> entry.has("metric_name"))
        .map(
            entry ->
                new DefinedMetric(
                    Exporter.SQL, entry.text("metric_name"), entry, collector, section.asFile()));
  }

  private static Stream<DefinedMetric> ofStatsd(Section section) {
    return section.content.items("mappings").stream()
        .filter(
            entry ->
                entry.has("match") && entry.has("name") && !entry.text("action").equals("drop"))
        .map(entry -> section.define(Exporter.STATSD, entry.text("name"), entry));
  }

  /** A rule without a name keeps the names of the beans, which the files do not show. */
  private static Stream<DefinedMetric> ofJmx(Section section) {
    boolean isLowercase = section.content.isTrue("lowercaseOutputName");
    return section.content.items("rules").stream()
        .filter(entry -> entry.has("pattern"))
        .map(
            entry -> {
              String name = entry.textOr("name", "$0");
              return section.define(
                  Exporter.JMX, isLowercase ? name.toLowerCase(Locale.ROOT) : name, entry);
            });
  }
}
