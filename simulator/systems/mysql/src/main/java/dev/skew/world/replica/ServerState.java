package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.topology.NodeId;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The durable state of a server, which survives a crash. */
final class ServerState {

  final BinaryLog log;
  final Table table = new Table();
  final Configuration configuration;

  /** The heartbeat table: by {@code server_id}, when that server last wrote, by its clock. */
  final SortedMap<Integer, Long> heartbeats = new TreeMap<>();

  /** The accounts that cannot connect. */
  final Set<Account> lockedAccounts = EnumSet.noneOf(Account.class);

  /** The committed transactions ({@code gtid_executed}). */
  GtidSet executed = GtidSet.EMPTY;

  /** The log is committed up to here. */
  long committedIndex;

  /** The log is on disk, and sent to replicas, up to here. */
  long syncedIndex;

  /** {@code read_only}. */
  boolean readOnly;

  /** Whether only {@code read_only} is on, without {@code super_read_only}. */
  boolean isAdministratorExempt;

  /** The latest {@code CLONE INSTANCE}. */
  @Nullable CloneStatus cloneStatus;

  /** The switchover for which it is read-only, until it learns the outcome. */
  @Nullable Handover handover;

  /** Whether it waits for a clone that will replace this state. */
  boolean rebuilding;

  /** Whether it is a member of the replica set, and so follows a new primary. */
  boolean member = true;

  /** {@code SOURCE_DELAY}. */
  long delayNanos;

  SourceChannel channel;

  /** Where the receiver resumes in the source's log; null if it is found by GTID. */
  @Nullable LogPosition position;

  /** Whether a statement has created the channel, and it has never reached its source. */
  boolean isChannelNew;

  private final ReplicaSettings settings;
  private @Nullable NodeId source;

  ServerState(ReplicaSettings settings, @Nullable NodeId source) {
    this.log = new BinaryLog(settings.log());
    this.delayNanos = settings.delayNanos();
    this.settings = settings;
    this.readOnly = source != null;
    this.configuration = new Configuration(settings.server(), source != null);
    this.channel = SourceChannel.complete(settings);
    this.source = source;
    if (source == null) {
      removeSource();
    }
  }

  /**
   * A switchover, identified by the candidate's session.
   *
   * @param isFinal whether the candidate may take over without another request
   */
  record Handover(NodeId candidate, long session, boolean isFinal) {}

  Optional<NodeId> source() {
    return Optional.ofNullable(source);
  }

  void setSource(@Nullable NodeId newSource) {
    source = newSource;
  }

  /** Sets up the whole channel, as a failover tool does. */
  void provision(NodeId newSource) {
    source = newSource;
    channel = SourceChannel.complete(settings);
    position = null;
    isChannelNew = false;
  }

  /** {@code RESET REPLICA ALL} also removes the credentials and auto-position. */
  void removeSource() {
    source = null;
    if (!settings.server().managedConfiguration()) {
      channel = SourceChannel.UNSET;
      position = LogPosition.UNKNOWN;
    }
  }

  boolean isSuperReadOnly() {
    return readOnly && !isAdministratorExempt;
  }

  /** Marks the next transaction of the log as synced. */
  void syncNext() {
    check(syncedIndex < log.lastIndex(), "transaction %d is not in the log", syncedIndex + 1);
    log.commit(++syncedIndex);
  }

  /** Commits the next transaction of the log. */
  void commitNext() {
    check(committedIndex < syncedIndex, "transaction %d is not on disk", committedIndex + 1);
    LoggedTransaction transaction = log.at(++committedIndex);
    executed = executed.with(transaction.gtid());
    apply(transaction.change(), transaction.wallNanos(), transaction.bytes());
  }

  void apply(RowChange change, long wallNanos, int bytes) {
    if (change.target() == RowChange.Target.KV) {
      table.commit(change, bytes);
    } else if (change.target() == RowChange.Target.HEARTBEAT) {
      heartbeats.compute(
          Integer.valueOf(change.key()),
          (id, former) -> change.value() == null ? null : Long.valueOf(wallNanos));
    }
  }

  boolean has(RowChange.Target target, String key) {
    return target == RowChange.Target.KV
        ? table.has(key)
        : heartbeats.containsKey(Integer.valueOf(key));
  }

  /**
   * The transactions that replicas may have: committed ones and those that await an acknowledgment.
   */
  GtidSet synced() {
    GtidSet synced = executed;
    for (long index = committedIndex + 1; index <= syncedIndex; index++) {
      synced = synced.with(log.at(index).gtid());
    }
    return synced;
  }

  /**
   * Whether a replica's rows differ in a way that its missing transactions do not explain. It is
   * false if some of those are purged, because that makes it undecidable.
   */
  boolean differsFrom(ServerState replica) {
    Set<String> inFlight = new HashSet<>(); // never iterated
    long missing = synced().countOutside(replica.executed);
    for (long index = syncedIndex; missing > 0 || index > committedIndex; index--) {
      if (log.isEmptyUpTo(index)) {
        return false;
      }
      LoggedTransaction transaction = log.at(index);
      boolean isMissing = !replica.executed.contains(transaction.gtid());
      missing -= isMissing ? 1 : 0;
      if (isMissing || index > committedIndex) {
        inFlight.add(transaction.change().key());
      }
    }
    return table.differsFrom(replica.table, inFlight);
  }

  /** When the last committed transaction of the log was first committed, by that server's clock. */
  OptionalLong newestCommitWallNanos() {
    return log.isEmptyUpTo(committedIndex)
        ? OptionalLong.empty()
        : OptionalLong.of(log.at(committedIndex).wallNanos());
  }

  /** Crash recovery, which commits every transaction in the surviving log (manual 5.4.4). */
  void recover(long survivingIndex) {
    isAdministratorExempt = false;
    log.truncate(Math.max(survivingIndex, syncedIndex));
    while (committedIndex < log.lastIndex()) {
      if (syncedIndex == committedIndex) {
        syncNext();
      }
      commitNext();
    }
  }

  void replaceBy(ReplicaMessage.CloneData copy) {
    table.replace(copy.rows());
    executed = copy.executed();
    log.reset(copy.executed());
    committedIndex = log.lastIndex();
    syncedIndex = committedIndex;
    heartbeats.clear();
    heartbeats.putAll(copy.tables().heartbeats());
  }
}
