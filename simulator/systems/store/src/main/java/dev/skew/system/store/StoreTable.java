package dev.skew.system.store;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.StoreSettings.CommitLog;
import dev.skew.rehearse.scenario.StoreSettings.Keyspace;
import dev.skew.rehearse.scenario.StoreSettings.Like;
import dev.skew.rehearse.scenario.StoreSettings.Merge;
import dev.skew.rehearse.scenario.StoreSettings.Repair;
import dev.skew.rehearse.scenario.StoreSettings.Uncertainty;
import dev.skew.rehearse.scenario.StoreSettings.Versioning;
import dev.skew.rehearse.scenario.Values;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;

/** The fields of {@code store}. */
final class StoreTable {

  private static final Shape<Duration> TIMER =
      Scalars.duration(Duration.ofMillis(1), Duration.ofHours(1));

  private static final Field<Keyspace, String> KEYSPACE_NAME =
      Field.required(
          "name",
          Scalars.name("a name"),
          Keyspace::name,
          "Keyspace name; keys are prefixed with it and a colon.");
  private static final Field<Keyspace, Versioning> VERSIONING =
      Field.of(
          "versioning",
          Shapes.choice(Versioning.values()),
          Keyspace::versioning,
          "Scheme used to order versions of a key.");
  private static final Field<Keyspace, Integer> REPLICAS =
      Field.of("replicas", Scalars.count(1, 30), Keyspace::replicas, "Replication factor (N).");
  private static final Field<Keyspace, Integer> WRITE_QUORUM =
      Field.of(
          "writeQuorum",
          Scalars.count(1, 30),
          Keyspace::writeQuorum,
          "Write quorum (W). Defaults to a majority of replicas.");
  private static final Field<Keyspace, Integer> READ_QUORUM =
      Field.of(
          "readQuorum",
          Scalars.count(1, 30),
          Keyspace::readQuorum,
          "Read quorum (R). Defaults to a majority of replicas.");
  private static final Field<Keyspace, Boolean> SLOPPY =
      Field.of(
          "sloppyQuorum",
          Scalars.BOOLEAN,
          Keyspace::sloppyQuorum,
          "Use fallback nodes for replicas that are marked down.");
  private static final Field<Keyspace, Boolean> COMMIT_WAIT =
      Field.of(
          "commitWait",
          Scalars.BOOLEAN,
          Keyspace::commitWait,
          "Delay each write until its timestamp has passed on every clock.");
  private static final Field<Keyspace, Merge> MERGE =
      Field.of(
          "merge",
          Shapes.choice(Merge.values()),
          Keyspace::merge,
          "Sibling merge policy, applied every second. Undecidable conflicts are queued for"
              + " an operator.");
  private static final Field<Keyspace, Integer> MERGE_LIMIT =
      Field.of(
          "mergeLimit",
          Scalars.count(2, 1_000),
          Keyspace::mergeLimit,
          "Maximum values in a union. Larger ones require a manual merge.");
  private static final ObjectShape<Keyspace> KEYSPACE =
      ObjectShape.of("keyspace", Keyspace.DEFAULT, "A set of keys that share a policy.")
          .with(
              KEYSPACE_NAME,
              VERSIONING,
              REPLICAS,
              WRITE_QUORUM,
              READ_QUORUM,
              SLOPPY,
              COMMIT_WAIT,
              MERGE,
              MERGE_LIMIT)
          .check(values -> rejectLargeQuorum(values, WRITE_QUORUM), REPLICAS, WRITE_QUORUM)
          .check(values -> rejectLargeQuorum(values, READ_QUORUM), REPLICAS, READ_QUORUM)
          .check(StoreTable::checkCommitWait, COMMIT_WAIT, VERSIONING)
          .check(StoreTable::checkMerge, MERGE, VERSIONING)
          .check(StoreTable::checkReplicas, REPLICAS)
          .make(StoreTable::keyspace);

