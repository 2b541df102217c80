package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;

/** An operator action from a runbook for which the store's own tools have no command. */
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
   * Merges siblings into one version.
   *
   * @param keyspace empty for all
   * @param key empty for all
   * @param keep {@code newest}, {@code union}, {@code longest}, {@code highest-writer}, or the name
   *     of the node whose version is kept
   */
  record Merge(String keyspace, String key, String keep) implements RunbookAct {}

  /** Makes the front end reject writes, like an API server scaled to zero; reads bypass it. */
  record FreezeWrites(Front of, Scope scope) implements RunbookAct {}

  /** Makes the front end accept writes again. */
  record ResumeWrites(Front of) implements RunbookAct {}

  /** The front end of a system, through which its clients write. */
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

  /** The writes to freeze. */
  enum Scope implements Keyword {
    ALL,
    /** Writes that the workload does not mark as critical. */
    NON_CRITICAL
  }
}
