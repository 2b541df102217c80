package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Login;
import java.util.List;

/**
 * A MySQL error with its code and message.
 *
 * @param code 0 for none
 */
public record SqlError(int code, String text) {

  public static final SqlError NONE = new SqlError(0, "");

  private static final List<Integer> CONNECT_ERRORS = List.of(1040, 3118, 1045, 2061);

  /** {@code ER_DUP_ENTRY} in a row event (manual B.3.1). */
  static SqlError duplicateKey(String key, Gtid gtid) {
    return new SqlError(
        1062,
        "Could not execute Write_rows event on table kv; Duplicate entry '%s' for key 'kv.PRIMARY',"
                .formatted(key)
            + " Error_code: 1062; handler error HA_ERR_FOUND_DUPP_KEY; transaction '"
            + gtid
            + "'");
  }

  /** {@code ER_KEY_NOT_FOUND} in a row event. */
  static SqlError rowNotFound(RowChange.Kind kind, String key, Gtid gtid) {
    String event = kind == RowChange.Kind.DELETE ? "Delete_rows" : "Update_rows";
    return new SqlError(
        1032,
        "Could not execute %s event on table kv; Can't find record '%s' in 'kv', Error_code: 1032;"
                .formatted(event, key)
            + " handler error HA_ERR_KEY_NOT_FOUND; transaction '"
            + gtid
            + "'");
  }

  /** {@code ER_DUP_ENTRY} in a client's statement. */
  static SqlError duplicateEntry(String key) {
    return new SqlError(1062, "Duplicate entry '" + key + "' for key 'kv.PRIMARY'");
  }

  /** A row event that conflicts with its table, worded as in MySQL 8.0.33. */
  static SqlError rowEvent(RowChange change, LogPosition end) {
    boolean isKv = change.target() == RowChange.Target.KV;
    String table = isKv ? "kv" : "heartbeat";
    boolean isInsert = change.kind() == RowChange.Kind.INSERT;
    int code = isInsert ? 1062 : 1032;
    String otherVerb = change.kind() == RowChange.Kind.UPDATE ? "Update" : "Delete";
    return new SqlError(
        code,
        ("Could not execute %s_rows event on table %s.%s; %s, Error_code: %s; handler error %s;"
                + " the event's source log %s, end_log_pos %s")
            .formatted(
                isInsert ? "Write" : otherVerb,
                isKv ? "app" : "heartbeat",
                table,
                isInsert
                    ? "Duplicate entry '%s' for key '%s.PRIMARY'".formatted(change.key(), table)
                    : "Can't find record in '" + table + "'",
                code,
                isInsert ? "HA_ERR_FOUND_DUPP_KEY" : "HA_ERR_KEY_NOT_FOUND",
                end.fileName(),
                end.offset()));
  }

  /** This error as the applier's worker reports it. */
  SqlError ofWorker(Gtid gtid, LogPosition end) {
    return new SqlError(code, workerFailure(gtid, end) + "; " + text);
  }

  /** This error as {@code SHOW REPLICA STATUS} reports it, which omits the cause. */
  SqlError ofCoordinator(Gtid gtid, LogPosition end) {
    return new SqlError(
        code,
        "Coordinator stopped because there were error(s) in the worker(s). The most recent failure"
            + " being: "
            + workerFailure(gtid, end)
            + ". See error log and/or performance_schema.replication_applier_status_by_worker table"
            + " for more details about this failure or others, if any.");
  }

  private static String workerFailure(Gtid gtid, LogPosition end) {
    return "Worker 1 failed executing transaction '%s' at source log %s, end_log_pos %s"
        .formatted(gtid, end.fileName(), end.offset());
  }

  /** This error as the cause of a receiver's failed attempt to connect. */
  SqlError ofAttempt(boolean isReconnect, SourceChannel channel, String host, int attempt) {
    return new SqlError(
        code,
        ("Error %s to source '%s@%s:3306'. This was attempt %s/86400, with a delay of %s seconds"
                + " between attempts. Message: %s")
            .formatted(
                isReconnect ? "reconnecting" : "connecting",
                channel.user(),
                host,
                attempt,
                channel.retryNanos() / SimTime.SECOND,
                text));
  }

  /** {@code ER_REPLICA_FATAL_ERROR} of a channel without {@code SOURCE_USER}. */
  static SqlError emptyUser() {
    return new SqlError(
        13117,
        "Fatal error: Invalid (empty) username when attempting to connect to the source server."
            + " Connection attempt terminated.");
  }

  /** {@code ER_ACCESS_DENIED_ERROR}. */
  static SqlError accessDenied(SourceChannel channel, String host) {
    return new SqlError(
        1045,
        "Access denied for user '%s'@'%s' (using password: %s)"
            .formatted(channel.user(), host, channel.hasPassword() ? "YES" : "NO"));
  }

  /** The application's {@code ER_ACCESS_DENIED_ERROR} or {@code ER_BAD_DB_ERROR}. */
  static SqlError rejectedLogin(Login login, String host) {
    return login == Login.WRONG_DATABASE
        ? new SqlError(1049, "Unknown database '" + Login.UNKNOWN_DATABASE + "'")
        : new SqlError(
            1045,
            "Access denied for user '%s'@'%s' (using password: YES)"
                .formatted(Account.APP.label(), host));
  }

