package dev.skew.system.pekko.process;

/**
 * An actor that checkers and exporters follow.
 *
 * @param name as {@link Kind} describes it
 */
public record RunningActor(Kind kind, String name) {

  /** What an actor is to the application. */
  public enum Kind {
    /** A cluster singleton, with its name. */
    SINGLETON,
    /** A shard, as {@code TYPE/SHARD}. */
    SHARD,
    /** A sharded entity, as {@code TYPE/ID}. */
    ENTITY,
    /** Any actor below the guardian, with its path. */
    USER
  }
}
