package dev.skew.rehearse.scenario;

import dev.skew.world.quorum.MergePolicy;
import dev.skew.world.version.Release;
import java.time.Duration;
import java.util.List;

/**
 * The settings of the quorum store; the defaults are Cassandra's where it has them.
 *
 * @param keyspaces the keyspaces, at least one; the first holds the keys that match no other
 * @param vnodes the number of tokens per node on the ring
 * @param writeTimeout the coordinator's write timeout
 * @param readTimeout the coordinator's read timeout
 * @param uncertainty the clock error bounds that commit-wait assumes
 * @param byzantine the defenses against Byzantine nodes
 * @param software the available releases, and how they propagate
 * @param clientFailover whether clients skip the nodes that are reported down
 * @param like the database whose behavior it has
 * @param clientTimestamps whether last write wins by the client's clock instead of the
 *     coordinator's
 */
public record StoreSettings(
    List<Keyspace> keyspaces,
    int vnodes,
    Duration writeTimeout,
    Duration readTimeout,
    Repair repair,
    CommitLog commitLog,
    Uncertainty uncertainty,
    Byzantine byzantine,
    Software software,
    Storage storage,
    boolean clientFailover,
    Like like,
    boolean clientTimestamps) {

  public static final StoreSettings DEFAULT =
      new StoreSettings(
          List.of(Keyspace.DEFAULT),
          16,
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          Repair.DEFAULT,
          CommitLog.DEFAULT,
          Uncertainty.DEFAULT,
          Byzantine.DEFAULT,
          Software.DEFAULT);

  /** The defaults of Cassandra 5.0 and of its Java driver. */
  public static final StoreSettings CASSANDRA =
      new StoreSettings(
          List.of(
              new Keyspace(
                  "kv", Versioning.LAST_WRITE_WINS, 3, 2, 2, false, false, Merge.MANUAL, 16)),
          DEFAULT.vnodes,
          DEFAULT.writeTimeout,
          DEFAULT.readTimeout,
          new Repair(
              true, Repair.DEFAULT.hintWindow, true, Duration.ZERO, Repair.DEFAULT.suspectAfter),
          new CommitLog(/* periodic= */ true, CommitLog.DEFAULT.period),
          Uncertainty.DEFAULT,
          new Byzantine(/* detect= */ false, 0),
          Software.DEFAULT,
          Storage.DEFAULT,
          /* clientFailover= */ true,
          Like.CASSANDRA,
          /* clientTimestamps= */ true);

  /** The defaults of model 1, which is frozen. */
  static final StoreSettings MODEL_1 = DEFAULT.with(Storage.OFF);

  /** Creates settings with the default storage engine. */
  public StoreSettings(
      List<Keyspace> keyspaces,
      int vnodes,
      Duration writeTimeout,
      Duration readTimeout,
      Repair repair,
      CommitLog commitLog,
      Uncertainty uncertainty,
      Byzantine byzantine,
      Software software) {
    this(
        keyspaces,
        vnodes,
        writeTimeout,
        readTimeout,
        repair,
        commitLog,
        uncertainty,
        byzantine,
        software,
        Storage.DEFAULT);
  }

  /** Creates settings without client failover. */
  public StoreSettings(
      List<Keyspace> keyspaces,
      int vnodes,
      Duration writeTimeout,
      Duration readTimeout,
      Repair repair,
      CommitLog commitLog,
      Uncertainty uncertainty,
      Byzantine byzantine,
      Software software,
      Storage storage) {
    this(
        keyspaces,
        vnodes,
        writeTimeout,
        readTimeout,
        repair,
        commitLog,
        uncertainty,
        byzantine,
        software,
        storage,
        /* clientFailover= */ false);
  }

  /** Creates settings for a store like Dynamo, with the timestamps of coordinators. */
  public StoreSettings(
      List<Keyspace> keyspaces,
      int vnodes,
      Duration writeTimeout,
      Duration readTimeout,
      Repair repair,
      CommitLog commitLog,
      Uncertainty uncertainty,
      Byzantine byzantine,
      Software software,
      Storage storage,
      boolean clientFailover) {
    this(
        keyspaces,
        vnodes,
        writeTimeout,
        readTimeout,
        repair,
        commitLog,
        uncertainty,
        byzantine,
        software,
        storage,
        clientFailover,
        Like.DYNAMO,
        /* clientTimestamps= */ false);
  }

  public StoreSettings {
    keyspaces = List.copyOf(keyspaces);
  }

  private StoreSettings with(Storage other) {
    return new StoreSettings(
        keyspaces,
        vnodes,
        writeTimeout,
        readTimeout,
        repair,
        commitLog,
        uncertainty,
        byzantine,
        software,
        other,
        clientFailover,
        like,
        clientTimestamps);
  }

  /** The same store, in which no node adopts the release of another. */
  public StoreSettings withoutBeacons() {
    return new StoreSettings(
        keyspaces,
        vnodes,
        writeTimeout,
        readTimeout,
        repair,
        commitLog,
        uncertainty,
        byzantine,
        new Software(Beacons.OFF, software.releases()),
        storage,
        clientFailover,
        like,
        clientTimestamps);
  }

  public boolean isLikeCassandra() {
    return like == Like.CASSANDRA;
  }

  /** The database that a store imitates. */
  public enum Like implements Labelled.ByName {
    DYNAMO,
    CASSANDRA
  }

  /**
   * The storage engine. Memtables are far smaller than Cassandra's, as simulated data sets are.
   *
   * @param flushPeriod zero to flush by size only
   * @param sstableRead the time to read a key from one SSTable
   */
  public record Storage(
      boolean enabled,
      long memtableBytes,
      Duration flushPeriod,
      long compactionBytesPerSecond,
      Duration memtableAccess,
      Duration sstableRead) {

    public static final Storage DEFAULT = standard(/* enabled= */ true);
    static final Storage OFF = standard(/* enabled= */ false);

    private static Storage standard(boolean enabled) {
      return new Storage(
          enabled,
          1 << 20,
          Duration.ofMinutes(1),
          64 << 20,
          Duration.ofNanos(20_000),
          Duration.ofNanos(100_000));
    }
  }

  /**
   * A set of keys that share a policy.
   *
   * @param name the prefix of its keys, before a colon
   * @param replicas copies of each key (N)
   * @param writeQuorum acknowledgments that a write waits for (W)
   * @param readQuorum responses that a read waits for (R)
   * @param sloppyQuorum whether other nodes substitute for replicas that are suspected down
   * @param commitWait whether a write waits until its timestamp has passed on every clock
   * @param merge the policy for siblings that no client merges
   * @param mergeLimit the maximum number of client values in a merged value
   */
  public record Keyspace(
      String name,
      Versioning versioning,
      int replicas,
      int writeQuorum,
      int readQuorum,
      boolean sloppyQuorum,
      boolean commitWait,
      Merge merge,
      int mergeLimit) {

    public static final Keyspace DEFAULT =
        new Keyspace("kv", Versioning.VECTOR_CLOCK, 3, 2, 2, false, false, Merge.MANUAL, 16);
  }

  /** How a store merges siblings. */
  public enum Merge implements Labelled {
    MANUAL(MergePolicy.MANUAL),
    UNION(MergePolicy.UNION),
    LONGEST(MergePolicy.LONGEST),
    HIGHEST_WRITER(MergePolicy.HIGHEST_WRITER),
    NEWEST(MergePolicy.NEWEST);

    private final MergePolicy policy;

    Merge(MergePolicy policy) {
      this.policy = policy;
    }

    public MergePolicy policy() {
      return policy;
    }

    @Override
    public String label() {
      return policy.label();
    }
  }

  /** How a store orders two versions. */
  public enum Versioning implements Labelled.ByName {
    /** Orders versions by causality; concurrent versions are kept as siblings. */
    VECTOR_CLOCK,
    /** Orders versions by the coordinator's physical clock: skew loses writes. */
    LAST_WRITE_WINS,
    /** Orders versions by a hybrid logical clock. */
    HLC,
    /** Values merge automatically. */
    CRDT,
    /** Orders versions by the physical clock of one node. */
    DB_TIMESTAMP;

    /** Whether a version is one timestamp. */
    public boolean isByTimestamp() {
      return this == LAST_WRITE_WINS || this == HLC || this == DB_TIMESTAMP;
    }
  }

  /**
   * How replicas converge.
   *
   * @param hintedHandoff whether a coordinator stores writes for an unresponsive replica
   * @param hintWindow how long it does so
   * @param readRepair whether a read repairs stale replicas before it responds
   * @param antiEntropy the interval between hash tree comparisons; zero for never
   * @param suspectAfter the silence after which a node is marked down
   * @param gcGrace how long a tombstone is replicated
   * @param schedule the interval between repairs of a node's primary ranges; zero for none
   */
  public record Repair(
      boolean hintedHandoff,
      Duration hintWindow,
      boolean readRepair,
      Duration antiEntropy,
      Duration suspectAfter,
      Duration gcGrace,
      Duration schedule) {

    public static final Repair DEFAULT =
        new Repair(true, Duration.ofHours(3), true, Duration.ofSeconds(1), Duration.ofSeconds(18));

    /** Creates settings with ten days of grace and no scheduled repair. */
    public Repair(
        boolean hintedHandoff,
        Duration hintWindow,
        boolean readRepair,
        Duration antiEntropy,
        Duration suspectAfter) {
      this(
          hintedHandoff,
          hintWindow,
          readRepair,
          antiEntropy,
          suspectAfter,
          Duration.ofDays(10),
          Duration.ZERO);
    }
  }

  /**
   * The commit log's sync mode.
   *
   * @param periodic whether to acknowledge immediately and sync every {@code period}; otherwise the
   *     acknowledgment waits for the sync
   */
  public record CommitLog(boolean periodic, Duration period) {

    public static final CommitLog DEFAULT = new CommitLog(false, Duration.ofSeconds(10));
  }

  /**
   * The clock error bounds that commit-wait assumes.
   *
   * @param error the maximum error just after a synchronization
   * @param driftPpm the maximum drift from then on
   */
  public record Uncertainty(Duration error, double driftPpm) {

    public static final Uncertainty DEFAULT = new Uncertainty(Duration.ofMillis(1), 200);
  }

  /**
   * The defenses against Byzantine nodes.
   *
   * @param detect whether reads compare the replicas' values for each write, so that a majority can
   *     quarantine a node that returned a different one
   * @param masking the number of Byzantine replicas of a key that reads tolerate
   */
  public record Byzantine(boolean detect, int masking) {

    public static final Byzantine DEFAULT = new Byzantine(/* detect= */ true, 0);
  }

  /**
   * The software that nodes run, and how they upgrade.
   *
   * @param releases all available releases; if empty, every version is valid and behaves the same
   */
  public record Software(Beacons beacons, List<Release> releases) {

    public static final Software DEFAULT = new Software(Beacons.OFF, List.of());

    public Software {
      releases = List.copyOf(releases);
    }
  }

  /**
   * The gossip by which versions propagate.
   *
   * @param interval the time between a node's beacons; zero for none
   * @param fanout the number of peers per beacon
   * @param adoptWithin the time within which a node restarts with a newer revision that it learned
   *     of
   */
  public record Beacons(Duration interval, int fanout, Duration adoptWithin) {

    public static final Beacons OFF = new Beacons(Duration.ZERO, 1, Duration.ofSeconds(30));
  }
}
