package dev.skew.audit.check.expression;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares a rule that divides by a memory limit with the containers that the files state. */
record MemoryLimits(Wiring wiring) {
  private static final String METRIC = "container_spec_memory_limit_bytes";
  private static final String SERVICE = "container_label_com_docker_compose_service";
  private static final Set<String> NAMING_LABELS =
      Set.of("namespace", "pod", "container", "name", SERVICE);

  /** A container, with the labels that cAdvisor gives it. */
  private record Stated(String name, PartialLabels labels, boolean hasLimit, Origin origin) {}

  /** Drops the finding if all that the rule selects has a limit, and else names what has none. */
  Optional<AuditFinding> refine(AuditFinding zeroDivisor, Expr expression) {
    List<Expr.VectorSelector> selectors =
        ExprTrees.walk(expression, Expr.VectorSelector.class).toList();
    if (selectors.size() != 2
        || selectors.stream().noneMatch(each -> each.metric().equals(METRIC))) {
      return Optional.of(zeroDivisor);
    }
    List<LabelMatcher> matchers =
        selectors.stream().flatMap(each -> each.matchers().stream()).toList();
    List<Stated> selected =
        containers(isSummedByPod(expression))
            .filter(each -> each.labels.satisfy(matchers).isPossible())
            .toList();
    List<Fact> unlimited =
        selected.stream()
            .filter(each -> !each.hasLimit)
            .limit(5)
            .map(each -> each.origin.says(each.name + " has no memory limit here"))
            .toList();
    boolean isSafe =
        unlimited.isEmpty() && matchers.stream().anyMatch(each -> confines(each, selected));
    return isSafe ? Optional.empty() : Optional.of(zeroDivisor.because(unlimited));
  }

  private static boolean isSummedByPod(Expr expression) {
    return ExprTrees.walk(expression, Expr.Aggregate.class)
        .filter(
            each ->
                ExprTrees.walk(each, Expr.VectorSelector.class)
                    .allMatch(selector -> selector.metric().equals(METRIC)))
        .anyMatch(
            each ->
                Stream.of("container", "name", "id")
                    .noneMatch(label -> ExprTrees.keeps(each, label)));
  }

  /** A host or a cluster has other containers too, which only a selection by name leaves out. */
  private static boolean confines(LabelMatcher matcher, List<Stated> selected) {
    List<String> values =
        selected.stream().flatMap(each -> each.labels.value(matcher.name()).stream()).toList();
    return NAMING_LABELS.contains(matcher.name())
        && !matcher.matches("any-name")
        && !values.isEmpty()
        && values.containsAll(matcher.listedValues());
  }

  private Stream<Stated> containers(boolean isSummedByPod) {
    return Stream.concat(
        wiring.containers().stream()
            .filter(each -> each.workload().isEmpty() && !each.isOfAnsible())
            .map(MemoryLimits::ofService),
        wiring.cluster().workloads().stream()
            .flatMap(each -> ofWorkload(each, isSummedByPod).stream()));
  }

  private static Stated ofService(Container service) {
    String name =
        service
            .definitions()
            .get(0)
            .part("container_name")
            .map(ConfigFile::text)
            .orElse("project-" + service.name() + "-1");
    PartialLabels labels =
        PartialLabels.ANY.without(NAMING_LABELS).with("name", name).with(SERVICE, service.name());
    boolean hasLimit =
        service.definitions().stream()
            .anyMatch(
                each ->
                    isLimit(each.text("mem_limit"))
                        || isLimit(each.text("deploy", "resources", "limits", "memory")));
    return new Stated(service.name(), labels, hasLimit, service.origin());
  }

  /** The pause container of a pod never has a limit, which a sum over the pod hides. */
  private List<Stated> ofWorkload(Manifest workload, boolean isSummedByPod) {
    PartialLabels pod =
        PartialLabels.ANY
            .without(List.of(SERVICE, "container"))
            .with("namespace", wiring.overlays().namespaceOf(workload))
            .with(
                "pod", wiring.overlays().nameOf(workload).map(name -> name + podSuffix(workload)));
    List<Stated> all = new ArrayList<>();
    for (ConfigFile container : workload.containers()) {
      String name = container.text("name");
      boolean hasLimit = isLimit(container.text("resources", "limits", "memory"));
      all.add(new Stated(name, pod.with("container", name), hasLimit, container.origin()));
    }
    if (!isSummedByPod) {
      all.add(new Stated("the pause container", pod, false, workload.file().origin()));
    }
    return all;
  }

  /** Stands in for the generated part of the name of a pod. */
  private static String podSuffix(Manifest workload) {
    return switch (workload.kind()) {
      case "Pod" -> "";
      case "StatefulSet" -> "-0";
      case "DaemonSet" -> "-zq4xk";
      default -> "-7b9c6d5f84-zq4xk";
    };
  }

  private static boolean isLimit(String quantity) {
    return !quantity.matches("0*[a-zA-Z]*");
  }
}
