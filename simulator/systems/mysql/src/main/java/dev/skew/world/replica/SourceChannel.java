package dev.skew.world.replica;

import dev.skew.kernel.SimTime;

/**
 * The options of {@code CHANGE REPLICATION SOURCE TO} that a replica connects with. They are stored
 * in a table, so they survive a restart and a clone has those of its donor.
 *
 * @param user empty for none
 * @param getsPublicKey {@code GET_SOURCE_PUBLIC_KEY}
 * @param usesTls {@code SOURCE_SSL}
 * @param retryNanos {@code SOURCE_CONNECT_RETRY}
 */
public record SourceChannel(
    String user,
    boolean hasPassword,
    boolean autoPosition,
    boolean getsPublicKey,
    boolean usesTls,
    long retryNanos) {

  /** The channel of a new server, and after {@code RESET REPLICA ALL}. */
  static final SourceChannel UNSET =
      new SourceChannel("", false, false, false, false, SimTime.MINUTE);

  /** A channel as a provisioning or failover tool sets it up. */
  static SourceChannel complete(ReplicaSettings settings) {
    return new SourceChannel(
        Account.REPL.label(),
        /* hasPassword= */ true,
        settings.autoPosition(),
        /* getsPublicKey= */ true,
        /* usesTls= */ false,
        settings.connection().retryNanos());
  }
}
