package dev.skew.rehearse.writes;

import dev.skew.world.topology.NodeId;

/**
 * A point on the line of one node.
 *
 * @param dateNanos the true time, since the Unix epoch
 * @param offsetNanos how far the node's own clock is ahead of it
 */
public record Moment(NodeId node, long atNanos, long dateNanos, long offsetNanos) {

  /** The time on the node's own clock. */
  public long clockNanos() {
    return dateNanos + offsetNanos;
  }

  /** A moment so shortly before that the clock has the same offset. */
  Moment rewoundTo(long earlierNanos) {
    return new Moment(node, earlierNanos, dateNanos - (atNanos - earlierNanos), offsetNanos);
  }
}
