package dev.skew.system.store;

import dev.skew.kernel.Checks;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Trace;
import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.meter.LieWatch;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.MeterContext;
import dev.skew.rehearse.meter.Replicas;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.TimelineSink;
import dev.skew.rehearse.writes.WriteProtocol;
import dev.skew.rehearse.writes.WriteSink;
import dev.skew.rehearse.writes.WriteSource;
import dev.skew.world.check.CausalityInspector.Issue;
import dev.skew.world.check.CheckOptions;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.Untruth;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.Launch;
import dev.skew.world.quorum.OpenConflict;
import dev.skew.world.quorum.StorageEvent;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.quorum.StoreInput;
import dev.skew.world.quorum.StoreLies;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeAddresses;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Revision;
import dev.skew.world.version.Version;
import dev.skew.world.workload.Endpoints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The quorum store of one run. */
final class StoreDeployment extends Deployment implements DeployTargets, WriteSource {

  private final StorePlan plan;
  private final StoreObservation store;
  private final ResurrectionDetector deletions;
  private final StoreHealth health;
  private final Rollouts rollouts;
  private final TerminalClient terminal;
  private double timeoutFactor = 1;
  private Runnable replicaObserver = () -> {};
  private final Map<NodeId, Long> throughputs = new HashMap<>(); // never iterated
  private final Map<NodeId, Long> clientTimestamps = new HashMap<>(); // never iterated
  private final List<Version> versions = new ArrayList<>();

  StoreDeployment(StoreSystem system, Cluster cluster) {
    super(system, cluster);
    plan = StorePlan.of(cluster.scenario().machinery().store(), members());
    store = new StoreObservation(members(), cluster, plan);
    deletions = new ResurrectionDetector(store, plan.settings().engine().isEnabled());
    health = new StoreHealth(store, deletions);
    rollouts = new Rollouts(cluster.queue(), this);
    terminal = new TerminalClient(cluster, plan);
    if (isLikeCassandra()) {
      store.expectClosedPorts();
    }
    LieWatch lies = cluster.lies();
    Trace trace = cluster.trace();
    trace.on(
        StorageEvent.TombstoneExpired.class,
        (atNanos, event) -> deletions.onExpired(event.tombstone()));
    trace.on(StoreEvent.LieTold.class, (atNanos, lie) -> lies.onLie(lie.node()));
    trace.on(
        StoreEvent.ContradictionFound.class,
        (atNanos, found) -> found.peers().forEach(peer -> lies.onSeen(atNanos, peer)));
    trace.on(
        StoreEvent.Accused.class, (atNanos, accused) -> lies.onAccused(atNanos, accused.peer()));
    trace.on(
        StoreEvent.QuarantineDecided.class,
        (atNanos, decided) -> {
          if (decided.isLifted()) {
            lies.onReleased(decided.peer());
          } else {
            lies.onQuarantined(atNanos, decided.peer());
          }
        });
  }

  long monotonicNanos(NodeId node) {
    return cluster.clocks().of(node).monotonicNanos(cluster.queue().nowNanos());
  }

  boolean isLikeCassandra() {
    return cluster.scenario().machinery().store().isLikeCassandra();
  }

  /** As in Cassandra's drivers, a client's timestamps increase even if its clock steps back. */
  private long timestampOf(NodeId client) {
    if (!isStampedByDriver(client)) {
      return 0;
    }
    long wallNanos =
        cluster
            .clocks()
            .of(cluster.guests().machineOf(client))
            .wallNanos(cluster.queue().nowNanos());
    return clientTimestamps.merge(client, wallNanos, (last, now) -> Math.max(last + 1, now));
  }

  /** The terminal has no driver: its requests state their timestamps, if they have any. */
  private boolean isStampedByDriver(NodeId client) {
    return hasClientTimestamps() && !client.equals(cluster.console().address());
  }

  boolean hasClientTimestamps() {
    return cluster.scenario().machinery().store().clientTimestamps();
  }

  TerminalClient terminal() {
    return terminal;
  }

  StorePlan plan() {
    return plan;
  }

  /** The version before the first deploy and that of each deploy; empty before the first. */
  List<Version> versions() {
    return List.copyOf(versions);
  }

  void resetThroughput(NodeId node) {
    throughputs.remove(node);
  }

  /** Replaces a node's configured compaction throughput. */
  void setThroughput(NodeId node, long bytesPerSecond) {
    throughputs.put(node, bytesPerSecond);
  }

  StoreObservation store() {
    return store;
  }

