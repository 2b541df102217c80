package dev.skew.system.postgres.engine;

import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state that the WAL replicates: the table {@code orders}, roles and transaction IDs. */
public final class Database {

  public static final String NAME = "app";
  public static final String TABLE = "orders";
  public static final long PAGE_BYTES = 8192;

  /** A row version in the heap. */
  static final long ROW_BYTES = 160;

  /**
   * The login attributes of a role.
   *
   * @param connectionLimit -1 for none
   */
  public record Login(boolean isAllowed, int connectionLimit) {
    public static final Login UNLIMITED = new Login(/* isAllowed= */ true, -1);
  }

  /** A transaction between {@code PREPARE TRANSACTION} and its commit or rollback. */
  public record Prepared(String gid, long xid, long wallNanos) {}

  private final Map<String, String> rows = new LinkedHashMap<>();
  private final Map<Role, Login> logins = new EnumMap<>(Role.class);
  private final long otherRows;
  private long frozenXid;
  private @Nullable Prepared prepared;

  /**
   * @param otherRows rows that take space, but that no client uses
   */
  Database(long otherRows, long frozenXid) {
    this.otherRows = otherRows;
    this.frozenXid = frozenXid;
  }

  Database copy() {
    Database copy = new Database(otherRows, frozenXid);
    copy.rows.putAll(rows);
    copy.logins.putAll(logins);
    copy.prepared = prepared;
    return copy;
  }

  /** Applies a change. Applying the end of the log again gives the same state. */
  void apply(WalRecord.Change change) {
    if (change instanceof WalRecord.Row row) {
      rows.compute(row.key(), (key, old) -> row.value());
    } else if (change instanceof WalRecord.Cleanup cleanup) {
      frozenXid = cleanup.frozenXid();
    } else if (change instanceof WalRecord.RoleLimit limit) {
      logins.put(limit.role(), limit.login());
    } else if (change instanceof WalRecord.TwoPhase twoPhase) {
      prepared = twoPhase.transaction();
      frozenXid = prepared == null ? frozenXid : Math.min(frozenXid, prepared.xid());
    }
  }

  /** The rows that clients have written. */
  public Map<String, String> rows() {
    return Collections.unmodifiableMap(rows);
  }

  public long liveRows() {
    return otherRows + rows.size();
  }

  public Login login(Role role) {
    return logins.getOrDefault(role, Login.UNLIMITED);
  }

  /** {@code datfrozenxid}, with its epoch. */
  public long frozenXid() {
    return frozenXid;
  }

  public Optional<Prepared> prepared() {
    return Optional.ofNullable(prepared);
  }
}
