package dev.skew.setup.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules and the routing among the inputs of a draft. */
public final class AlertingInputs {

  private final Documents documents;
  private final Notes notes;
  private final NamespaceVariables variables;
  private final List<RuleGroup> groups = new ArrayList<>();
  private final List<SourceFile> routingFiles = new ArrayList<>();
  private final Map<String, List<RuleDocument>> ruleDocuments = new TreeMap<>();
  private final List<SourceFile> awaitingNamespace = new ArrayList<>();

  AlertingInputs(Documents documents, NamespaceVariables variables, Notes notes) {
    this.variables = variables;
    this.documents = documents;
    this.notes = notes;
  }

  /**
   * Rules with a variable for the namespace are only validated, and wait for {@link
   * #fillNamespaces}.
   */
  void addRuleFile(SourceFile file) throws BadFileException {
    if (variables.areIn(file)) {
      RuleFile.read(file.name(), Documents.yaml(file), MonitoringProfile.DEFAULT.dialect());
      awaitingNamespace.add(file);
    } else {
      addRules(file);
    }
  }

  void fillNamespaces() throws BadFileException {
    for (SourceFile file : awaitingNamespace) {
      addRules(variables.fill(file));
    }
    awaitingNamespace.clear();
  }

  /** Returns whether the file has a valid routing. */
  boolean addRouting(SourceFile file) {
    return hasValidRouting(file) && routingFiles.add(file);
  }

  /**
   * Puts the routing in use first. One part of a tree is of no use, because it lacks the receivers
   * of the others.
   */
  void settleRouting(MonitoringInputs monitoring) {
    if (routingFiles.stream().anyMatch(monitoring::isPartOfRouting)) {
      routingFiles.forEach(
          each ->
              notes.ask(
                  Weights.SKIPPED_ALERTING,
                  "The routing is spread over several files, so runs route by severity",
                  "pass the Secret that the operator generates to --routing",
                  each.name()));
      routingFiles.clear();
    }
    routingFiles.sort(monitoring.routingOrder());
  }

  List<RuleGroup> groups() {
    return List.copyOf(groups);
  }

  private void addRules(SourceFile file) throws BadFileException {
    RuleFile read =
        RuleFile.read(file.name(), Documents.yaml(file), MonitoringProfile.DEFAULT.dialect());
    groups.addAll(read.groups());
    read.skipped()
        .forEach(
            each ->
                notes.ask(
                    Weights.SKIPPED_ALERTING,
                    "Rules that cannot be evaluated",
                    "skew check lists them all",
                    each.name() + " (" + each.reason() + ")"));
    ruleDocuments.put(
        file.name(),
        documents.of(file).stream().flatMap(each -> RuleDocument.in(each).stream()).toList());
  }

  /** Only the rules, since the rest of an object can hold secrets. */
  private static String text(RuleDocument rules) {
    YamlValue object = rules.body().parent();
    Map<String, Object> copy = new LinkedHashMap<>();
    Stream.of("apiVersion", "kind").forEach(key -> copy.put(key, object.textAt(key)));
    copy.put("metadata", Map.of("name", object.textAt("metadata", "name")));
    copy.put("spec", YamlData.of(rules.body()));
    return YamlText.block(rules.kind().isEmpty() ? YamlData.of(rules.body()) : copy);
  }

  private boolean hasValidRouting(SourceFile file) {
    if (!Routing.isConfiguration(file.text())) {
      return false;
    }
    try {
      Routing.read(file.name(), file.text());
      return true;
    } catch (BadFileException e) {
      // The OpenTelemetry Collector has receivers too, but no route.
      if (file.text().contains("route:")) {
        notes.ask(
            Weights.SKIPPED_ALERTING,
            "Invalid Alertmanager configurations were skipped",
            "skew check " + file.name() + " shows why",
            file.name());
      }
      return false;
    }
  }

  /** The files that have a valid Alertmanager configuration. */
  public List<SourceFile> routingFiles() {
    return List.copyOf(routingFiles);
  }

  /** The rules in one of the {@link #ruleFiles}, as a file without its other objects. */
  public String ruleText(String file) {
    return ruleDocuments.getOrDefault(file, List.of()).stream()
        .map(each -> "---\n" + text(each))
        .collect(Collectors.joining());
  }

  /** The names of the files that have rules. */
  public List<String> ruleFiles() {
    return groups.stream().map(RuleGroup::file).distinct().toList();
  }
}
