package dev.skew.system.postgres.engine;

import dev.skew.world.kv.Login;

/** The errors that clients get, in PostgreSQL's words. */
public final class Errors {

  public static final String REFUSED = "connection refused";
  public static final String TIMED_OUT = "connection timed out";
  public static final String STARTING_UP = "FATAL:  the database system is starting up";
  public static final String SHUTTING_DOWN = "FATAL:  the database system is shutting down";
  public static final String TOO_MANY_CLIENTS = "FATAL:  sorry, too many clients already";
  public static final String SLOTS_RESERVED =
      "FATAL:  remaining connection slots are reserved for non-replication superuser connections";
  public static final String TERMINATED =
      "FATAL:  terminating connection due to administrator command";
  public static final String CANCELED = "ERROR:  canceling statement due to user request";
  public static final String IN_RECOVERY = "ERROR:  recovery is in progress";
  public static final String WRAPAROUND =
      "ERROR:  database is not accepting commands to avoid wraparound data loss in database \"app\"";

  public static final String CLOSED = "server closed the connection unexpectedly";
  static final String WRONG_PASSWORD = "FATAL:  password authentication failed for user \"app\"";
  static final String NO_DATABASE =
      "FATAL:  database \"" + Login.UNKNOWN_DATABASE + "\" does not exist";
  static final String STATEMENT_TIMEOUT = "ERROR:  canceling statement due to statement timeout";
  static final String LOCK_TIMEOUT = "ERROR:  canceling statement due to lock timeout";
  static final String IDLE_IN_TRANSACTION =
      "FATAL:  terminating connection due to idle-in-transaction timeout";
  static final String IDLE_SESSION = "FATAL:  terminating connection due to idle-session timeout";
  static final String CONFLICT = "ERROR:  canceling statement due to conflict with recovery";
  static final String CONFLICT_FATAL =
      "FATAL:  terminating connection due to conflict with recovery";
  static final String CONSTRAINT =
      "ERROR:  new row for relation \"orders\" violates check constraint \"orders_value_check\"";
  static final String NO_SPACE =
      "ERROR:  could not extend file \"base/16384/16385\": No space left on device";
  static final String NOT_REPLICATED =
      "WARNING:  canceling wait for synchronous replication due to user request";

  private Errors() {}

  public static String readOnly(String command) {
    return "ERROR:  cannot execute " + command + " in a read-only transaction";
  }

  /** Whether PostgreSQL or PgBouncer has rejected a password or the name of a database. */
  public static boolean rejectsLogin(String error) {
    return error.contains("authentication failed") || error.contains(Login.UNKNOWN_DATABASE);
  }

  /** Whether an error ends a connection or refuses one. */
  public static boolean isFatal(String error) {
    return error.startsWith("FATAL:")
        || error.equals(REFUSED)
        || error.equals(TIMED_OUT)
        || error.equals(CLOSED);
  }
}
