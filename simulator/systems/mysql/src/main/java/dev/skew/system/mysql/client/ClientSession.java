package dev.skew.system.mysql.client;

import dev.skew.system.mysql.status.StatementException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The session variables and warnings of one call of the client. */
final class ClientSession {

  record Warning(String level, int code, String message) {}

  private final List<Warning> warnings = new ArrayList<>();

  /** {@code sql_log_bin}. */
  private boolean isLogged = true;

  /** {@code lock_wait_timeout}; 0 for the global value. */
  private long lockWaitSeconds;

  /** {@code gtid_next}; null for {@code AUTOMATIC}. */
  private @Nullable String nextGtid;

  private boolean isGtidUsed;
  private boolean isInTransaction;

  List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  void clearWarnings() {
    warnings.clear();
  }

  void note(int code, String message) {
    warnings.add(new Warning("Note", code, message));
  }

  void warn(int code, String message) {
    warnings.add(new Warning("Warning", code, message));
  }

  boolean isLogged() {
    return isLogged;
  }

  void setLogged(boolean isOn) {
    if (isInTransaction) {
      throw StatementException.error(
          1694, "Cannot modify @@session.sql_log_bin inside a transaction");
    }
    isLogged = isOn;
  }

  long lockWaitSeconds() {
    return lockWaitSeconds;
  }

  void setLockWaitSeconds(long seconds) {
    lockWaitSeconds = seconds;
  }

  /** The value of a session variable that differs from the global one, or has none. */
  @Nullable Object variable(String name) {
    return switch (name) {
      case "sql_log_bin" -> isLogged ? 1 : 0;
      case "gtid_next" -> nextGtid == null ? "AUTOMATIC" : nextGtid;
      case "lock_wait_timeout" -> lockWaitSeconds == 0 ? null : lockWaitSeconds;
      default -> null;
    };
  }

  void setNextGtid(@Nullable String gtid) {
    if (isInTransaction) {
      throw StatementException.error(
          1766,
          "The system variable gtid_next cannot be set when there is an ongoing transaction.");
    }
    if (nextGtid != null && !isGtidUsed) {
      throw StatementException.error(
          1790,
          "@@SESSION.GTID_NEXT cannot be changed by a client that owns a GTID. The client owns "
              + nextGtid
              + ". Ownership is released on COMMIT or ROLLBACK.");
    }
    nextGtid = gtid;
    isGtidUsed = false;
  }

  void begin() {
    if (nextGtid == null) {
      throw StatementException.unsupported(
          "each statement commits on its own; BEGIN is only for an empty transaction after SET gtid_next");
    }
    isInTransaction = true;
  }

  /** Ends the transaction, and returns the GTID that it uses up, if any. */
  @Nullable String end() {
    String gtid = isGtidUsed ? null : nextGtid;
    isInTransaction = false;
    isGtidUsed = true;
    return gtid;
  }

  /** Refuses a statement that would take the GTID of {@code gtid_next}. */
  void checkAutomatic() {
    if (nextGtid == null) {
      return;
    }
    throw isGtidUsed
        ? StatementException.error(
            1837,
            "When @@SESSION.GTID_NEXT is set to a GTID, you must explicitly set it to a different value after a COMMIT or ROLLBACK. Please check GTID_NEXT variable manual page for detailed explanation. Current @@SESSION.GTID_NEXT is '"
                + nextGtid
                + "'.")
        : StatementException.unsupported("only BEGIN; COMMIT can follow SET gtid_next");
  }
}
