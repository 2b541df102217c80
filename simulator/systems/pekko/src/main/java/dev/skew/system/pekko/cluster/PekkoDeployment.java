package dev.skew.system.pekko.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.MeterContext;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.OwnCodeException;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.TimelineSink;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.RunningActor.Kind;
import dev.skew.system.pekko.process.StoredData;
import dev.skew.system.pekko.rewrite.NodeCode;
import dev.skew.system.pekko.settings.PekkoSettings;
import dev.skew.system.pekko.telemetry.KamonExporter;
import dev.skew.system.pekko.telemetry.NodeView;
import dev.skew.world.check.CheckKind;
import dev.skew.world.check.CheckOptions;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.kv.Consistency;
import dev.skew.world.network.Latency;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Endpoints;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The Pekko nodes of one run, and the database that they share. */
public final class PekkoDeployment extends Deployment {

  /** Each node has connections and buffers for every other. */
  private static final int MAX_NODES = 25;

  private static final int BOOT_SAMPLES = 997;

  private final PekkoSettings settings;
  private final NodeCode code;
  private final StoredData database = new StoredData();
  private final Downings downings = new Downings(this);
  private final ClusterChecks clusterChecks;
  private final FinalReads finalReads;
  private final ClusterMeters meters = new ClusterMeters(this);

  public PekkoDeployment(SystemSchema system, Cluster cluster) {
    super(system, cluster);
    this.settings = cluster.scenario().machinery().section(PekkoSettings.class);
    this.code = settings.code();
    this.finalReads =
        new FinalReads(
            cluster, members(), node -> !((PekkoNode) cluster.software(node)).files().isEmpty());
    try {
      requireFewNodes();
      requireAdapterForWorkloads();
      this.clusterChecks = new ClusterChecks(this, settings.invariants());
    } catch (NodeCodeException e) {
      throw CodeFailures.describe("the scenario", 0, e);
    }
  }

  private void requireFewNodes() {
    if (members().size() > MAX_NODES) {
      throw new NodeCodeException(
          "has " + members().size() + " Pekko nodes", "Use at most " + MAX_NODES + ".");
    }
  }

  private void requireAdapterForWorkloads() {
    if (hasWorkloads() && !settings.hasAdapter()) {
      throw new NodeCodeException(
          "has a workload that cannot reach the application",
          "Name a WorkloadAdapter under pekko.adapter, or remove the workload.");
    }
  }

  private boolean hasWorkloads() {
    return cluster.scenario().workloads().stream()
        .anyMatch(workload -> workload.targetName().equals(PekkoSettings.ROLE));
  }

  @Override
  public ServerSoftware install(Topology.Node node) {
    List<String> names = members().stream().map(NodeId::name).toList();
    return new PekkoNode(
        this,
        node.id(),
        settings.specOf(node.id().name(), names),
        cluster.seed().fork("pekko", node.id().name()),
        cluster.newDisk(node.id(), written -> {}));
  }

  /** The start of a JVM varies, which keeps the periodic tasks of the nodes out of step. */
  @Override
  public Latency bootTime(Latency ofMachine) {
    long[] samplesNanos = new long[BOOT_SAMPLES];
    for (int i = 0; i < BOOT_SAMPLES; i++) {
      double share = (i + 0.5) / BOOT_SAMPLES;
      samplesNanos[i] = ofMachine.sampleNanos(share) + Math.round(share * (double) SimTime.SECOND);
    }
    return Latency.empirical(samplesNanos);
  }

  @Override
  public void prepare() {
    cluster
        .trace()
        .on(
            MachineChanged.class,
            (atNanos, changed) -> {
              if (members().contains(changed.node())) {
                clusterChecks.onMachineChanged(changed.node());
              }
            });
    meters.listenTo(cluster.trace());
    if (hasWorkloads()) {
      cluster.history(PekkoSettings.ROLE).observe(finalReads);
      finalReads.schedule();
    }
  }

  /** Skew cannot know which consistency an application promises, so it enforces none. */
  @Override
  public Optional<Checks> checks() {
    Set<CheckKind> kinds = EnumSet.range(CheckKind.LOST_WRITES, CheckKind.CAUSALITY);
    kinds.addAll(List.of(CheckKind.ONE_SINGLETON, CheckKind.ONE_ENTITY));
    if (!settings.invariants().isEmpty()) {
      kinds.add(CheckKind.OWN_INVARIANTS);
    }
    CheckOptions limits = CheckOptions.forReplicas();
    CheckOptions options =
        new CheckOptions(
            kinds,
            Set.of(Consistency.LINEARIZABLE),
            limits.linearizabilityBudget(),
            limits.convergenceBoundNanos(),
            limits.convergenceGraceNanos());
    return Optional.of(new Checks(options, finalReads));
  }

  @Override
  public void attach(CheckSuite suite) {
    clusterChecks.reportTo(suite);
  }

  @Override
  public Exporter exporter(Cluster.Host host, MachineClock clock) {
    return new KamonExporter(
        settings.systemName(),
        () -> running(host.id()).filter(PekkoServer::hasCluster).map(PekkoDeployment::viewOf));
  }

  private static NodeView viewOf(PekkoServer server) {
    return new NodeView(
        server.membership(), server.running(Kind.SHARD), server.running(Kind.ENTITY));
  }

  @Override
  public HealthCheck health() {
    return new ClusterHealth(this);
  }

  @Override
  public RecoveryCheck recoveryCheck() {
    return new ClusterHealth(this);
  }

  @Override
  public @Nullable Meter meter(MeasureType type, MeterContext context) {
    return type instanceof PekkoMeasure measure ? meters.of(measure) : null;
  }

  @Override
  public List<MeasureType> reportedMeasures() {
    return system().measures();
  }

  @Override
  public void narrate(TimelineSink timeline) {
    ClusterTimeline.narrate(cluster.trace(), timeline);
  }

  @Override
  public Optional<NodeId> leader() {
    return ClusterLeader.of(this);
  }

  @Override
  public Endpoints endpoints(Topology.Node client, Endpoints configured) {
    return configured.withLeader(this::leader);
  }

  public Downings downings() {
    return downings;
  }

  /** The process of a node, unless it is down or paused. */
  public Optional<PekkoServer> running(NodeId node) {
    NodeHandle handle = cluster.handle(node);
    boolean isRunning = handle != null && handle.isUp() && !handle.isPaused();
    return isRunning && cluster.process(node) instanceof PekkoServer server
        ? Optional.of(server)
        : Optional.empty();
  }

  /**
   * As with Cluster Bootstrap, the first node forms a cluster once all others answer that they
   * belong to none.
   */
  boolean mayFormCluster(NodeId node) {
    return node.equals(members().get(0))
        && members().stream()
            .filter(other -> !other.equals(node))
            .allMatch(
                other ->
                    cluster.isLinked(node, other)
                        && running(other)
                            .filter(server -> server.membership().self().isEmpty())
                            .isPresent());
  }

  /** The failure is thrown outside the machine's actor, whose supervisor would log it as a bug. */
  void stopRun(String subject, NodeCodeException reason) {
    OwnCodeException failure = CodeFailures.describe(subject, nowNanos(), reason);
    cluster
        .queue()
        .schedule(
            nowNanos(),
            payload -> {
              throw failure;
            },
            null);
  }

  long nowNanos() {
    return cluster.queue().nowNanos();
  }

  NodeCode code() {
    return code;
  }

  StoredData database() {
    return database;
  }

  ClusterChecks clusterChecks() {
    return clusterChecks;
  }
}
