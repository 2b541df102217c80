package dev.skew.system.postgres.engine;

/** What the database depends on and does not control. It is the same for all servers of a run. */
public final class Environment {

  private double failingShare;
  private long scanNanos;
  private boolean isArchiveDown;

  /** Sets the fraction of the application's writes that violate a constraint. */
  public void setFailingShare(double share) {
    failingShare = share;
  }

  double failingShare() {
    return failingShare;
  }

  /** Makes the application's statements scan the table for this long; 0 to use the index. */
  public void setScanNanos(long nanos) {
    scanNanos = nanos;
  }

  public long scanNanos() {
    return scanNanos;
  }

  public void setArchiveDown(boolean isDown) {
    isArchiveDown = isDown;
  }

  boolean isArchiveDown() {
    return isArchiveDown;
  }
}
