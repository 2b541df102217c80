package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/** The direction of a network fault, relative to the selected nodes. */
public enum Direction implements Keyword {
  /** Sent and received traffic. */
  BOTH,
  /** Sent traffic, as with {@code tc qdisc ... netem} on a node's interface. */
  OUTBOUND,
  /** Received traffic, as with {@code iptables -A INPUT}. */
  INBOUND
}
