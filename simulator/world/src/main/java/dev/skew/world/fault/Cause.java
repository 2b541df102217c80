package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/** The cause of a network fault, which determines how an operator can remove it. */
public enum Cause implements Keyword {
  /** A firewall for a partition or plain inbound loss, and otherwise a qdisc. */
  AUTO,
  /** Rules on the selected nodes. */
  FIREWALL,
  /** A netem queueing discipline on the selected nodes. */
  QDISC,
  /** Equipment outside the hosts. */
  SWITCH
}
