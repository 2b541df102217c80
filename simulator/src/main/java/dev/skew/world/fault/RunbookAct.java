package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/**
 * What a runbook has operators do where no tool of the store has a command for it; none of it is a
 * fault.
 */
public sealed interface RunbookAct extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onRunbook(this);
  }

  @Override
  default boolean isRemedy() {
    return true;
  }

  /**
   * Versions that stand side by side become one.
   *
   * @param keyspace empty for all
   * @param key empty for all
   * @param keep {@code newest}, {@code union}, {@code longest}, {@code highest-writer}, or the name
   *     of the node whose version is kept
   */
  record Merge(String keyspace, String key, String keep) implements RunbookAct {}

  /**
   * The front through which clients write turns writes away, as an api-server does that is scaled
   * to no replicas; reads go past it.
   */
  record FreezeWrites(Front of, Scope scope) implements RunbookAct {}

  /** The front takes writes again. */
  record ResumeWrites(Front of) implements RunbookAct {}

  /** Whose clients. */
  enum Front implements Keyword {
    ALL(""),
    CONSENSUS("etcd"),
    STORE("store"),
    REPLICAS("mysql"),
    SERVICES("service");

    private final String role;

    Front(String role) {
      this.role = role;
    }

    /** The role of the nodes behind it, empty for all. */
    public String role() {
      return role;
    }
  }

  /** Which writes. */
  enum Scope implements Keyword {
    ALL,
    /** Those that the workload does not call critical. */
    NON_CRITICAL
  }
}
