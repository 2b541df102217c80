package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Optional;

/** A pod disruption budget. */
public final class DisruptionBudget
    extends ObjectWithStatus<DisruptionBudget.Spec, DisruptionBudget.Status> {
  /**
   * The pods that it covers, and how many must stay available.
   *
   * @param alwaysEvictsUnhealthy whether a pod that is not ready can be evicted while the budget is
   *     not met
   */
  public record Spec(
      Selector selector,
      Optional<Portion> minAvailable,
      Optional<Portion> maxUnavailable,
      boolean alwaysEvictsUnhealthy) {
    static Spec read(Fields spec) {
      if (spec.required().at("minAvailable").isPresent() == spec.at("maxUnavailable").isPresent()) {
        throw spec.invalid("must have either minAvailable or maxUnavailable");
      }
      return new Spec(
          Selector.read(spec.at("selector").required()),
          spec.at("minAvailable").ifPresent(Portion::read),
          spec.at("maxUnavailable").ifPresent(Portion::read),
          spec.at("unhealthyPodEvictionPolicy")
              .choice("IfHealthyBudget", "AlwaysAllow")
              .equals("AlwaysAllow"));
    }
  }

  public record Status(int expected, int healthy, int desiredHealthy) {
    public int disruptionsAllowed() {
      return expected == 0 ? 0 : Math.max(0, healthy - desiredHealthy);
    }
  }

  DisruptionBudget(Manifest manifest) {
    super(manifest, fields -> Spec.read(fields.at("spec")), new Status(0, 0, 0));
  }

  public boolean selects(Pod pod) {
    return pod.namespace().equals(namespace()) && spec().selector().matches(pod.labels());
  }

  public void measure(ObjectStore store) {
    setStatus(compute(store));
  }

  /**
   * A plain minimum applies to the pods that exist; other budgets to the scale of their workloads.
   */
  Status compute(ObjectStore store) {
    List<Pod> pods =
        store.inNamespace(Pod.class, namespace()).stream().filter(this::selects).toList();
    int scale =
        pods.stream()
            .map(Pod::workload)
            .distinct()
            .mapToInt(each -> each instanceof Scalable scalable ? scalable.replicas() : 0)
            .sum();
    int expected =
        spec().minAvailable().filter(each -> !each.isPercent()).isPresent() ? pods.size() : scale;
    int desired =
        spec()
            .minAvailable()
            .map(each -> each.roundedUp(expected))
            .orElseGet(
                () ->
                    Math.max(
                        0, expected - spec().maxUnavailable().orElseThrow().roundedUp(expected)));
    int healthy = (int) pods.stream().filter(pod -> pod.isReady() && !pod.isTerminating()).count();
    return new Status(expected, healthy, desired);
  }
}