  @Override
  public ServerSoftware install(Topology.Node node) {
    NodeId id = node.id();
    StoreNode initial =
        new StoreNode(
                id,
                plan.settings(),
                plan.ring(),
                cluster.clocks().of(id),
                cluster.seed().fork("store", id.name()).random())
            .with(
                new Launch(
                    Revision.initial(node.version()),
                    cluster.seed().fork("beacons", id.name()).random()));
    boolean hasOptions =
        isLikeCassandra() || ModelFeature.NODE_REPLACEMENT.isIn(cluster.scenario().model());
    String address =
        ModelFeature.VALID_ADDRESSES.isIn(cluster.scenario().model())
            ? NodeAddresses.ofMachine(id)
            : NodeAddresses.withoutCarry(id);
    StoreSoftware software =
        new StoreSoftware(
            image -> cluster.newDisk(id, image),
            initial,
            new StoreInstallation(
                isLikeCassandra(),
                address,
                hasOptions ? StoreInstallation.optionsOf(id, address) : null,
                this::timestampOf,
                ModelFeature.FAULTS_NEED_EFFECT.isIn(cluster.scenario().model()),
                hasOrderAndPeerMetrics()));
    cluster
        .clocks()
        .onSynchronized(
            id, (nowNanos, bound) -> software.node().trueTime().synced(nowNanos, bound));
    return software;
  }

  @Override
  public void install(NodeId node, Revision revision) {
    if (versions.isEmpty()) {
      versions.add(installed(node));
    }
    if (!versions.get(versions.size() - 1).equals(revision.version())) {
      versions.add(revision.version());
    }
    software(node).install(revision);
  }

  @Override
  public Version installed(NodeId node) {
    return software(node).installed();
  }

  @Override
  public Rollouts rollouts() {
    return rollouts;
  }

  @Override
  public Exporter exporter(Cluster.Host host, MachineClock clock) {
    return new StoreExporter(host, cluster.operatingSystem(host.id()), plan, clock);
  }

  @Override
  public Exporter inHouseExporter(Cluster.Host host, MachineClock clock) {
    boolean omitsRemoved = ModelFeature.REMOVED_NODES_UNREPORTED.isIn(cluster.scenario().model());
    StoreInHouseMetrics metrics =
        new StoreInHouseMetrics(node -> !omitsRemoved || !plan().ring().isRemoved(node));
    return InHouseExporter.of(
        host.handle(),
        StoreServer.class,
        (page, server) -> {
          metrics.collect(page, server.node(), clock);
          if (hasOrderAndPeerMetrics()) {
            metrics.collectBacklog(page, server.node(), host.handle().life());
            metrics.collectOrder(page, server.node().counters());
            server.violations().collect(page, clock.virtualNanos());
            metrics.collectPeers(page, host.id(), server.node(), plan.ring().remaining());
          }
        });
  }

  private boolean hasOrderAndPeerMetrics() {
    return ModelFeature.CAUSALITY_AND_PEER_METRICS.isIn(cluster.scenario().model());
  }

  @Override
  public Endpoints endpoints(Topology.Node client, Endpoints configured) {
    return new StoreEndpoints(
        client.id(),
        configured,
        cluster,
        store,
        cluster.scenario().machinery().store().clientFailover());
  }

  @Override
  public WriteProtocol writeProtocol(WriteSink sink) {
    return new StoreWriteProtocol(store, plan, sink);
  }

  @Override
  public DataCopies copies() {
    return new StoreCopies(store, plan, this::software);
  }

  @Override
  public void feed(WriteLedger ledger) {
    StoreLedgerFeed.start(this, cluster, ledger);
  }

  @Override
  public Optional<Checks> checks() {
    return Optional.of(new Checks(CheckOptions.forQuorumStore(), store));
  }

  @Override
  public Optional<Replicas> watchReplicas() {
    String target = system().target().orElseThrow().name();
    return hasKeyspace(each -> each.replication().copies() > 1)
        ? Optional.of(new ReplicaLag(cluster, target, store, plan))
        : Optional.empty();
  }

  @Override
  public void attach(CheckSuite suite) {
    terminal.reportTo(suite);
  }

  @Override
  public RecoveryCheck recoveryCheck() {
    return new StoreRecoveryCheck(this, cluster, deletions.resurrectedRows());
  }

  @Override
  public HealthCheck health() {
    return health;
  }

