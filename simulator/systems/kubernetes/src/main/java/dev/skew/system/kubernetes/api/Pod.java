package dev.skew.system.kubernetes.api;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A pod. */
public final class Pod extends ObjectWithStatus<PodSpec, Pod.Status> {
  public static final String SCHEDULED = "PodScheduled";
  public static final String CONTAINERS_READY = "ContainersReady";
  public static final String DISRUPTION_TARGET = "DisruptionTarget";

  /** The reason in the status of a mirror whose machine no longer reports. */
  public static final String NODE_LOST = "NodeLost";

  /** The stage of its life. */
  public enum Phase implements ApiConstant {
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED
  }

  /**
   * What its kubelet last reported.
   *
   * @param reason why it failed as a whole, such as {@code Evicted}; usually empty
   * @param sandbox empty until a kubelet has accepted it
   */
  public record Status(
      Phase phase,
      String reason,
      String message,
      Optional<Sandbox> sandbox,
      List<ContainerStatus> containers) {
    public static final Status NEW = new Status(Phase.PENDING, "", "", Optional.empty(), List.of());
  }

  /**
   * Its place on a node.
   *
   * @param address its identity in the network and in logs
   */
  public record Sandbox(NodeId address, String ip, long startNanos) {}

  private String node = "";

  Pod(Manifest manifest) {
    super(manifest, fields -> PodSpec.read(fields.at("spec")), Status.NEW);
  }

  /** The name of its node; empty until it is scheduled. */
  public String node() {
    return node;
  }

  void setNode(String name) {
    check(node.isEmpty(), "%s is already bound to %s", this, node);
    node = changed(node, name);
  }

  @Override
  public void setStatus(Status next) {
    check(
        !hasEnded() || next.phase() == status().phase(),
        "%s has ended, and cannot be %s",
        this,
        next.phase());
    super.setStatus(next);
  }

  public boolean isReady() {
    return is(Condition.READY);
  }

  /** When it will have been ready for a time; empty if it is not ready. */
  public OptionalLong availableNanos(long minReadyNanos) {
    return isReady()
        ? OptionalLong.of(
            condition(Condition.READY).orElseThrow().transitionNanos() + minReadyNanos)
        : OptionalLong.empty();
  }

  /** Whether it has succeeded or failed. */
  public boolean hasEnded() {
    return status().phase() == Phase.SUCCEEDED || status().phase() == Phase.FAILED;
  }

  /** Whether it counts as a replica. */
  public boolean isActive() {
    return !hasEnded() && !isTerminating();
  }

  public int restarts() {
    return status().containers().stream().mapToInt(ContainerStatus::restarts).sum();
  }
}
