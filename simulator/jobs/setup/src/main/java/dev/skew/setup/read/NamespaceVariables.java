package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.rehearse.init.Notes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives each variable that stands for a namespace one value in all inputs. One that places a part
 * of the deployment stands for {@code default}, and any other for the namespace that the
 * applications share.
 */
final class NamespaceVariables {
  private static final String DEFAULT = "default";
  private static final String VARIABLE = "(\\$\\{\\w+}|\\$[A-Z_]+)";
  private static final Pattern IN_FIELD = Pattern.compile("(\\bnamespace: +[\"']?)" + VARIABLE);
  private static final Pattern IN_SELECTOR =
      Pattern.compile("(namespace *=~? *\\\\?[\"'])" + VARIABLE + "(?=\\\\?[\"'])");

  /** A draft does not depend on the namespace in which these are parsed. */
  private static final Set<String> MONITORING_KINDS =
      Set.of("PrometheusRule", "ServiceMonitor", "PodMonitor", "Probe", "AlertmanagerConfig");

  private final Notes notes;
  private final Set<String> ofDeployment = new TreeSet<>();

  /** The variables in fields other than the namespace of an object, such as the labels of rules. */
  private final Set<String> ofOtherFields = new TreeSet<>();

  private final Set<String> filesToFill = new TreeSet<>();
  private final Set<String> applicationNamespaces = new TreeSet<>();

  NamespaceVariables(Notes notes) {
    this.notes = notes;
  }

  /** Makes a text parsable before the values are known. */
  static String withDefaults(String text) {
    return IN_FIELD.matcher(text).replaceAll("$1" + DEFAULT);
  }

  /** Records how a file with these objects uses variables. */
  void add(SourceFile file, List<YamlValue> objects) {
    Map<Integer, String> fields = variablesByLine(file.text());
    for (YamlValue object : objects) {
      YamlValue namespace = object.at("metadata", "namespace");
      String variable = namespace == null ? null : fields.remove(namespace.line());
      if (variable != null && isOfDeployment(object)) {
        ofDeployment.add(nameOf(variable));
        notes.assume("Variables that stand for the namespace default", variable);
      }
    }
    fields.values().forEach(variable -> ofOtherFields.add(nameOf(variable)));
    if (!fields.isEmpty() || IN_SELECTOR.matcher(file.text()).find()) {
      filesToFill.add(file.name());
    }
  }

  /** Records the namespace of an object, if it is an application. */
  void addDeployed(YamlValue object) {
    if (!Manifests.applications(List.of(object)).isEmpty()) {
      String stated = object.textAt("metadata", "namespace");
      applicationNamespaces.add(stated.isEmpty() ? DEFAULT : stated);
    }
  }

  /** Whether the rules of an added file can have a variable. */
  boolean areIn(SourceFile file) {
    return filesToFill.contains(file.name());
  }

  /** Fills in the variables that have a value. Call it after adding all workloads. */
  SourceFile fill(SourceFile file) {
    String selected = IN_SELECTOR.matcher(file.text()).replaceAll(this::replacement);
    String text = IN_FIELD.matcher(selected).replaceAll(this::replacement);
    return text.equals(file.text()) ? file : new SourceFile.Rendered(file.name(), text);
  }

  private String replacement(MatchResult use) {
    Optional<String> value = valueOf(nameOf(use.group(2)));
    value.ifPresent(
        each -> notes.assume("The namespace for which a variable in the rules stands", each));
    return Matcher.quoteReplacement(use.group(1) + value.orElse(use.group(2)));
  }

  /** A selector can keep its variable, but a field is never parsed with one. */
  private Optional<String> valueOf(String name) {
    if (ofDeployment.contains(name)) {
      return Optional.of(DEFAULT);
    }
    Optional<String> shared =
        applicationNamespaces.stream()
            .findFirst()
            .filter(each -> applicationNamespaces.size() == 1 && each.matches("[a-z0-9-]+"));
    return shared.isEmpty() && ofOtherFields.contains(name) ? Optional.of(DEFAULT) : shared;
  }

  private static boolean isOfDeployment(YamlValue object) {
    return !MONITORING_KINDS.contains(object.textAt("kind")) && RuleDocument.in(object).isEmpty();
  }

  private static Map<Integer, String> variablesByLine(String text) {
    Map<Integer, String> variables = new TreeMap<>();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher field = IN_FIELD.matcher(lines.get(i));
      if (field.find() && !lines.get(i).stripLeading().startsWith("#")) {
        variables.put(i + 1, field.group(2));
      }
    }
    return variables;
  }

  private static String nameOf(String variable) {
    return variable.replaceAll("\\W", "");
  }
}