  private static final ObjectShape<Repair> REPAIR =
      ObjectShape.of("repair", Repair.DEFAULT, "Replica repair and failure detection.")
          .field(
              "hintedHandoff",
              Scalars.BOOLEAN,
              Repair::hintedHandoff,
              "Store hints on the coordinator for unresponsive replicas.")
          .field(
              "hintWindow",
              Scalars.duration(Duration.ofSeconds(1), Duration.ofDays(31)),
              Repair::hintWindow,
              "Maximum replica downtime for which hints are stored.")
          .field(
              "readRepair",
              Scalars.BOOLEAN,
              Repair::readRepair,
              "Repair stale replicas during reads.")
          .field(
              "antiEntropy",
              Scalars.duration(Duration.ZERO, Duration.ofDays(1)),
              Repair::antiEntropy,
              "Interval between Merkle tree comparisons; 0s disables them.")
          .field(
              "suspectAfter",
              Scalars.duration(Duration.ofMillis(100), Duration.ofHours(1)),
              Repair::suspectAfter,
              "Time without contact before a peer is marked down.")
          .field(
              "gcGrace",
              Scalars.duration(Duration.ofSeconds(1), Duration.ofDays(365)),
              Repair::gcGrace,
              "Lifetime of tombstones. A replica that misses a delete for longer brings the row back.")
          .field(
              "schedule",
              Scalars.duration(Duration.ZERO, Duration.ofDays(31)),
              Repair::schedule,
              "Interval at which each node repairs its primary ranges; 0s disables it.")
          .makeRecord();

  private static final ObjectShape<CommitLog> COMMIT_LOG =
      ObjectShape.of("commit-log", CommitLog.DEFAULT, "Commit log durability.")
          .field(
              "periodic",
              Scalars.BOOLEAN,
              CommitLog::periodic,
              "Acknowledge writes before fsync. A power failure can lose them.")
          .field("period", TIMER, CommitLog::period, "Sync interval in periodic mode.")
          .makeRecord();

  private static final ObjectShape<Uncertainty> UNCERTAINTY =
      ObjectShape.of(
              "uncertainty", Uncertainty.DEFAULT, "Clock error bounds assumed by commit-wait.")
          .field(
              "error",
              Scalars.duration(Duration.ZERO, Duration.ofMinutes(1)),
              Uncertainty::error,
              "Maximum clock error right after synchronization.")
          .field(
              "drift",
              Scalars.rate(0, 500_000),
              Uncertainty::driftPpm,
              "Maximum drift between synchronizations.")
          .makeRecord();

  private static final Field<StoreSettings, Like> LIKE =
      Field.of(
          "like",
          Shapes.choice(Like.values()),
          StoreSettings::like,
          "Database to imitate. `cassandra` changes defaults, failure detection and operations.");
  static final Field<StoreSettings, List<Keyspace>> KEYSPACES =
      Field.of(
              "keyspaces",
              Shapes.list(KEYSPACE, 1, 100),
              StoreSettings::keyspaces,
              "Keyspace definitions. The first is the default keyspace.")
          .inheriting(values -> defaults(values).keyspaces());
  private static final Field<StoreSettings, Integer> VNODES =
      Field.of("vnodes", Scalars.count(1, 1_024), StoreSettings::vnodes, "Ring tokens per node.");
  private static final Field<StoreSettings, Duration> WRITE_TIMEOUT =
      Field.of("writeTimeout", TIMER, StoreSettings::writeTimeout, "Coordinator write timeout.");
  private static final Field<StoreSettings, Duration> READ_TIMEOUT =
      Field.of("readTimeout", TIMER, StoreSettings::readTimeout, "Coordinator read timeout.");
  private static final Field<StoreSettings, Repair> REPAIR_FIELD =
      Field.of("repair", REPAIR, StoreSettings::repair, "Replica repair and failure detection.");
  private static final Field<StoreSettings, CommitLog> COMMIT_LOG_FIELD =
      Field.of("commitLog", COMMIT_LOG, StoreSettings::commitLog, "Commit log durability.");
  private static final Field<StoreSettings, Uncertainty> UNCERTAINTY_FIELD =
      Field.of(
          "uncertainty",
          UNCERTAINTY,
          StoreSettings::uncertainty,
          "Clock error bounds assumed by commit-wait.");

  private static final Field<StoreSettings, Boolean> CLIENT_FAILOVER =
      Field.of(
          "clientFailover",
          Scalars.BOOLEAN,
          StoreSettings::clientFailover,
          "Let clients skip nodes that they cannot reach once gossip reports them down, as Cassandra drivers do.");

  private static final Field<StoreSettings, Boolean> CLIENT_TIMESTAMPS =
      Field.of(
          "clientTimestamps",
          Scalars.BOOLEAN,
          StoreSettings::clientTimestamps,
          "Order last-write-wins writes by the client's clock instead of the coordinator's.");

