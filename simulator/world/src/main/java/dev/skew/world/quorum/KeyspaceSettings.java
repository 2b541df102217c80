package dev.skew.world.quorum;

/**
 * The replication and versioning of the keys with one prefix.
 *
 * @param name the prefix before the first {@code :} of a key
 * @param replication the replica count and quorum sizes
 * @param isCommitWaiting whether a write waits until its timestamp is certainly in the past
 *     (Spanner); requires timestamp versioning
 * @param isSloppy whether fallback nodes replace suspect replicas, so that any N live nodes form a
 *     quorum (Dynamo section 4.6)
 * @param merging how siblings are merged; requires vector clock versioning
 */
public record KeyspaceSettings(
    String name,
    Versioning versioning,
    Replication replication,
    boolean isCommitWaiting,
    boolean isSloppy,
    Merging merging) {

  public KeyspaceSettings {
    if (name.isBlank() || name.indexOf(':') >= 0) {
      throw new IllegalArgumentException(
          "keyspace name must not be blank or contain a colon, got \"" + name + "\"");
    }
    if (isCommitWaiting && !versioning.isByTimestamp()) {
      throw new IllegalArgumentException(
          "keyspace %s: commit-wait requires timestamp versioning, got %s"
              .formatted(name, versioning.label()));
    }
    if (merging.isAutomatic() && versioning != Versioning.VECTOR_CLOCK) {
      throw new IllegalArgumentException(
          "keyspace %s: merging siblings requires vector-clock versioning, got %s"
              .formatted(name, versioning.label()));
    }
  }

  /** Three replicas, majority quorums and no optional features. */
  public static KeyspaceSettings of(String name, Versioning versioning) {
    return new KeyspaceSettings(
        name, versioning, Replication.majorityOf(3), false, false, Merging.BY_HAND);
  }

  /** Commit-wait needs the coordinator's bound on the time, so it ignores a client's timestamp. */
  public boolean acceptsClientTimestamps() {
    return versioning == Versioning.LAST_WRITE_WINS && !isCommitWaiting;
  }

  boolean usesHybridTime() {
    return versioning == Versioning.HLC;
  }

  public KeyspaceSettings with(Replication other) {
    return new KeyspaceSettings(name, versioning, other, isCommitWaiting, isSloppy, merging);
  }

  public KeyspaceSettings withCommitWait() {
    return new KeyspaceSettings(name, versioning, replication, true, isSloppy, merging);
  }

  public KeyspaceSettings withSloppyQuorum() {
    return new KeyspaceSettings(name, versioning, replication, isCommitWaiting, true, merging);
  }

  public KeyspaceSettings with(Merging other) {
    return new KeyspaceSettings(name, versioning, replication, isCommitWaiting, isSloppy, other);
  }

  /**
   * How siblings are merged.
   *
   * @param limit the maximum number of client values in a merged value
   */
  public record Merging(MergePolicy policy, int limit) {

    public static final Merging BY_HAND = new Merging(MergePolicy.MANUAL, 16);

    public Merging {
      if (limit < 2) {
        throw new IllegalArgumentException("merge limit must be at least 2, got " + limit);
      }
    }

    boolean isAutomatic() {
      return policy != MergePolicy.MANUAL;
    }
  }

  /**
   * Dynamo's N, W and R.
   *
   * @param copies N
   * @param writeAcks W
   * @param readReplies R; a read sees every acknowledged write if W + R exceeds N
   */
  public record Replication(int copies, int writeAcks, int readReplies) {

    /** Acknowledgments are stored as bits of an {@code int}. */
    static final int MAX_COPIES = 30;

    public Replication {
      if (copies < 1 || copies > MAX_COPIES) {
        throw new IllegalArgumentException("N must be between 1 and 30, got " + copies);
      }
      if (writeAcks < 1 || writeAcks > copies || readReplies < 1 || readReplies > copies) {
        throw new IllegalArgumentException(
            "W and R must be between 1 and N, got N %d, W %d, R %d"
                .formatted(copies, writeAcks, readReplies));
      }
    }

    public static Replication majorityOf(int copies) {
      return new Replication(copies, copies / 2 + 1, copies / 2 + 1);
    }
  }
}
