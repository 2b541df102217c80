package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Repository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics that a team defines outside its source code, for an exporter to serve. */
final class CustomMetrics {
  private final Wiring wiring;
  private final Scrapes scrapes;

  // None of the maps is iterated.
  private final Map<String, Boolean> mentioned = new HashMap<>();
  private final Map<String, List<Definition>> definitions = new HashMap<>();

  /** Null until it is needed. */
  private @Nullable List<YamlText> yamlTexts;

  private record YamlText(String name, String text) {}

  /**
   * A metric in the settings of an exporter.
   *
   * @param isOfJmx whether it is a rule of the JMX exporter, which can run inside an application
   */
  private record Definition(String file, boolean isOfJmx) {}

  CustomMetrics(Wiring wiring, Scrapes scrapes) {
    this.wiring = wiring;
    this.scrapes = scrapes;
  }

  /** A script writes the whole name; the name of a query and of a column add up to it. */
  boolean isInScriptOrQuery(String metric) {
    if (mentions("(HELP|TYPE|echo|printf?)\\W+(-\\w\\W+)?" + metric + "\\b")) {
      return true;
    }
    for (int cut = metric.lastIndexOf('_'); cut > 0; cut = metric.lastIndexOf('_', cut - 1)) {
      if (mentions("^\\s*\"?" + metric.substring(0, cut) + "\"?:")
          && mentions("- *" + metric.substring(cut + 1) + "\"?:")) {
        return true;
      }
    }
    return false;
  }

  private boolean mentions(String pattern) {
    return mentioned.computeIfAbsent(
        pattern, key -> wiring.repository().mentions(Pattern.compile(key)));
  }

  /**
   * The exporters for JSON, SQL, JMX and StatsD take the names of metrics from their settings. A
   * file counts only if one of the selected targets may load it.
   *
   * @param runsOwnCode whether a target is the team's application
   */
  boolean isInSettings(String metric, SeriesRequest request, Predicate<Scrape> runsOwnCode) {
    return definitions.computeIfAbsent(metric, this::definitionsOf).stream()
        .anyMatch(
            definition ->
                scrapes.select(request.matchers(), /* isOfScrape= */ false).stream()
                    .filter(scrape -> definition.isOfJmx || !runsOwnCode.test(scrape))
                    .anyMatch(scrape -> mayLoad(scrape, definition.file)));
  }

  private List<Definition> definitionsOf(String metric) {
    return yamlTexts().stream()
        .filter(file -> file.text.contains(metric))
        .flatMap(file -> wiring.repository().documentsOf(file.name).stream())
        .flatMap(ConfigFile::descendants)
        .filter(section -> defines(section, metric))
        .map(section -> new Definition(section.id(), section.has("pattern")))
        .toList();
  }

  private List<YamlText> yamlTexts() {
    if (yamlTexts == null) {
      Repository repository = wiring.repository();
      yamlTexts =
          repository.files().keySet().stream()
              .filter(name -> name.matches(".*\\.ya?ml"))
              .map(name -> new YamlText(name, String.join("\n", repository.linesOf(name))))
              .toList();
    }
    return yamlTexts;
  }

  /** A rule group or an autoscaler can have the name too, but does not say where its value is. */
  private static boolean defines(ConfigFile section, String metric) {
    return section.text("metric_name").equals(metric)
        || (section.text("name").equals(metric)
            && Stream.of("path", "pattern", "match").anyMatch(key -> section.has(key)));
  }

  /** The files do not show what a program outside their containers loads. */
  private boolean mayLoad(Scrape scrape, String file) {
    List<Container> containers = wiring.hosts().of(scrape.target());
    return containers.isEmpty()
        ? scrape.program().exporter().isEmpty()
        : containers.stream().anyMatch(each -> mayHave(each, file));
  }

  private static boolean mayHave(Container container, String file) {
    return container.hasOtherFiles()
        || !container.pathsOf(file).isEmpty()
        || container.mounts().stream()
            .filter(mount -> mount.source().isEmpty())
            .anyMatch(mount -> FileNames.last(mount.target()).equals(FileNames.last(file)));
  }
}