  /** {@code CR_AUTH_PLUGIN_ERR}. */
  static SqlError insecureConnection() {
    return new SqlError(
        2061,
        "Authentication plugin 'caching_sha2_password' reported error: Authentication requires"
            + " secure connection.");
  }

  static SqlError positionAfterEnd() {
    return fatal("Client requested source to start replication from position > file size");
  }

  /**
   * The source reads 19 bytes as the header of an event, whose length is then usually too large.
   * Before that, it has read the file's format description, which ends at 126.
   */
  static SqlError positionInsideEvent(LogPosition from) {
    return fatal(
        ("log event entry exceeded max_allowed_packet; Increase max_allowed_packet on source; the"
                + " first event '%1$s' at %2$s, the last event read from './%1$s' at 126, the last"
                + " byte read from './%1$s' at %3$s.")
            .formatted(from.fileName(), from.offset(), from.offset() + 19));
  }

  /** The file that a replica requests by name and position is purged. */
  static SqlError fileGone() {
    return fatal("Could not find first log file name in binary log index file");
  }

  /** {@code ER_SOURCE_HAS_PURGED_REQUIRED_GTIDS}: the same for a request by GTID. */
  static SqlError purged(GtidSet sent, GtidSet purged) {
    return fatal(
        "Cannot replicate because the source purged required binary logs. Replicate the missing"
            + " transactions from elsewhere, or provision a new replica from backup. Consider"
            + " increasing the source's binary log expiration period. The GTID set sent by the"
            + " replica is '"
            + sent
            + "', and the missing transactions are '"
            + purged.minus(sent).text()
            + "'");
  }

  /** {@code ER_REPLICA_HAS_MORE_GTIDS_THAN_SOURCE}. */
  static SqlError moreThanSource(boolean isLegacy) {
    return fatal(
        "Replica has more GTIDs than the source has, using the source's SERVER_UUID. This may"
            + " indicate that "
            + (isLegacy
                ? "the end of the binary log was truncated or that the last binary log file was"
                    + " lost, e.g., after a power or disk failure when sync_binlog != 1."
                // The doubled article is MySQL's.
                : "the the last binary log file was truncated or lost, e.g., after a power failure"
                    + " when sync_binlog != 1. The source may have rolled back transactions that"
                    + " were already replicated to the replica. Replicate any transactions that"
                    + " source has rolled back from replica to source, and/or commit empty"
                    + " transactions on source to account for transactions that have been committed"
                    + " on source but are not included in GTID_EXECUTED."));
  }

  /** {@code ER_OPTION_PREVENTS_STATEMENT}. */
  static SqlError readOnly(boolean isSuper) {
    return new SqlError(
        1290,
        "The MySQL server is running with the --%sread-only option so it cannot execute this statement"
            .formatted(isSuper ? "super-" : ""));
  }

  /** {@code ER_CLONE_DONOR}. */
  static SqlError cloneFailed() {
    return new SqlError(3862, "Clone Donor Error: the transfer did not complete.");
  }

  /** {@code ER_CON_COUNT_ERROR}. */
  static SqlError tooManyConnections() {
    return new SqlError(1040, "Too many connections");
  }

  /** {@code ER_ACCOUNT_HAS_BEEN_LOCKED}. */
  static SqlError accountLocked(Account account, String host) {
    return new SqlError(
        3118,
        "Access denied for user '%s'@'%s'. Account is locked.".formatted(account.label(), host));
  }

  /** {@code CR_CONN_HOST_ERROR}. */
  static SqlError cannotConnect(String host) {
    return new SqlError(2003, "Can't connect to MySQL server on '" + host + ":3306'");
  }

  /** {@code CR_CONN_HOST_ERROR} with the error number of the operating system. */
  static SqlError cannotConnect(String host, int errno) {
    return new SqlError(2003, cannotConnect(host).text() + " (" + errno + ")");
  }

  /** {@code ER_LOCK_WAIT_TIMEOUT}. */
  public static SqlError lockWaitTimeout() {
    return new SqlError(1205, "Lock wait timeout exceeded; try restarting transaction");
  }

  /** {@code ER_QUERY_INTERRUPTED}. */
  static SqlError interrupted() {
    return new SqlError(1317, "Query execution was interrupted");
  }

  /** Whether it refuses a connection, in which case a receiver keeps trying. */
  boolean isConnectError() {
    return CONNECT_ERRORS.contains(code);
  }

  /** Whether an error, as a client prints it, refuses a connection. */
  public static boolean refusesConnection(String line) {
    return !line.isEmpty()
        && CONNECT_ERRORS.stream().anyMatch(code -> line.startsWith("ERROR " + code + ":"));
  }

  /** {@code ER_NOT_SUPPORTED_YET}. */
  static SqlError unsupported() {
    return new SqlError(1235, "This server knows statements of one row only");
  }

  /**
   * {@code ER_SERVER_SOURCE_FATAL_ERROR_READING_BINLOG}; since MySQL 8.0, the old code 1236 appears
   * only in its text.
   */
  private static SqlError fatal(String message) {
    return new SqlError(
        13114,
        "Got fatal error 1236 from source when reading data from binary log: '" + message + "'");
  }

  /** The error as a client prints it. */
  String line() {
    return "ERROR " + code + ": " + text;
  }
}
