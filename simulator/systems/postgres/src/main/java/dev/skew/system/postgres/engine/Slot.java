package dev.skew.system.postgres.engine;

/** A replication slot. It keeps WAL, and can keep old row versions. */
public final class Slot {

  private final String name;
  private final boolean isLogical;
  long restartLsn;
  long xmin;
  int activePid;
  boolean isLost;

  Slot(String name, boolean isLogical, long restartLsn, long xmin) {
    this.name = name;
    this.isLogical = isLogical;
    this.restartLsn = restartLsn;
    this.xmin = xmin;
  }

  /** The name of the slot that Patroni creates for a member. */
  public static String nameFor(String member) {
    return member.replace('-', '_');
  }

  public String name() {
    return name;
  }

  public boolean isLogical() {
    return isLogical;
  }

  /** The oldest position that it needs; 0 if it reserves none. */
  public long restartLsn() {
    return restartLsn;
  }

  /** The {@code xmin} of a physical slot or the {@code catalog_xmin} of a logical one; or 0. */
  public long xmin() {
    return xmin;
  }

  /** The process that streams from it; 0 if it is inactive. */
  public int activePid() {
    return activePid;
  }

  /** Whether {@code max_slot_wal_keep_size} has made the server remove WAL that it needs. */
  public boolean isLost() {
    return isLost;
  }
}