  static final ObjectShape<StoreSettings> STORE =
      ObjectShape.of("store", StoreSettings.DEFAULT, "Quorum store settings.")
          .with(
              LIKE,
              KEYSPACES,
              VNODES,
              WRITE_TIMEOUT,
              READ_TIMEOUT,
              withDefaults(REPAIR_FIELD),
              withDefaults(COMMIT_LOG_FIELD),
              UNCERTAINTY_FIELD,
              withDefaults(ByzantineTable.BYZANTINE),
              SoftwareTable.BEACONS,
              SoftwareTable.VERSIONS,
              StorageTable.STORAGE,
              CLIENT_FAILOVER,
              CLIENT_TIMESTAMPS)
          .check(StoreTable::checkIntervals, REPAIR_FIELD, StorageTable.STORAGE)
          .unique(KEYSPACES, Keyspace::name, "duplicate keyspace \"%s\"; remove one")
          .check(ByzantineTable::checkMasking, ByzantineTable.BYZANTINE, KEYSPACES)
          .unique(
              SoftwareTable.VERSIONS,
              release -> release.version().toString(),
              "duplicate version \"%s\"; remove one")
          .make(
              values ->
                  new StoreSettings(
                      valueOf(values, KEYSPACES),
                      values.get(VNODES),
                      values.get(WRITE_TIMEOUT),
                      values.get(READ_TIMEOUT),
                      valueOf(values, REPAIR_FIELD),
                      valueOf(values, COMMIT_LOG_FIELD),
                      values.get(UNCERTAINTY_FIELD),
                      valueOf(values, ByzantineTable.BYZANTINE),
                      SoftwareTable.software(values),
                      values.get(StorageTable.STORAGE),
                      valueOf(values, CLIENT_FAILOVER),
                      values.get(LIKE),
                      valueOf(values, CLIENT_TIMESTAMPS)));

  private StoreTable() {}

  private static StoreSettings defaults(Values values) {
    return values.get(LIKE) == Like.CASSANDRA ? StoreSettings.CASSANDRA : StoreSettings.DEFAULT;
  }

  /** Makes {@code like} supply the keys that a map omits. */
  private static <V> Field<StoreSettings, V> withDefaults(Field<StoreSettings, V> field) {
    return field.inheriting(values -> field.get().apply(defaults(values)));
  }

  private static <V> V valueOf(Values values, Field<StoreSettings, V> field) {
    return values.isGiven(field) ? values.get(field) : field.get().apply(defaults(values));
  }

  private static Keyspace keyspace(Values values) {
    int replicas = values.get(REPLICAS);
    int majority = replicas / 2 + 1;
    return new Keyspace(
        values.get(KEYSPACE_NAME),
        values.get(VERSIONING),
        replicas,
        values.isGiven(WRITE_QUORUM) ? values.get(WRITE_QUORUM) : majority,
        values.isGiven(READ_QUORUM) ? values.get(READ_QUORUM) : majority,
        values.get(SLOPPY),
        values.get(COMMIT_WAIT),
        values.get(MERGE),
        values.get(MERGE_LIMIT));
  }

  private static void rejectLargeQuorum(Values values, Field<Keyspace, Integer> quorum) {
    if (values.isGiven(quorum) && values.get(quorum) > values.get(REPLICAS)) {
      values.reject(
          quorum,
          "must be at most the number of replicas, %d, got %d"
              .formatted(values.get(REPLICAS), values.get(quorum)));
    }
  }

  private static void checkReplicas(Values values) {
    values
        .place()
        .later(
            names -> {
              long stores = names.withRole(StoreSystem.ROLE).size();
              if (names.certain() && stores > 0 && values.get(REPLICAS) > stores) {
                values.reject(
                    REPLICAS,
                    "must be at most the number of store nodes, %d, got %d"
                        .formatted(stores, values.get(REPLICAS)));
              }
            });
  }

  private static void checkCommitWait(Values values) {
    if (values.get(COMMIT_WAIT) && !values.get(VERSIONING).isByTimestamp()) {
      values.reject(
          COMMIT_WAIT,
          "requires versioning last-write-wins, hlc or db-timestamp, got "
              + values.get(VERSIONING).label());
    }
  }

  private static void checkMerge(Values values) {
    if (values.get(MERGE) != Merge.MANUAL && values.get(VERSIONING) != Versioning.VECTOR_CLOCK) {
      values.reject(
          MERGE,
          "requires versioning vector-clock; "
              + values.get(VERSIONING).label()
              + " does not keep siblings");
    }
  }

  private static void checkIntervals(Values values) {
    rejectShortInterval(values, REPAIR_FIELD, "schedule", values.get(REPAIR_FIELD).schedule());
    rejectShortInterval(
        values,
        StorageTable.STORAGE,
        "flushPeriod",
        values.get(StorageTable.STORAGE).flushPeriod());
  }

  private static void rejectShortInterval(
      Values values, Field<StoreSettings, ?> field, String key, Duration interval) {
    if (!interval.isZero() && interval.compareTo(Duration.ofSeconds(1)) < 0) {
      values.reject(
          field, key + " must be 0s or at least 1s, got " + Quantities.duration(interval));
    }
  }
}
