package dev.skew.world.replica;

import dev.skew.kernel.text.Keyword;

/** The user accounts of a server. Only {@code root} connects at the connection limit. */
public enum Account implements Keyword {
  /** The workloads. */
  APP,
  /** Replicas. */
  REPL,
  /** The client that leaks connections. */
  REPORTS,
  /** The client that leaves a transaction open. */
  BATCH,
  /** Administrators and schema migrations. */
  ROOT;

  /** The host of a client that is not a node of the topology. */
  public String externalHost() {
    return label() + ".internal";
  }
}
