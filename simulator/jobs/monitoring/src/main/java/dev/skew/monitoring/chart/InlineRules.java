package dev.skew.monitoring.chart;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.monitoring.template.TemplateRules;
import dev.skew.monitoring.template.ValuesTemplate;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.RuleFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/**
 * The PrometheusRules of a template in a team's own chart, with the rules that the template spells
 * out and that the values of a release alone determine.
 */
record InlineRules(Rendering out, List<String> lines, Origin origin) {

  private static final String KIND = "PrometheusRule";

  /** Adds nothing unless the template is switched on, and its rules are valid once filled in. */
  void add() {
    String source = String.join("\n", lines);
    List<String> head = lines.subList(0, lines.lastIndexOf("kind: " + KIND));
    if (!TemplateRules.RULE_START.matcher(source).find()
        || !RuleTemplate.conditionsHold(head, out.release().values())) {
      return;
    }
    try {
      String text = TemplateRules.of(origin.source(), filled(source)).text();
      RuleFile.read(origin.source(), text, RuleFile.Dialect.DEFAULT);
      documentsIn(text).stream()
          .filter(each -> each.text("kind").equals(KIND) && hasRules(each))
          .forEach(this::addResource);
    } catch (BadFileException e) {
      // The template stays among the unread files, which the audit reports.
    }
  }

  private ValuesTemplate filled(String source) {
    Release release = out.release();
    ChartValues values =
        new ChartValues(Path.of("values.yaml"), "", Optional.of(release.values().root()));
    String named = withBuiltIn(source, "Name", release.name());
    return ValuesTemplate.of(
        withBuiltIn(named, "Namespace", release.namespace()), values, Map.of());
  }

  private static String withBuiltIn(String source, String field, Optional<String> value) {
    String action = "\\{\\{ *+\\$?\\.Release\\." + field + " *+}}";
    return value
        .map(text -> source.replaceAll(action, Matcher.quoteReplacement(text)))
        .orElse(source);
  }

  private List<ConfigFile> documentsIn(String text) {
    String name = origin.source();
    Problems problems = new Problems(name);
    return YamlValue.readAll(text, RuleDocument.FILE, problems).stream()
        .map(
            root ->
                new ConfigFile(
                    name,
                    root,
                    problems,
                    line -> Origin.stated(name, line),
                    Set.of(Subject.RULES),
                    /* isTemplate= */ true))
        .toList();
  }

  private static boolean hasRules(ConfigFile resource) {
    return resource.items("spec", "groups").stream().anyMatch(group -> group.has("rules"));
  }

  private void addResource(ConfigFile resource) {
    out.addStated(
        out.object(KIND, out.releaseName(), out.release().namespace(), out.map())
            .mergedWith(ConfigTree.mapOf(resource)),
        resource,
        Provenance.STATED
            .doubting(origin.says("is a template, which may add labels"))
            .assuming("a chart of your own is deployed with the values in these files"));
  }
}
