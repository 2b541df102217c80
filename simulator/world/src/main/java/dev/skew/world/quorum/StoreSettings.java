package dev.skew.world.quorum;

import dev.skew.kernel.SimTime;
import dev.skew.world.clock.TrueTime;
import dev.skew.world.version.BeaconSettings;
import dev.skew.world.version.Releases;
import java.util.List;

/**
 * The configuration that all nodes of a store share.
 *
 * @param keyspaces the keyspaces, at least one; the first is the default for keys without a known
 *     prefix
 * @param vnodes tokens per node on the ring (Cassandra 4: 16)
 * @param software the releases and how they are rolled out
 * @param byzantine the handling of Byzantine nodes
 */
public record StoreSettings(
    List<KeyspaceSettings> keyspaces,
    int vnodes,
    Requests requests,
    Repair repair,
    Detection detection,
    Storage storage,
    Stamps stamps,
    Software software,
    Byzantine byzantine,
    EngineSettings engine) {

  /** Creates settings without a storage engine. */
  public StoreSettings(
      List<KeyspaceSettings> keyspaces,
      int vnodes,
      Requests requests,
      Repair repair,
      Detection detection,
      Storage storage,
      Stamps stamps,
      Software software,
      Byzantine byzantine) {
    this(
        keyspaces,
        vnodes,
        requests,
        repair,
        detection,
        storage,
        stamps,
        software,
        byzantine,
        EngineSettings.OFF);
  }

  public StoreSettings {
    keyspaces = List.copyOf(keyspaces);
    if (keyspaces.isEmpty()) {
      throw new IllegalArgumentException("a store needs at least one keyspace");
    }
    for (int i = 0; i < keyspaces.size(); i++) {
      for (int j = 0; j < i; j++) {
        if (keyspaces.get(i).name().equals(keyspaces.get(j).name())) {
          throw new IllegalArgumentException(
              "keyspace " + keyspaces.get(i).name() + " is defined twice");
        }
      }
    }
    if (vnodes < 1 || vnodes > 1024) {
      throw new IllegalArgumentException("vnodes must be between 1 and 1024, got " + vnodes);
    }
  }

  public static StoreSettings of(KeyspaceSettings... keyspaces) {
    return new StoreSettings(
        List.of(keyspaces),
        16,
        Requests.DEFAULT,
        Repair.DEFAULT,
        Detection.DEFAULT,
        Storage.DEFAULT,
        Stamps.DEFAULT,
        Software.DEFAULT,
        Byzantine.DEFAULT);
  }

  public StoreSettings withVnodes(int count) {
    return new StoreSettings(
        keyspaces, count, requests, repair, detection, storage, stamps, software, byzantine,
        engine);
  }

  public StoreSettings with(Requests other) {
    return new StoreSettings(
        keyspaces, vnodes, other, repair, detection, storage, stamps, software, byzantine, engine);
  }

  public StoreSettings with(Repair other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, other, detection, storage, stamps, software, byzantine,
        engine);
  }

  public StoreSettings with(Detection other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, repair, other, storage, stamps, software, byzantine, engine);
  }

  public StoreSettings with(Storage other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, repair, detection, other, stamps, software, byzantine, engine);
  }

  public StoreSettings with(Stamps other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, repair, detection, storage, other, software, byzantine,
        engine);
  }

  public StoreSettings with(Software other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, repair, detection, storage, stamps, other, byzantine, engine);
  }

  public StoreSettings with(Byzantine other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, repair, detection, storage, stamps, software, other, engine);
  }

  public StoreSettings with(EngineSettings other) {
    return new StoreSettings(
        keyspaces, vnodes, requests, repair, detection, storage, stamps, software, byzantine,
        other);
  }

  /** Whether responses are compared to detect Byzantine nodes. */
  boolean detectsByzantine() {
    return byzantine.detects();
  }

  /** The highest replication factor of any keyspace. */
  int maxCopies() {
    int max = 1;
    for (KeyspaceSettings keyspace : keyspaces) {
      max = Math.max(max, keyspace.replication().copies());
    }
    return max;
  }

  public KeyspaceSettings keyspaceFor(String key) {
    return keyspaces.get(keyspaceOf(key));
  }

  int keyspaceOf(String key) {
    int colon = key.indexOf(':');
    if (colon > 0) {
      for (int i = 1; i < keyspaces.size(); i++) {
        String name = keyspaces.get(i).name();
        if (name.length() == colon && key.startsWith(name)) {
          return i;
        }
      }
    }
    return 0;
  }

  /**
   * The coordinator's timeouts and limits (Cassandra: write 2 s, read 5 s, speculative retry after
   * the 99th percentile).
   *
   * @param speculativeRetryNanos the delay before a read queries one more replica; 0 for never
   * @param maxSiblings a blind write to a row with this many versions is rejected (Riak: 100)
   */
  public record Requests(
      long writeTimeoutNanos, long readTimeoutNanos, long speculativeRetryNanos, int maxSiblings) {

    public static final Requests DEFAULT =
        new Requests(2 * SimTime.SECOND, 5 * SimTime.SECOND, 50 * SimTime.MILLISECOND, 100);

    public Requests {
      requirePositive("write timeout", writeTimeoutNanos);
      requirePositive("read timeout", readTimeoutNanos);
      requireNonNegative("speculative retry", speculativeRetryNanos);
      requirePositive("sibling limit", maxSiblings);
    }
  }

  /**
   * How stale replicas are repaired.
   *
   * @param isReadRepairBlocking whether a read repairs the queried replicas before it responds, so
   *     that quorum reads are monotonic (Cassandra 4's BLOCKING)
   * @param backgroundReadChance the probability that a read queries all replicas and repairs stale
   *     ones after responding (Cassandra 3's read_repair_chance)
   * @param tombstoneGraceNanos how long a tombstone is kept, by the node's wall clock
   * @param scheduleNanos the interval between repairs of a node's primary ranges; 0 for none
   */
  public record Repair(
      boolean isReadRepairBlocking,
      double backgroundReadChance,
      Hints hints,
      Trees trees,
      long tombstoneGraceNanos,
      long scheduleNanos) {

    public static final Repair DEFAULT =
        new Repair(true, 0.1, Hints.DEFAULT, Trees.DEFAULT, 10 * 24 * 60 * SimTime.MINUTE);

    /** Creates settings without scheduled repairs. */
    public Repair(
        boolean isReadRepairBlocking,
        double backgroundReadChance,
        Hints hints,
        Trees trees,
        long tombstoneGraceNanos) {
      this(isReadRepairBlocking, backgroundReadChance, hints, trees, tombstoneGraceNanos, 0);
    }

    public Repair {
      if (!(backgroundReadChance >= 0 && backgroundReadChance <= 1)) {
        throw new IllegalArgumentException(
            "background read repair probability must be between 0 and 1, got "
                + backgroundReadChance);
      }
      requireNonNegative("tombstone grace", tombstoneGraceNanos);
      requireNonNegative("repair schedule", scheduleNanos);
    }
  }

  /**
   * Hinted handoff.
   *
   * @param windowNanos the longest peer downtime during which hints are stored (Cassandra: 3 h); 0
   *     disables hints
   * @param replayIntervalNanos how often hints are sent to recovered peers
   * @param batch the number of hints sent to one peer at a time
   */
  public record Hints(long windowNanos, long replayIntervalNanos, int batch) {

    public static final Hints DEFAULT = new Hints(180 * SimTime.MINUTE, 10 * SimTime.SECOND, 128);

    public static final Hints OFF = new Hints(0, 10 * SimTime.SECOND, 128);

    public Hints {
      requireNonNegative("hint window", windowNanos);
      requirePositive("hint replay interval", replayIntervalNanos);
      requirePositive("hint batch", batch);
    }
  }

  /**
   * Anti-entropy.
   *
   * @param leaves the leaves per tree, a power of two
   * @param exchangeIntervalNanos the interval at which a node compares one key range with one peer;
   *     0 disables it
   */
  public record Trees(int leaves, long exchangeIntervalNanos) {

    public static final Trees DEFAULT = new Trees(32, SimTime.SECOND);

    public static final Trees OFF = new Trees(32, 0);

    public Trees {
      if (leaves < 2 || leaves > 1024 || Integer.bitCount(leaves) != 1) {
        throw new IllegalArgumentException(
            "leaves must be a power of two from 2 to 1024, got " + leaves);
      }
      requireNonNegative("exchange interval", exchangeIntervalNanos);
    }
  }

  /**
   * Failure detection, by stalled gossip heartbeats (Cassandra convicts after about 18 intervals at
   * its default phi of 8) or unanswered requests (Dynamo section 4.8.3), whichever comes first.
   *
   * @param fanout the number of live peers per gossip round
   * @param suspectAfterNanos the time without a new heartbeat that makes a peer suspect
   * @param missedLimit the consecutive unanswered requests that make a peer suspect; 0 for never
   */
  public record Detection(
      long gossipIntervalNanos, int fanout, long suspectAfterNanos, int missedLimit) {

    public static final Detection DEFAULT =
        new Detection(SimTime.SECOND, 1, 18 * SimTime.SECOND, 3);

    public Detection {
      requirePositive("gossip interval", gossipIntervalNanos);
      requirePositive("gossip fanout", fanout);
      requirePositive("suspicion delay", suspectAfterNanos);
      requireNonNegative("missed limit", missedLimit);
    }
  }

  /**
   * The commit log.
   *
   * @param isPeriodic whether to acknowledge before the sync (Cassandra's default, every 10 s), so
   *     that a crash loses acknowledged writes; otherwise the acknowledgment waits for the sync
   *     (batch mode)
   * @param periodNanos the sync interval, in either mode, for records that are not awaited, such as
   *     hints
   */
  public record Storage(boolean isPeriodic, long periodNanos) {

    public static final Storage DEFAULT = new Storage(/* isPeriodic= */ false, 10 * SimTime.SECOND);

    public static final Storage PERIODIC = new Storage(/* isPeriodic= */ true, 10 * SimTime.SECOND);

    public Storage {
      requirePositive("sync period", periodNanos);
    }
  }

  /**
   * The source of timestamps.
   *
   * @param authority the index, in the member list, of the node that issues db-timestamps
   * @param maxOffsetNanos the maximum expected clock offset (CockroachDB: 500 ms), which caps
   *     commit-wait for hybrid timestamps
   * @param errorNanos the clock error that commit-wait assumes after a synchronization
   * @param driftBoundPpb the assumed growth rate of that error
   */
  public record Stamps(int authority, long maxOffsetNanos, long errorNanos, long driftBoundPpb) {

    public static final Stamps DEFAULT =
        new Stamps(0, 500 * SimTime.MILLISECOND, SimTime.MILLISECOND, TrueTime.SPANNER_DRIFT_PPB);

    public Stamps {
      requireNonNegative("authority", authority);
      requireNonNegative("maximum clock offset", maxOffsetNanos);
      requireNonNegative("clock error", errorNanos);
      requireNonNegative("drift bound", driftBoundPpb);
    }
  }

  /** The software releases and how they spread between nodes. */
  public record Software(Releases releases, BeaconSettings beacons) {

    public static final Software DEFAULT = new Software(Releases.ALIKE, BeaconSettings.OFF);
  }

  /**
   * The handling of Byzantine nodes.
   *
   * @param detects whether reads compare the replicas' values for each write and quarantine faulty
   *     nodes; costs no messages while all nodes are correct
   * @param masking f: a value is returned only if f + 1 replicas have it first hand
   */
  public record Byzantine(boolean detects, int masking) {

    public static final Byzantine DEFAULT = new Byzantine(/* detects= */ true, 0);

    public static final Byzantine OFF = new Byzantine(/* detects= */ false, 0);

    public Byzantine {
      requireNonNegative("number of masked Byzantine nodes", masking);
      if (masking > 0 && !detects) {
        throw new IllegalArgumentException("masking requires Byzantine detection to be enabled");
      }
    }

    /**
     * The witnesses that a value needs: at least f + 1, so that one is correct, and at least 2, so
     * that one replica alone cannot convict another.
     */
    int witnessesNeeded() {
      return Math.max(2, masking + 1);
    }
  }

  private static void requirePositive(String name, long value) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " must be positive, got " + value);
    }
  }

  private static void requireNonNegative(String name, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(name + " must not be negative, got " + value);
    }
  }
}