  @Override
  public @Nullable Meter meter(MeasureType type, MeterContext context) {
    if (type.equals(ResurrectionDetector.RESURRECTED_ROWS)) {
      return deletions.resurrectedRows();
    }
    if (type.equals(ResurrectionDetector.EXPIRED_TOMBSTONES)) {
      return deletions.expiredTombstones();
    }
    if (!(type instanceof Measure measure)) {
      return null;
    }
    return switch (measure) {
      case CONFLICTS -> Meter.events(StoreEvent.ConflictDetected.class);
      case UNRESOLVED_CONFLICTS -> atNanos -> StoreMeters.conflicts(store, OpenConflict::isManual);
      case CONFLICTS_RESOLVED -> StoreMeters.resolved(store);
      case CONFLICT_BACKLOG -> atNanos -> StoreMeters.conflicts(store, conflict -> true);
      case CONFLICTS_AUTO ->
          Meter.events(StoreEvent.ConflictMerged.class, StoreMeters::isMergedByPolicy);
      case CONFLICTS_MANUAL -> StoreMeters.queued();
      case DIVERGENT_KEYS -> atNanos -> StoreMeters.divergentKeys(store).count();
      case COMMIT_WAIT_P99, COMMIT_WAIT_GROWTH ->
          StoreMeters.commitWait(0.99, context.exactSamples());
      case CLOCK_UNCERTAINTY -> StoreMeters.uncertainty(store);
      case UNCERTAINTY_BROKEN -> StoreMeters.uncertaintyViolations(store, cluster.clocks());
      case LOGICAL_CLOCK_REGRESSIONS -> StoreMeters.logicalRegressions(store);
      case VERSIONS -> atNanos -> VersionMeters.versions(store);
      case VERSION_MISMATCH_TIME -> VersionMeters.mismatchTime(store);
      case VERSION_CONVERGENCE_TIME -> VersionMeters.convergenceTime(store);
      case HASH_MISMATCHES -> Meter.events(StoreEvent.StateHashDiffered.class);
      case REPAIR_ROWS_NEEDLESS -> VersionMeters.redundantRows(store);
      case DECODE_FAILURES -> Meter.events(StoreEvent.RowsUndecodable.class);
      case CAUSALITY_REVERSED -> new CausalityMeter(store, Issue.REVERSED);
      case CAUSALITY_IMPOSSIBLE -> new CausalityMeter(store, Issue.IMPOSSIBLE);
      case VECTOR_CLOCK_GAPS -> VectorClockMeters.gaps(store);
      case VECTOR_CLOCK_JUMPS -> VectorClockMeters.jumps(store);
      default -> null;
    };
  }

  @Override
  public Optional<String> whyNotMeasured(MeasureType type) {
    if (type.equals(ResurrectionDetector.RESURRECTED_ROWS)
        || type.equals(ResurrectionDetector.EXPIRED_TOMBSTONES)) {
      return unless(plan.settings().engine().isEnabled(), "set store.storage.enabled to true");
    }
    if (type == Measure.COMMIT_WAIT_P99 || type == Measure.COMMIT_WAIT_GROWTH) {
      return unless(
          hasKeyspace(KeyspaceSettings::isCommitWaiting),
          "no keyspace waits for commits; set commitWait in one");
    }
    if (type == Measure.VECTOR_CLOCK_GAPS || type == Measure.VECTOR_CLOCK_JUMPS) {
      return unless(
          hasKeyspace(each -> !each.versioning().isByTimestamp()),
          "no keyspace has vector clocks; change the versioning of one");
    }
    return Optional.empty();
  }

  private static Optional<String> unless(boolean isMeasured, String reason) {
    return isMeasured ? Optional.empty() : Optional.of(reason);
  }

  private boolean hasKeyspace(Predicate<KeyspaceSettings> condition) {
    return store.keyspaces().stream().anyMatch(condition);
  }

  @Override
  public List<MeasureType> reportedMeasures() {
    List<MeasureType> measures =
        new ArrayList<>(
            List.of(Measure.CONFLICTS, Measure.UNRESOLVED_CONFLICTS, Measure.CONFLICTS_RESOLVED));
    long graceNanos = plan.settings().repair().tombstoneGraceNanos();
    if (plan.settings().engine().isEnabled()
        && graceNanos < cluster.scenario().duration().toNanos()) {
      measures.add(ResurrectionDetector.RESURRECTED_ROWS);
    }
    return measures;
  }

  @Override
  public void narrate(TimelineSink timeline) {
    new StoreTimeline(timeline).listenTo(cluster.trace());
  }

  @Override
  public void onMitigations(List<Mitigation.InForce> active) {
    double factor = 1;
    for (Mitigation.InForce each : active) {
      factor *= each.mitigation() instanceof Mitigation.StoreTimeout timeout ? timeout.factor() : 1;
    }
    if (factor != timeoutFactor) {
      timeoutFactor = factor;
      members().forEach(node -> software(node).scaleTimeouts(timeoutFactor, cluster.isUp(node)));
    }
  }

  @Override
  public void lie(NodeId node, FaultTargets.Dishonesty dishonesty, RandomSource random) {
    Set<Untruth> behaviors = dishonesty.what();
    StoreLies lies =
        new StoreLies(
            dishonesty.probability(),
            behaviors.contains(Untruth.VALUE),
            behaviors.contains(Untruth.STALE),
            behaviors.contains(Untruth.DIGEST));
    software(node).node().lie(lies, random);
  }

  /** Sets how a node compacts; an empty throughput is the configured one. */
  void configureCompaction(NodeId node, boolean isAutomatic, OptionalLong bytesPerSecond) {
    long throughput =
        bytesPerSecond.orElse(
            throughputs.getOrDefault(node, plan.settings().engine().compactionBytesPerSecond()));
    software(node)
        .configureCompaction(
            new StoreInput.CompactionConfigured(isAutomatic, throughput), cluster.isUp(node));
  }

  void wipe(NodeId node) {
    store.expectClosedPorts();
    software(node).wipe();
  }

  /** A command has erased the data of nodes, or a node has left the ring. */
  void onReplicaGone() {
    replicaObserver.run();
  }

  void observeGoneReplicas(Runnable observer) {
    replicaObserver = observer;
  }

  StoreSoftware software(NodeId node) {
    return (StoreSoftware) cluster.software(node);
  }
}
