package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.evidence.Vocabulary;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the names that rules select with those of the manifests and the Compose files. */
final class SelectorSpelling {

  private static final String NAMESPACE = "namespace";
  private static final Vocabulary LABELS =
      new Vocabulary(
          List.of(NAMESPACE, "instance", "container", "deployment", "statefulset", "mountpoint"));
  private static final Pattern PREFIX = Pattern.compile("([\\w-]*?\\w)-?\\.[*+]");

  private final CheckInfo info;
  private final Wiring wiring;
  private final Vocabulary namespaces;
  private final ContainerNames containers;

  /** The names of all workloads, Services and containers. */
  private final Vocabulary names;

  private final Optional<String> strayNamespace;

  SelectorSpelling(CheckInfo info, Wiring wiring) {
    this.info = info;
    this.wiring = wiring;
    this.containers = new ContainerNames(info, wiring);
    this.namespaces = new Vocabulary(wiring.cluster().namespaces());
    List<String> stated = new ArrayList<>();
    wiring
        .containers()
        .forEach(each -> each.network().ifPresent(network -> stated.addAll(network.hostNames())));
    wiring.cluster().services().forEach(each -> stated.add(each.name()));
    for (Manifest workload : wiring.cluster().workloads()) {
      stated.add(workload.name());
      stated.addAll(workload.template().labels("metadata", "labels").known().values());
      workload.containers().forEach(each -> stated.add(each.text("name")));
    }
    this.names = new Vocabulary(stated);
    this.strayNamespace = findStrayNamespace(wiring);
  }

  /**
   * The namespace of the only selector that looks outside those of the manifests, if several others
   * do not.
   */
  private static Optional<String> findStrayNamespace(Wiring wiring) {
    List<String> selected =
        wiring.units().stream()
            .flatMap(RuleUnit::selectors)
            .flatMap(each -> each.matchers().stream())
            .filter(each -> each.name().equals(NAMESPACE))
            .flatMap(each -> each.listedValues().stream())
            .toList();
    List<String> stray =
        selected.stream().filter(name -> !wiring.cluster().namespaces().contains(name)).toList();
    return stray.size() == 1 && selected.size() > 2
        ? Optional.of(stray.get(0)).filter(name -> !name.matches("kube-.*|.*-system|monitoring"))
        : Optional.empty();
  }

  List<AuditFinding> check(Rule rule, Origin place) {
    List<AuditFinding> findings = new ArrayList<>();
    for (Expr.VectorSelector selector :
        ExprTrees.walk(rule.expression(), Expr.VectorSelector.class).toList()) {
      selector.matchers().stream()
          .filter(each -> !each.isNegated() && !Placeholders.areIn(each.value()))
          .flatMap(
              each -> check(selector, each, place).or(() -> checkStray(rule, each, place)).stream())
          .forEach(findings::add);
    }
    return findings;
  }

  /**
   * An application chooses the names and values of its own labels, so only those of the platform
   * are compared.
   */
  private Optional<AuditFinding> check(
      Expr.VectorSelector selector, LabelMatcher matcher, Origin place) {
    boolean isOfPlatform = selector.metric().matches("up|(kube|kubelet|container)_.*");
    if (matcher.name().equals(NAMESPACE) || matcher.name().equals("kubernetes_namespace")) {
      return checkValues(matcher, namespaces, place)
          .or(() -> checkNamespace(selector, matcher, place));
    }
    Optional<AuditFinding> ofContainer = containers.check(selector.metric(), matcher, place);
    if (ofContainer.isPresent()) {
      return ofContainer;
    }
    if (isOfPlatform
        && matcher
            .name()
            .matches("deployment|statefulset|daemonset|container|pod|service|app|name")) {
      return checkValues(matcher, names, place);
    }
    return LABELS
        .correct(matcher.name())
        .filter(meant -> KnownExporter.ofMetric(selector.metric()).isPresent())
        .map(
            meant ->
                info.warning(
                    place, "the label " + matcher.name() + " is misspelled", "write " + meant));
  }

  private Optional<AuditFinding> checkValues(
      LabelMatcher matcher, Vocabulary stated, Origin place) {
    List<String> values = valuesOf(matcher);
    return values.stream()
        .flatMap(value -> stated.correct(value).stream())
        .filter(
            meant ->
                !values.contains(meant)
                    && !matcher.matches(meant)
                    && !matcher.matches(meant + "-0"))
        .findFirst()
        .map(
            meant ->
                info.warning(
                    place,
                    "the rule selects %s, but the deployment has %s".formatted(matcher, meant),
                    "write " + meant));
  }

  /**
   * A rule that is named after a namespace means it. Another repository can deploy there, so this
   * is a note.
   */
  private Optional<AuditFinding> checkStray(Rule rule, LabelMatcher matcher, Origin place) {
    return strayNamespace
        .filter(
            name ->
                matcher.equals(LabelMatcher.equal(NAMESPACE, name))
                    && !Spellings.plain(rule.name()).contains(Spellings.plain(name)))
        .map(
            name ->
                info.at(
                        place,
                        Level.NOTE,
                        "only this rule selects " + matcher + ", which no workload has",
                        "select the namespace of your workloads")
                    .because(Origin.ASSUMED.says("no other repository deploys to " + name)));
  }

  /** The listed values, or the name in a pattern such as {@code web-.*}. */
  private static List<String> valuesOf(LabelMatcher matcher) {
    Matcher prefix = PREFIX.matcher(matcher.value());
    return prefix.matches() ? List.of(prefix.group(1)) : matcher.listedValues();
  }

  /** A selector that names a workload of the repository needs its namespace. */
  private Optional<AuditFinding> checkNamespace(
      Expr.VectorSelector selector, LabelMatcher namespace, Origin place) {
    List<Manifest> workloads =
        selector.matchers().stream()
            .filter(
                each ->
                    !each.isNegated()
                        && each.name().matches("deployment|statefulset|daemonset|container|pod"))
            .flatMap(each -> valuesOf(each).stream())
            .flatMap(name -> wiring.cluster().named(name).stream())
            .filter(each -> !each.containers().isEmpty())
            .toList();
    if (workloads.isEmpty()
        || workloads.stream()
            .anyMatch(
                each -> wiring.overlays().namespaceOf(each).map(namespace::matches).orElse(true))) {
      return Optional.empty();
    }
    Manifest workload = workloads.get(0);
    String actual = wiring.overlays().namespaceOf(workload).orElseThrow();
    return Optional.of(
        info.warning(
                place,
                "the rule looks for the %s in %s".formatted(workload, namespace),
                "select the namespace " + actual)
            .because(workload.file().originAt("metadata").says("is in the namespace " + actual))
            .unless(wiring.cluster().rivalOf(workload, place)));
  }
}
