package dev.skew.monitoring.rules;

import dev.skew.kernel.text.Problem;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Rules that a server loads together: a file, an entry of a ConfigMap, or a resource.
 *
 * @param problems what is invalid in it; {@code rules} has the rest
 * @param resource the object that has the rules, as it is deployed
 */
public record RuleUnit(
    Form form, ConfigFile file, RuleFile rules, List<Fact> problems, Optional<Manifest> resource) {

  /** How the rules reach a server. */
  public enum Form {
    /** Through {@code rule_files}. */
    FILE,
    /** The rules are stored as a PrometheusRule that the operator selects. */
    RESOURCE,
    /** From the values of a chart or a playbook, through a template that Skew does not read. */
    VALUES,
    /** They are for Grafana, Loki or another ruler. */
    FOREIGN,
    /** A running server has reported them. */
    LOADED
  }

  public Part part() {
    return new Part(Part.Kind.RULES, file.origin(), file.root().path());
  }

  public List<Rule> allRules() {
    return rules.groups().stream().flatMap(group -> group.rules().stream()).toList();
  }

  public List<Rule.Alerting> alerts() {
    return allRules().stream()
        .filter(Rule.Alerting.class::isInstance)
        .map(Rule.Alerting.class::cast)
        .toList();
  }

  public Stream<Expr.VectorSelector> selectors() {
    return allRules().stream()
        .flatMap(rule -> ExprTrees.walk(rule.expression(), Expr.VectorSelector.class));
  }

  public Optional<RuleGroup> groupOf(Rule rule) {
    return rules.groups().stream().filter(group -> group.rules().contains(rule)).findFirst();
  }

  /** The first line of a rule. */
  public Origin originOf(Rule rule) {
    return rule.source().values().stream()
        .map(file::originOf)
        .min(Origin::compareTo)
        .orElseGet(file::origin);
  }

  /** Leaves out the rules that have one of these names. */
  public RuleUnit without(Set<String> names) {
    return withGroups(group -> group.only(rule -> !names.contains(rule.name())));
  }

  /** Replaces each rule, given its group. */
  public RuleUnit withRules(BiFunction<RuleGroup, Rule, Rule> change) {
    return withGroups(
        group ->
            group.with(group.rules().stream().map(rule -> change.apply(group, rule)).toList()));
  }

  private RuleUnit withGroups(UnaryOperator<RuleGroup> change) {
    List<RuleGroup> groups = rules.groups().stream().map(change).toList();
    return new RuleUnit(
        form,
        file,
        new RuleFile(rules.name(), groups, rules.notes(), rules.skipped()),
        problems,
        resource);
  }

  RuleUnit in(Manifest object) {
    return new RuleUnit(form, file, rules, problems, Optional.of(object));
  }

  public static RuleUnit read(Form form, ConfigFile file, RuleDocument document) {
    // A chart takes the groups from a map that can also have a name and labels.
    boolean isInValues = file.has("groups") && !file.root().path().isEmpty();
    ConfigFile.Reading<RuleFile> reading =
        file.readWith(root -> document.read(file.origin().source(), RuleFile.Dialect.DEFAULT));
    return new RuleUnit(
        form,
        file,
        reading.result(),
        reading.problems().stream()
            .filter(each -> !isInValues || each.path().contains("groups"))
            .map(each -> file.originOf(each).says(describe(each)))
            .toList(),
        Optional.empty());
  }

  public static String describe(Problem problem) {
    return problem.path().isEmpty() ? problem.message() : problem.path() + ": " + problem.message();
  }
}
