package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.ReasonCode;
import dev.skew.world.fault.SelectionRefusedException;

/** The reasons for rejecting a fault of a workload. */
enum KubeRefusal implements ReasonCode {
  PODS_WAIT_FOR_NO_DISK(
      "the pods of {0} do not wait for its disk; use --fault full, or chaos service slow --waiting"),
  KUBE_NO_WORKLOADS(
      "the scenario has no workloads in namespace {0}; add one to kubernetes.objects"),
  KUBE_NOT_SELECTED("no service selects the pods of {0}"),
  KUBE_NO_SECRET("{0} takes no variable from a secret; add one with secretKeyRef"),
  KUBE_NO_DEPENDENCY(
      "{0} calls nothing that could reject a credential; name a workload whose service has a dependency"),
  KUBE_NO_VOLUME("{0} has no pod with a persistent volume claim; name a workload that has one"),
  KUBE_NO_PODS("{0} runs no pods, so the fault would have no effect"),
  KUBE_NO_ROLLOUT("{0} does not roll out changes, so the fault would have no effect"),
  KUBE_AMOUNT_TOO_HIGH("--amount must be below {1}, the {2} of {0}"),
  KUBE_AMOUNT_TOO_LOW("--amount must be above {1}, the request of {0}"),
  KUBE_VOLUME_FULL("{0} is already {1} full"),
  KUBE_ALREADY_BROKEN(
      "{0} already has this mistake, or another one in the same field; repair that first"),
  KUBE_NOT_RESTORED("{0} cannot be restored: {1}"),
  KUBE_DRAIN_BLOCKED("the drain has ended before it could evict {0}: {1}");

  private final String template;

  KubeRefusal(String template) {
    this.template = template;
  }

  /** All are, except those that depend on the state of the run. */
  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case KUBE_NO_PODS,
          KUBE_VOLUME_FULL,
          KUBE_ALREADY_BROKEN,
          KUBE_NOT_RESTORED,
          KUBE_DRAIN_BLOCKED ->
          false;
      default -> true;
    };
  }

  @Override
  public String template() {
    return template;
  }

  SelectionRefusedException exception(Object... arguments) {
    return new SelectionRefusedException(with(arguments));
  }
}
