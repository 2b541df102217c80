package dev.skew.system.mysql.fault;

import dev.skew.world.fault.Fault;
import dev.skew.world.replica.AdminStatement;
import dev.skew.world.replica.AdminStatement.Verb;
import dev.skew.world.replica.Gtid;
import dev.skew.world.replica.Plugin;
import dev.skew.world.replica.ServerOrder.Scope;
import dev.skew.world.replica.ServerVariable;
import java.time.Duration;
import java.util.Optional;

/**
 * A fault of one MySQL server, or one of the administrative statements below, which repair them.
 */
public interface ServerFault extends Fault {

  /** An administrative statement. */
  sealed interface Statement extends ServerFault {

    @Override
    default boolean isRemedy() {
      return true;
    }
  }

  /**
   * Kills one thread, or all threads of a user.
   *
   * @param thread 0 if a user is given
   * @param user empty if a thread is given
   */
  record Kill(int thread, String user, boolean isQueryOnly) implements Statement {

    public Kill {
      if ((thread == 0) == user.isEmpty()) {
        throw new IllegalArgumentException("specify either --id or --user");
      }
    }
  }

  record LockAccount(String user, boolean isLocked) implements Statement {}

  record SetGlobal(ServerVariable variable, int value, Scope scope) implements Statement {

    public SetGlobal {
      if (value < variable.min() || value > variable.max()) {
        throw new IllegalArgumentException(
            "%s must be between %s and %s, got %s"
                .formatted(variable.label(), variable.min(), variable.max(), value));
      }
    }

    /** The binary log then grows until the disk is full. */
    boolean disablesLogExpiry() {
      return variable == ServerVariable.BINLOG_EXPIRE_LOGS_SECONDS && value == 0;
    }

    @Override
    public boolean isRemedy() {
      return !disablesLogExpiry();
    }

    @Override
    public boolean isOperatorAct() {
      return true;
    }
  }

  record FlushBinlogs() implements Statement {}

  /**
   * Deletes binary log files.
   *
   * @param before the first file to keep; empty for the current one
   */
  record PurgeBinlogs(String before, Duration minAge) implements Statement {}

  /**
   * Changes the options of the replication channel.
   *
   * @param source empty to keep it
   */
  record ChangeSource(String source, ChannelOptions options) implements Statement {

    public ChangeSource {
      if (source.isEmpty() && options.isEmpty()) {
        throw new IllegalArgumentException("specify --source or another option to change");
      }
    }
  }

  record ChangeDelay(Duration delay) implements Statement {}

  record ResetReplica(boolean isAll) implements Statement {}

  record AllowAdministrators() implements Statement {}

  /**
   * Sets {@code clone_valid_donor_list}.
   *
   * @param donors names separated by commas
   */
  record AllowDonors(String donors) implements Statement {}

  record CloneInstance(String donor) implements Statement {}

  record ResetPersist(Optional<ServerVariable> variable) implements Statement {}

  record InstallPlugin(Plugin plugin, boolean isInstalled) implements Statement {}

  record Write(Verb verb, String key, String value, boolean isLogged) implements Statement {

    AdminStatement statement() {
      return new AdminStatement.Write(verb, key, value, isLogged, /* isForced= */ false);
    }
  }

  record DeleteHeartbeat(int serverId, boolean isOthers, boolean isLogged) implements Statement {

    AdminStatement statement() {
      return new AdminStatement.DeleteHeartbeat(serverId, isOthers, isLogged);
    }
  }

  record CommitEmpty(Gtid gtid) implements Statement {}

  record AlterTable(Duration lockWait) implements Statement {}
}
