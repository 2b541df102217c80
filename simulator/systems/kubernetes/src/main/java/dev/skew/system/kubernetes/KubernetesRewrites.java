package dev.skew.system.kubernetes;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.Rewrite;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The usual corrections of rules on clusters. */
final class KubernetesRewrites {

  /** Longer than the longest back-off between two starts of a container. */
  private static final Duration BACK_OFF_WINDOW = Duration.ofMinutes(6);

  private static final String DEPLOYMENT_STATUS = "kube_deployment_status_replicas.*";
  private static final String STATEFUL_SET_STATUS =
      "kube_statefulset_status_(replicas.*|.+_revision)";

  private KubernetesRewrites() {}

  /** The rewrites, in the order in which a tuning tries them. */
  static List<Rewrite> all() {
    return List.of(
        new Rewrite.Replacement(
            "a container without a limit exports a limit of 0",
            node -> withoutZeros(node, KubernetesRewrites::isContainerLimit)),
        unlessPinnedAutoscaler(),
        Rewrite.ofMetric(
            "kube_job_status_failed counts failed attempts, not failed jobs",
            "kube_job_status_failed",
            "kube_job_failed",
            LabelMatcher.equal("condition", "true")),
        unlessPodOfJob(),
        unlessRollingOut("deployment", DEPLOYMENT_STATUS, Duration.ofMinutes(5)),
        unlessRollingOut("deployment", DEPLOYMENT_STATUS, Duration.ofMinutes(10)),
        unlessCordoned(),
        new Rewrite.Replacement(
            "the reason changes at each new attempt, and attempts are up to 5m apart",
            KubernetesRewrites::reasonOfRecentAttempts),
        unlessRollingOut("statefulset", STATEFUL_SET_STATUS, Duration.ofMinutes(5)),
        unlessScaledToZero(),
        new Rewrite.Replacement(
            "a quota of 0 forbids a resource",
            node -> withoutZeros(node, KubernetesRewrites::isHardQuota)));
  }

  private static Rewrite unlessPinnedAutoscaler() {
    return new Rewrite.Guard(
        "an autoscaler whose minimum is its maximum cannot scale",
        node -> reads(node, "kube_horizontalpodautoscaler_spec_max_replicas"),
        List.of("namespace", "horizontalpodautoscaler"),
        "kube_horizontalpodautoscaler_spec_max_replicas == kube_horizontalpodautoscaler_spec_min_replicas",
        Duration.ZERO);
  }

  private static Rewrite unlessPodOfJob() {
    return new Rewrite.Guard(
        "the failed pods of a job stay after it has succeeded or been reported",
        node -> reads(node, "kube_pod_(status_phase|status_ready|container_status_ready)"),
        List.of("namespace", "pod"),
        "kube_pod_owner{owner_kind=\"Job\"}",
        Duration.ZERO);
  }

  /** A rollout makes progress if it has updated a pod within the window. */
  private static Rewrite unlessRollingOut(String kind, String statusMetrics, Duration window) {
    return new Rewrite.Guard(
        "a rollout that makes progress is not stuck",
        node -> reads(node, statusMetrics),
        List.of("namespace", kind),
        "changes(kube_%s_status_replicas_updated[%s]) > 0"
            .formatted(kind, Durations.format(window.toMillis())),
        window);
  }

  private static Rewrite unlessCordoned() {
    return new Rewrite.Guard(
        "a cordoned node is in maintenance",
        node -> reads(node, "kube_node_(status_condition|spec_taint)"),
        List.of("node"),
        "kube_node_spec_unschedulable == 1",
        Duration.ZERO);
  }

  private static Rewrite unlessScaledToZero() {
    return new Rewrite.Guard(
        "a deployment can be scaled to zero on purpose",
        KubernetesRewrites::testsForNoReplicas,
        List.of("namespace", "deployment"),
        "kube_deployment_spec_replicas == 0",
        Duration.ZERO);
  }

  /**
   * Recognizes {@code available == 0} and {@code available < 1}, also around a sum or a function.
   */
  private static boolean testsForNoReplicas(Expr node) {
    Optional<Expr> compared =
        comparedWith(node, BinaryOperator.EQUAL, 0)
            .or(() -> comparedWith(node, BinaryOperator.LESS, 1));
    List<VectorSelector> selectors =
        compared.stream().flatMap(ExpressionTraits::selectors).toList();
    return selectors.size() == 1
        && reads(selectors.get(0), "kube_deployment_status_replicas_(available|ready)");
  }

  /** Turns a limit into {@code (limit > 0)}, unless it has that filter or is read as a range. */
  private static Optional<Expr> withoutZeros(Expr node, Predicate<Expr> isLimit) {
    boolean isFiltered = comparedWith(node, BinaryOperator.GREATER, 0).filter(isLimit).isPresent();
    if (isFiltered || node instanceof MatrixSelector) {
      return Optional.of(node);
    }
    if (!isLimit.test(node)) {
      return Optional.empty();
    }
    Expr positive =
        ExprEdits.binary(node, BinaryOperator.GREATER, new NumberLiteral(0, node.span()));
    return Optional.of(new Parens(positive, node.span()));
  }

  private static boolean isContainerLimit(Expr node) {
    return reads(node, "container_spec_(memory_limit_bytes|cpu_quota)");
  }

  private static boolean isHardQuota(Expr node) {
    return node instanceof VectorSelector selector
        && selector.metric().equals("kube_resourcequota")
        && selector.matchers().contains(LabelMatcher.equal("type", "hard"));
  }

  /**
   * Turns the reason of a container's state into its maximum over time, unless it is read as a
   * range.
   */
  private static Optional<Expr> reasonOfRecentAttempts(Expr node) {
    if (node instanceof MatrixSelector
        || (node instanceof Expr.Subquery subquery && subquery.inner() instanceof VectorSelector)) {
      return Optional.of(node);
    }
    if (node instanceof VectorSelector reason
        && reads(reason, "kube_pod_container_status_(waiting|terminated)_reason")) {
      Expr range = new MatrixSelector(reason, BACK_OFF_WINDOW.toMillis(), node.span());
      return Optional.of(ExprEdits.call("max_over_time", range));
    }
    return Optional.empty();
  }

  /** The left side of a node, if the node filters it by a given comparison with a number. */
  private static Optional<Expr> comparedWith(Expr node, BinaryOperator operator, double number) {
    if (node instanceof Binary comparison
        && comparison.operator() == operator
        && !comparison.isBool()
        && comparison.right() instanceof NumberLiteral literal
        && literal.value() == number) {
      return Optional.of(comparison.left());
    }
    return Optional.empty();
  }

  /**
   * Whether a node selects a metric, or a recording of it that is named {@code
   * level:metric:operation}.
   */
  private static boolean reads(Expr node, String metricPattern) {
    return node instanceof VectorSelector selector
        && selector.allMatchers().stream()
            .filter(matcher -> matcher.name().equals(Labels.NAME))
            .flatMap(matcher -> matcher.listedValues().stream())
            .flatMap(name -> Stream.of(name.split(":")))
            .anyMatch(part -> part.matches(metricPattern));
  }
}
