package dev.skew.world.quorum;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Reason;
import dev.skew.world.clock.HybridTimestamp;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.TrueTime;
import dev.skew.world.clock.VectorClock;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Revision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One node of the quorum store (coordinator, replica and hint store), as a state machine from
 * inputs to effects.
 *
 * <p>Its tables are mutable, because copying them would cost more than a step, but all I/O goes
 * through {@link #on}. Time, randomness and the clock are injected. Send {@link StoreInput.Started}
 * first, execute the effects in order, and report messages, timers and disk results as inputs. To
 * crash it, drop its timers and call {@link #afterCrash} with the last record that survived on
 * disk.
 */
public final class StoreNode {

  private final StoreContext context;
  private final CommitLog log;
  private final FailureDetector failureDetector;
  private final HintTable hints;
  private final Replica replica;
  private final WriteCoordinator writes;
  private final ReadCoordinator reads;
  private final AntiEntropy antiEntropy;
  private final SiblingMerger merger;
  private final Quarantine quarantine;
  private final Beacons beacons;
  private final StorageEngine engine;
  private final Repairs repairs;
  private final StoreDispatcher dispatcher;
  private boolean started;
  private long cachedEpoch;
  private List<NodeId> quarantined = List.of();

  /**
   * Creates a node with an empty disk.
   *
   * @param ring shared by all nodes of the store
   * @param random this node's own stream
   */
  public StoreNode(
      NodeId self, StoreSettings settings, HashRing ring, NodeClock clock, RandomSource random) {
    this(new StoreContext(self, settings, ring, clock, random), null, 0);
  }

  private StoreNode(StoreContext context, @Nullable StoreNode previous, long survivingToken) {
    this.context = context;
    this.log =
        previous == null
            ? new CommitLog(context, this::acknowledge)
            : previous.log.afterCrash(survivingToken, context, this::acknowledge);
    this.failureDetector =
        new FailureDetector(
            context,
            previous == null ? 0 : previous.failureDetector.heartbeat(),
            this::onPeerRecovered);
    this.hints = new HintTable(context, log, failureDetector);
    this.engine =
        new StorageEngine(
            context, log, previous == null ? null : previous.engine, this::acknowledge);
    this.replica = new Replica(context, log, hints, failureDetector, engine);
    this.writes = new WriteCoordinator(context, replica, hints, failureDetector, log);
    this.quarantine = new Quarantine(context, replica, log, failureDetector::readmit);
    this.reads = new ReadCoordinator(context, replica, failureDetector, log, quarantine::accuse);
    this.antiEntropy = new AntiEntropy(context, replica, failureDetector, quarantine::accuse);
    this.merger = new SiblingMerger(context, replica, writes);
    this.beacons = new Beacons(context, replica, failureDetector);
    this.repairs =
        new Repairs(context, replica, failureDetector, log, antiEntropy, engine.compactor());
    this.dispatcher =
        new StoreDispatcher(
            context,
            failureDetector,
            hints,
            replica,
            writes,
            reads,
            antiEntropy,
            repairs,
            quarantine,
            beacons,
            new HashMap<>());
  }

  /** Replaces the default startup parameters of a node that has not started yet. */
  public StoreNode with(Launch launch) {
    check(!started, "%s has started already", context.self);
    return new StoreNode(context.with(launch), null, 0);
  }

  /** {@link #afterCrash(long, Revision)} with the current revision. */
  public StoreNode afterCrash(long survivingToken) {
    return afterCrash(survivingToken, revision());
  }

  /**
   * Returns the node's next incarnation, which expects {@link StoreInput.Started}. It has lost all
   * volatile state and uses new message ids and dots.
   *
   * @param survivingToken the last {@link StoreEffect.Append} whose record is on disk; at least the
   *     last one reported as persisted
   * @param installed the revision to start with
   */
  public StoreNode afterCrash(long survivingToken, Revision installed) {
    return new StoreNode(context.nextIncarnation(installed), this, survivingToken);
  }

  /** Sets the time that a slow disk adds to each lookup in an SSTable. */
  public void setDiskDelay(long nanos) {
    engine.setDiskDelay(nanos);
  }

  /**
   * Processes one input.
   *
   * @param nowNanos virtual time
   * @return the effects to execute, in order
   */
  public List<StoreEffect> on(long nowNanos, StoreInput input) {
    context.begin(nowNanos);
    if (input instanceof StoreInput.Received received) {
      dispatcher.onReceived(received);
    } else if (input instanceof StoreInput.Persisted persisted) {
      log.onPersisted(persisted.token());
    } else if (input instanceof StoreInput.Asked asked) {
      dispatcher.onAsked(asked);
    } else if (input instanceof StoreInput.Dropped dropped) {
      dispatcher.onDropped(dropped);
    } else if (input instanceof StoreInput.TimerFired fired) {
      onTimer(fired.token());
    } else if (input instanceof StoreInput.AppendFailed failed) {
      log.onFailed(failed.token());
    } else if (input instanceof StoreInput.Ordered ordered) {
      onOrdered(ordered.order());
    } else if (input instanceof StoreInput.QuarantineOrdered order) {
      quarantine.onOrder(order);
    } else if (input instanceof StoreInput.Started) {
      onStarted();
    } else if (input instanceof StoreInput.Stretched stretched) {
      writes.scaleTimeout(stretched.factor());
      reads.scaleTimeout(stretched.factor());
    } else if (input instanceof StoreInput.Transferred transfer) {
      engine.onTransferred(transfer);
    } else if (input instanceof StoreInput.CompactionConfigured order) {
      engine.compactor().configure(order);
    } else {
      throw new AssertionError("unknown input " + input);
    }
    replica.transfers().update();
    return context.takeEffects();
  }

  /**
   * Sets this node's Byzantine behavior, which survives restarts.
   *
   * @param stream a random stream used only for this behavior
   */
  public void lie(StoreLies lies, RandomSource stream) {
    context.byzantine.configure(lies, stream);
  }

  private void onStarted() {
    check(!started, "%s was started twice in one incarnation", context.self);
    started = true;
    log.start();
    failureDetector.start();
    hints.start();
    replica.start();
    antiEntropy.start();
    merger.start();
    beacons.start();
    engine.start();
    repairs.start();
  }

  private void onOrdered(StoreOrder order) {
    if (order instanceof StoreOrder.Merge merge) {
      merger.onOrder(merge);
    } else if (order instanceof StoreOrder.Handoff handoff) {
      hints.setEnabled(handoff.isEnabled());
    } else if (order instanceof StoreOrder.SetTimeout set && set.isWrite()) {
      writes.scaleTimeout((double) set.nanos() / context.settings.requests().writeTimeoutNanos());
    } else if (order instanceof StoreOrder.SetTimeout set) {
      reads.scaleTimeout((double) set.nanos() / context.settings.requests().readTimeoutNanos());
    } else if (order instanceof StoreOrder.Flush
        || (order instanceof StoreOrder.Drain && context.settings.engine().isEnabled())) {
      engine.flush();
    } else if (order instanceof StoreOrder.Compact compact) {
      keyspaces(compact.keyspace()).forEach(engine.compactor()::requestMajor);
      engine.compactor().schedule();
    } else if (order instanceof StoreOrder.Repair repair) {
      keyspaces(repair.keyspace()).forEach(each -> repairs.request(each, repair.isPrimaryOnly()));
    } else if (order instanceof StoreOrder.Rebuild) {
      keyspaces("").forEach(repairs::requestStream);
    } else if (order instanceof StoreOrder.AnnounceShutdown) {
      failureDetector.announceShutdown();
    }
  }

  /** The position of a keyspace, or all positions for the empty name. */
  private IntStream keyspaces(String name) {
    return IntStream.range(0, context.settings.keyspaces().size())
        .filter(each -> name.isEmpty() || name.equals(context.keyspace(each).name()));
  }

  private void onTimer(long token) {
    if (token > Timers.COMMIT_WAIT) {
      writes.onCommitWaitTimer(token - Timers.COMMIT_WAIT);
      return;
    }
    if (token < 0) {
      reads.stage().onTimer(token);
      return;
    }
    switch ((int) token) {
      case Timers.WRITE_DEADLINE -> writes.onDeadlineTimer();
      case Timers.READ_DEADLINE -> reads.onDeadlineTimer();
      case Timers.SPECULATION -> reads.onSpeculationTimer();
      case Timers.GOSSIP -> failureDetector.onTimer();
      case Timers.HINT_REPLAY -> hints.onTimer();
      case Timers.TREE_EXCHANGE -> antiEntropy.onTimer();
      case Timers.LOG_SYNC -> log.onTimer();
      case Timers.TOMBSTONES -> replica.onTimer();
      case Timers.MERGE -> merger.onTimer();
      case Timers.DECISION -> quarantine.onTimer();
      case Timers.BEACON -> beacons.onTimer();
      case Timers.ADOPTION -> beacons.onAdoptionTimer();
      case Timers.FLUSH_PERIOD -> engine.onFlushPeriod();
      case Timers.FLUSH -> engine.writeChunk();
      case Timers.COMPACTION -> engine.compactor().onTimer();
      case Timers.REPAIR_SCHEDULE -> repairs.onScheduleTimer();
      case Timers.REPAIR_VALIDATION -> repairs.onValidationTimer();
      case Timers.REPAIR_DEADLINE -> repairs.onDeadlineTimer();
      default -> throw new AssertionError("unknown timer " + token);
    }
  }

  private void acknowledge(CommitLog.Ack ack, boolean isStored) {
    if (!isStored || !engine.deferIfBlocked(ack)) {
      dispatcher.acknowledge(ack, isStored);
    }
  }

  private void onPeerRecovered(int place) {
    hints.replay(place);
  }

  /** The clock that commit-wait uses; the node's NTP daemon updates it. */
  public TrueTime trueTime() {
    return context.trueTime;
  }

  /** The newest hybrid timestamp that this node has issued or received. */
  public HybridTimestamp hybridTime() {
    return context.hlc.last();
  }

  /** The revision that this process was started with. */
  public Revision revision() {
    return context.launch.revision();
  }

  public Revision newestRevision() {
    return beacons.newest();
  }

  public NodeStatus status() {
    Compactor compactor = engine.compactor();
    return new NodeStatus(
        hints.isEnabled(),
        reads.timeoutNanos(),
        writes.timeoutNanos(),
        compactor.isAutomatic(),
        compactor.bytesPerSecond(),
        compactor.progress(),
        repairs.isRunning());
  }

  /** A member's newest gossiped heartbeat, or 0 for none. */
  public int heartbeatOf(NodeId member) {
    return failureDetector.heartbeatOf(context.ring.placeOf(member));
  }

  /** Why the latest {@link StoreOrder.Rebuild} has failed; empty if it has not. */
  public Optional<Reason> streamError() {
    return keyspaces("")
        .mapToObj(each -> context.activity.table(each).streamError())
        .filter(error -> !error.isEmpty())
        .findFirst();
  }

  public StoreCounters counters() {
    return context.counters;
  }

  public StoreActivity activity() {
    return context.activity;
  }

  /** Takes time in proportion to the number of keyspaces only. */
  public StorageStatus storage() {
    return new StorageStatus(
        engine.tables(),
        log.savedHintBytes(),
        engine.heapBytes(),
        engine.isFlushing(),
        engine.compactor().isRunning(),
        reads.stage().active(),
        reads.stage().pending(),
        engine.blockedWrites());
  }

  /** Deletes the rows, hints and SSTables of a crashed node, before {@link #afterCrash}. */
  public void wipe() {
    log.wipe();
    engine.wipe();
  }

  /** The unmerged conflicts that this node owns. */
  public List<OpenConflict> openConflicts() {
    return replica.openConflicts();
  }

  /**
   * The number of each member's writes that this node's rows cover, across the member's
   * incarnations.
   */
  public Map<NodeId, Long> knownEvents() {
    VectorClock known = VectorClock.EMPTY;
    for (KeyedRow keyed : rows()) {
      known = known.merge(keyed.row().clock());
    }
    Map<NodeId, Long> events = new TreeMap<>();
    for (int i = 0; i < known.size(); i++) {
      int index = ActorIds.nodeIndexOf(known.actorAt(i));
      long counter = known.counterAt(i);
      context.ring.members().stream()
          .filter(member -> member.index() == index)
          .forEach(member -> events.merge(member, counter, Long::sum));
    }
    return events;
  }

  /** The peers that this node suspects to be down. */
  public List<NodeId> suspects() {
    return context.ring.members().stream()
        .filter(node -> failureDetector.isSuspect(context.ring.placeOf(node)))
        .toList();
  }

  /** The quarantined members, as far as this node knows. */
  public List<NodeId> quarantined() {
    if (cachedEpoch != context.quarantineState.epoch()) {
      cachedEpoch = context.quarantineState.epoch();
      quarantined = context.quarantineState.quarantined().stream().map(context.ring::at).toList();
    }
    return quarantined;
  }

  /** How often this process has caught each member sending false data. */
  public Map<NodeId, Long> accusations() {
    return quarantine.accusations();
  }

  /** The number of quarantine decisions that this node knows of. */
  public long quarantineEpoch() {
    return context.quarantineState.epoch();
  }

  public int hintCount() {
    return hints.size();
  }

  /**
   * The age of the oldest write that this node has yet to get acknowledged by a replica, whether in
   * flight or hinted. Measured on the monotonic clock, so that clock steps do not affect it. It is
   * 0 on a quarantined node, from which peers accept nothing.
   *
   * @param nowNanos virtual time
   */
  public long replicationLagNanos(long nowNanos) {
    if (!started || context.quarantineState.isQuarantined(context.place)) {
      return 0;
    }
    long now = context.clock.monotonicNanos(nowNanos);
    long oldest = Math.min(writes.oldestSentNanos(), hints.oldestMissedNanos());
    return now - Math.min(now, oldest);
  }

  /** The number of keys on this node. */
  public int rowCount() {
    return replica.table().size();
  }

  public Optional<Row> row(String key) {
    return Optional.ofNullable(replica.table().get(key));
  }

  public NodeData data() {
    return new NodeData(log, hints, context.ring.size());
  }

  public KeyspaceSettings keyspaceFor(String key) {
    return context.keyspace(context.settings.keyspaceOf(key));
  }

  public boolean isReplicaOf(String key) {
    return context
        .ring
        .replicasOf(key, keyspaceFor(key).replication().copies())
        .contains(context.self);
  }

  /** The state of a write that it coordinates; empty once that has ended. */
  public Optional<WriteProgress> writeProgress(long id) {
    return writes.progress(id);
  }

  /** The state of the write to which it has last assigned a version. */
  public Optional<WriteProgress> latestWriteProgress() {
    return writes.progressOfLatest();
  }

  /** All local rows, in key insertion order. */
  public List<KeyedRow> rows() {
    return replica.table().rows();
  }

  /** The roots of this node's Merkle trees, which are equal on replicas that are in sync. */
  public List<RangeHash> rangeHashes() {
    List<RangeHash> hashes = new ArrayList<>();
    int ranges = context.ring.rangeCount();
    replica
        .table()
        .trees()
        .forEach(
            (key, tree) -> {
              if (tree.root() != 0) { // 0 means empty
                String keyspace = context.keyspace(key / ranges).name();
                hashes.add(new RangeHash(keyspace, key % ranges, tree.root()));
              }
            });
    return hashes;
  }

  /**
   * A single hash of {@link #rangeHashes}, which the truth audit compares if all nodes replicate
   * all keys.
   */
  public long hashRollup() {
    long rollup = 0;
    for (RangeHash hash : rangeHashes()) {
      rollup ^= Hashing.combine(Hashing.of(hash.keyspace()) + hash.range(), hash.root());
    }
    return rollup;
  }

  /** The root of the hash tree over one range. */
  public record RangeHash(String keyspace, int range, long root) {}

  /** Estimated heap of rows, hints, requests in progress and the state of peers. */
  public long estimatedBytes() {
    return replica.table().estimatedBytes()
        + log.estimatedBytes()
        + reads.estimatedBytes()
        + writes.estimatedBytes()
        + engine.estimatedBytes()
        + context.activity.estimatedBytes()
        + dispatcher.forwards().size() * 250L
        + context.ring.size() * 16L;
  }
}
