package dev.skew.world.replica;

import dev.skew.kernel.TraceFields;
import dev.skew.kernel.text.Keyword;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Administrative statements, and the actions of clients that are not part of a workload. */
public sealed interface ServerOrder extends WireMessage {

  @Override
  default String kind() {
    return "server-order";
  }

  @Override
  default int sizeBytes() {
    return 100;
  }

  /** Orders do not cross the network; the fault command is traced instead. */
  @Override
  default void describe(TraceFields fields) {}

  /** {@code KILL}, or {@code KILL QUERY}, which leaves the connection open. */
  record Kill(long thread, boolean isQueryOnly) implements ServerOrder {}

  /** {@code KILL} or {@code KILL QUERY} for every connection of an account. */
  record KillAll(Account account, boolean isQueryOnly) implements ServerOrder {}

  /** Whether a variable is set for the running process, for later ones, or for both. */
  enum Scope implements Keyword {
    GLOBAL,
    PERSIST,
    PERSIST_ONLY
  }

  /** {@code SET}; the value is in the unit that MySQL displays. */
  record SetVariable(ServerVariable variable, long value, Scope scope) implements ServerOrder {

    public SetVariable(ServerVariable variable, long value) {
      this(variable, value, Scope.GLOBAL);
    }
  }

  /** {@code RESET PERSIST}, which does not change the running process. */
  record ResetPersist(List<ServerVariable> variables) implements ServerOrder {}

  /** {@code INSTALL PLUGIN} or {@code UNINSTALL PLUGIN}. */
  record SetPlugin(Plugin plugin, boolean isInstalled) implements ServerOrder {}

  /** An administrator's statement; {@link ServerView#adminResult} returns its result. */
  record Execute(AdminStatement statement) implements ServerOrder {}

  /** Replaces a row of the heartbeat table with the current time, if the server is writable. */
  record WriteHeartbeat(int serverId) implements ServerOrder {}

  /** {@code ALTER USER ... ACCOUNT LOCK} or {@code UNLOCK}. */
  record LockAccount(Account account, boolean isLocked) implements ServerOrder {}

  /** {@code FLUSH BINARY LOGS}. */
  record FlushLogs() implements ServerOrder {}

  /** {@code PURGE BINARY LOGS}: deletes the files before a number that are old enough. */
  record PurgeLogs(int beforeFile, long minAgeNanos) implements ServerOrder {}

  /** A client opens a connection at each interval and closes none; at 0 it exits. */
  record Leak(long intervalNanos) implements ServerOrder {}

  /** A client takes shared locks on a fraction of the rows, which may be 0, and goes idle. */
  record BeginTransaction(double rowRatio) implements ServerOrder {}

  /** That client commits and disconnects. */
  record EndTransaction() implements ServerOrder {}

  /** {@code CHANGE REPLICATION SOURCE TO SOURCE_HOST}, which starts no thread. */
  record ChangeSource(NodeId source) implements ServerOrder {}

  /**
   * {@code CHANGE REPLICATION SOURCE TO} with any options.
   *
   * @param source null to keep it
   * @param position {@code SOURCE_LOG_FILE} and {@code SOURCE_LOG_POS}; null if they are not given
   */
  record ChangeChannel(
      @Nullable NodeId source, SourceChannel channel, @Nullable LogPosition position)
      implements ServerOrder {}

  /** {@code RESET REPLICA}; with {@code ALL}, the server also forgets its source. */
  record ResetReplica(boolean isAll) implements ServerOrder {}

  /** {@code SET GLOBAL super_read_only = OFF}, which leaves {@code read_only} as it is. */
  record AllowAdministrators() implements ServerOrder {}

  /** {@code SET GLOBAL clone_valid_donor_list}. */
  record AllowDonors(String donors) implements ServerOrder {}

  /**
   * {@code CLONE INSTANCE}.
   *
   * @param source the replication source of the donor, which the copy inherits
   * @param copyNanos how long the transfer of the data files takes
   */
  record CloneFrom(NodeId donor, @Nullable NodeId source, long copyNanos) implements ServerOrder {}
}
