package dev.skew.system.postgres.patroni;

import dev.skew.kernel.TraceFields;
import dev.skew.system.postgres.engine.Timeline;
import dev.skew.world.network.WireMessage;
import org.jspecify.annotations.Nullable;

/** The calls between the REST APIs of members. */
public sealed interface RestMessage extends WireMessage {

  long id();

  @Override
  default String kind() {
    return "patroni-rest";
  }

  @Override
  default int sizeBytes() {
    return 400;
  }

  @Override
  default void describe(TraceFields fields) {
    fields.put("type", getClass().getSimpleName()).put("request", id());
  }

  /** {@code GET /patroni}, or {@code POST /failsafe}. */
  record Call(long id, boolean isFailsafe) implements RestMessage {}

  /**
   * The status of a member's server.
   *
   * @param lsn what a standby has received
   * @param timeline null if the server does not run
   */
  record Reply(long id, String member, boolean isPrimary, long lsn, @Nullable Timeline timeline)
      implements RestMessage {

    boolean isRunning() {
      return timeline != null;
    }
  }
}
