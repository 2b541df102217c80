package dev.skew.monitoring.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.monitoring.template.TemplateRules;
import dev.skew.observe.alert.RuleFile;
import dev.skew.runs.input.FileParser;
import dev.skew.runs.input.InputFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What the values of a Helm chart determine of the rules in its templates.
 *
 * @param files the files that the templates and notes account for
 */
record NamedChart(List<ChartTemplate> templates, List<String> notes, Set<Path> files) {
  private static final Pattern TEMPLATE = Pattern.compile("(?i)\\.(ya?ml|tpl)$");

  /** Has nothing unless the directory is a chart. */
  static NamedChart in(Path root, RuleFile.Dialect dialect) {
    Path description = root.resolve("Chart.yaml");
    Path valuesFile = root.resolve("values.yaml");
    Path directory = root.resolve("templates");
    NamedChart chart = new NamedChart(new ArrayList<>(), new ArrayList<>(), new HashSet<>());
    if (!Files.exists(description) || !Files.exists(valuesFile) || !Files.isDirectory(directory)) {
      return chart;
    }
    Map<Path, String> texts = new TreeMap<>();
    for (RepositoryFile file : RepositoryFile.below(directory, TEMPLATE)) {
      file.text().ifPresent(text -> texts.put(directory.resolve(file.path()), text));
    }
    List<Path> withRules =
        texts.entrySet().stream().filter(NamedChart::hasRules).map(Map.Entry::getKey).toList();
    if (!withRules.isEmpty()) {
      ChartValues values = valuesIn(valuesFile);
      withRules.forEach(path -> chart.add(path, texts, values, dialect));
    }
    if (!chart.templates.isEmpty()) {
      chart.notes.add(
          "%s: read with the values of %s; for those of a release, %s"
              .formatted(directory, valuesFile, TemplateRules.REMEDY));
    }
    return chart;
  }

  /** Helm renders no file whose name starts with an underscore. */
  private static boolean hasRules(Map.Entry<Path, String> template) {
    return !String.valueOf(template.getKey().getFileName()).startsWith("_")
        && template.getValue().contains("{{")
        && template.getValue().contains("groups:")
        && TemplateRules.RULE_START.matcher(template.getValue()).find();
  }

  private static ChartValues valuesIn(Path file) {
    return FileParser.parseInput(() -> ChartValues.read(file, InputFiles.ruleText(file)));
  }

  private void add(
      Path path, Map<Path, String> texts, ChartValues values, RuleFile.Dialect dialect) {
    files.add(path);
    try {
      ChartTemplate template = new ChartTemplate(path, texts, values, dialect);
      RuleFile read = template.entry().rules();
      if (read.groups().stream().anyMatch(group -> !group.rules().isEmpty())
          || !read.skipped().isEmpty()) {
        templates.add(template);
      } else {
        notes.add("%s: has no rules with the values of %s".formatted(path, values.name()));
      }
    } catch (BadFileException e) {
      notes.add(
          "%s:%d: rules not read, because the values alone do not make the template valid; %s"
              .formatted(path, e.problems().get(0).line(), TemplateRules.REMEDY));
    }
  }
}
