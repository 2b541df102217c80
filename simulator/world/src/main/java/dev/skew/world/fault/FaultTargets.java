package dev.skew.world.fault;

import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The port through which the nemesis applies faults to the cluster.
 *
 * <p>The nemesis combines overlapping faults itself and passes the total for a node, so each node
 * method is a plain setter. Only link faults are layered and removed individually.
 */
public interface FaultTargets extends FaultScope {

  /** Whether a repair removes only faults with the cause that it addresses. */
  default boolean hasCauses() {
    return true;
  }

  /** Whether a node's process is running or paused. */
  boolean isUp(NodeId node);

  /**
   * Adds a fault to links, on top of existing ones. Never {@link NetworkFault.Heal}.
   *
   * @param links the affected directed links
   * @return a handle that removes only this fault
   */
  Mending impair(NetworkFault fault, Links links);

  void crash(NodeId node, NodeFault.CrashKind kind);

  /** Starts a node that is down; has no effect on one that is up. */
  void restart(NodeId node);

  void pause(NodeId node);

  void resume(NodeId node);

  /** Sets the multiplier of service times; 1 is normal. */
  void slow(NodeId node, double factor);

  /** Whether disk faults affect the node. */
  default boolean keepsOnDisk(NodeId node) {
    return true;
  }

  /** Sets the fault state of a node's disk. */
  void disk(NodeId node, DiskState state);

  /** Sets the drift that faults add to the clock's own; 0 is none. */
  void drift(NodeId node, double ppm);

  /** Steps a node's clock once. */
  void jump(NodeId node, Duration by);

  /** Inserts a leap second into a node's clock now. */
  void leap(NodeId node, TimeFault.LeapMode mode);

  /** Sets the fault state of a node's NTP. */
  void ntp(NodeId node, NtpCondition condition);

  /** Steps a node's clock to its NTP server's time, as {@code ntpdate -b}. */
  void syncClock(NodeId node);

  /** Sets a node's Byzantine behavior; not every cluster supports it. */
  default void lie(NodeId node, Dishonesty behavior) {
    throw new AssertionError(node + " cannot lie");
  }

  /** Sets the multiplier of a workload's rate; an empty name means all workloads. */
  void workload(String name, double factor);

  /**
   * Sets all active mitigations.
   *
   * @param active the mitigations, in the order of injection
   */
  default void mitigate(List<Mitigation.InForce> active) {}

  /** A node as selectors see it. */
  record Member(NodeId id, String role, Region region) {

    /** The role of clients. */
    public static final String CLIENT = "client";

    public boolean isClient() {
      return role.equals(CLIENT);
    }
  }

  /**
   * The directed links from each of {@code from} to each of {@code to}, and back if {@code
   * bothWays}, excluding self-links.
   */
  record Links(List<NodeId> from, List<NodeId> to, boolean bothWays) {

    public Links {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }
  }

  /** Removes one fault from its links. */
  @FunctionalInterface
  interface Mending {
    void mend();
  }

  /**
   * The fault state of a disk.
   *
   * @param syncLatency added to every sync
   */
  record DiskState(Duration syncLatency, boolean stalled, boolean full) {

    public static final DiskState SOUND = new DiskState(Duration.ZERO, false, false);
  }

  /**
   * A node's Byzantine behavior.
   *
   * @param probability the probability that an eligible response is falsified
   */
  record Dishonesty(double probability, Set<Untruth> what) {

    public Dishonesty {
      what = Collections.unmodifiableSet(new TreeSet<>(what));
    }
  }

  /**
   * The fault state of a node's NTP.
   *
   * @param reachable whether the daemon can poll its server
   * @param serverError added to the time that the server reports
   */
  record NtpCondition(boolean reachable, Duration serverError) {

    public static final NtpCondition SOUND = new NtpCondition(/* reachable= */ true, Duration.ZERO);
  }
}
