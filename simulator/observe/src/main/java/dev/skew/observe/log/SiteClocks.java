package dev.skew.observe.log;

import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.WallTime;
import dev.skew.world.topology.NodeId;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The wall clocks of a sandbox.
 *
 * @param time the true time, used by the log pipeline and operators
 * @param clocks the clock of each node
 */
public record SiteClocks(WallTime time, Function<NodeId, NodeClock> clocks) {

  /** Returns the true time in nanoseconds since the Unix epoch. */
  public long rightNanos(long atNanos) {
    return time.nanosAt(atNanos);
  }

  /** Returns the time on a node's clock, or the true time if the node is null. */
  public long nanosOn(@Nullable NodeId node, long atNanos) {
    return node == null ? rightNanos(atNanos) : clocks.apply(node).wallNanos(atNanos);
  }
}
