package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/** Which way a network fault works, seen from the chosen nodes. */
public enum Direction implements Keyword {
  /** What they send and what they are sent. */
  BOTH,
  /** What they send, as {@code tc qdisc ... netem} on a node's interface. */
  OUTBOUND,
  /** What they are sent, as {@code iptables -A INPUT}. */
  INBOUND
}
