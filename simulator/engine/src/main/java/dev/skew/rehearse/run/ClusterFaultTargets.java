package dev.skew.rehearse.run;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.LeapHandling;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.node.NodeActor;
import dev.skew.world.node.WalDisk;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.ClientActor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** Applies faults to a cluster's links, machines, disks, clocks and clients. */
final class ClusterFaultTargets implements FaultTargets {

  private final Cluster cluster;
  private final Seed seed;
  private final LinkFaults linkFaults;

  private final Map<NodeId, RandomSource> byzantineRandoms = new TreeMap<>();

  ClusterFaultTargets(Cluster cluster, Seed seed) {
    this.cluster = cluster;
    this.seed = seed;
    this.linkFaults = new LinkFaults(cluster.network(), cluster.scenario().model());
  }

  @Override
  public List<Member> members() {
    return cluster.members();
  }

  @Override
  public Optional<NodeId> leader() {
    return electing()
        .findFirst()
        .map(Stream::of)
        .orElseGet(this::selectable)
        .flatMap(each -> each.leader().stream())
        .findFirst();
  }

  @Override
  public Optional<NodeId> leader(String role) {
    return selectable()
        .filter(each -> each.system().hasLeader() && !each.members().isEmpty())
        .filter(each -> each.system().name().equals(role))
        .findFirst()
        .map(Deployment::leader)
        .orElseGet(this::leader);
  }

  @Override
  public boolean sharesSelections() {
    return cluster.scenario().model().sharesSelections();
  }

  @Override
  public boolean knowsAllNames() {
    return ModelFeature.STRICT_NAMES.isIn(cluster.scenario().model());
  }

  @Override
  public boolean pausesClients() {
    return ModelFeature.PAUSED_CLIENTS.isIn(cluster.scenario().model());
  }

  private Stream<Deployment> selectable() {
    boolean selectsPrimaries = cluster.scenario().model().selectsPrimaries();
    return cluster.deployments().stream()
        .filter(
            each -> selectsPrimaries || each.system().hasLeader() == each.system().electsLeader());
  }

  private Stream<Deployment> electing() {
    return cluster.deployments().stream()
        .filter(each -> each.system().electsLeader() && !each.members().isEmpty());
  }

  @Override
  public boolean hasCauses() {
    return cluster.scenario().machinery().section(HostSettings.class).causes();
  }

  @Override
  public List<String> workloads() {
    return List.copyOf(cluster.workloads());
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return cluster.find(type);
  }

  /** A process that is booting or about to restart counts as up. */
  @Override
  public boolean isUp(NodeId node) {
    return cluster.isUpOrBooting(node) || cluster.isRestarting(node);
  }

  @Override
  public Mending impair(NetworkFault fault, Links links) {
    return linkFaults.add(fault, links);
  }

  @Override
  public void crash(NodeId node, NodeFault.CrashKind kind) {
    boolean powerLost = kind != NodeFault.CrashKind.KILL;
    boolean torn = kind == NodeFault.CrashKind.TORN;
    cluster.tell(node, new NodeActor.Crash(powerLost, torn));
  }

  @Override
  public void restart(NodeId node) {
    cluster.tell(node, new NodeActor.Start());
  }

  @Override
  public void pause(NodeId node) {
    setPaused(node, /* isPaused= */ true);
  }

  @Override
  public void resume(NodeId node) {
    setPaused(node, /* isPaused= */ false);
  }

  private void setPaused(NodeId node, boolean isPaused) {
    if (cluster.handle(node) != null) {
      cluster.tell(node, isPaused ? new NodeActor.Pause() : new NodeActor.Resume());
      return;
    }
    cluster.clientHost(node).setPaused(isPaused);
  }

  @Override
  public void slow(NodeId node, double factor) {
    cluster.tell(node, new NodeActor.SlowDown(factor));
  }

  @Override
  public boolean keepsOnDisk(NodeId node) {
    return cluster.software(node).isStateful();
  }

  @Override
  public void disk(NodeId node, DiskState state) {
    WalDisk<?> disk = cluster.disk(node);
    disk.slowSyncs(state.syncLatency().toNanos());
    disk.stall(state.stalled());
    if (state.full() && !disk.isFull()) {
      cluster.operatingSystem(node).storage().onFilling();
    }
    disk.fill(state.full());
  }

  @Override
  public void drift(NodeId node, double ppm) {
    cluster.clocks().addDrift(node, ClockProfile.ppbOfPpm(ppm));
  }

  @Override
  public void jump(NodeId node, Duration by) {
    cluster.clocks().step(node, by.toNanos());
  }

  @Override
  public void leap(NodeId node, TimeFault.LeapMode mode) {
    LeapHandling handling =
        switch (mode) {
          case REPEAT -> LeapHandling.REPEAT;
          case STEP -> LeapHandling.STEP;
          case SMEAR -> LeapHandling.SMEAR;
          case IGNORE -> LeapHandling.IGNORE;
        };
    cluster.clocks().leap(node, handling);
  }

  @Override
  public void ntp(NodeId node, NtpCondition condition) {
    cluster.clocks().ntp(node, condition.reachable(), condition.serverError().toNanos());
  }

  @Override
  public void syncClock(NodeId node) {
    cluster.clocks().syncNow(node);
  }

  @Override
  public void lie(NodeId node, Dishonesty behavior) {
    RandomSource stream =
        byzantineRandoms.computeIfAbsent(node, id -> seed.fork("lies", id.name()).random());
    cluster.deployment(members().get(node.index()).role()).lie(node, behavior, stream);
  }

  @Override
  public void workload(String name, double factor) {
    for (ActorRef<ClientActor.Command> client : cluster.clients(name)) {
      if (factor > 0) {
        client.tell(new ClientActor.ScaleLoad(factor));
      }
      client.tell(new ClientActor.Silence(factor == 0));
    }
  }

  @Override
  public void mitigate(List<Mitigation.InForce> active) {
    cluster.cordon(
        active.stream()
            .filter(each -> each.mitigation() instanceof Mitigation.Cordon)
            .flatMap(each -> each.nodes().stream())
            .collect(Collectors.toSet()));
    for (String workload : cluster.workloads()) {
      ClientActor.Command stretch = new ClientActor.StretchTimeouts(clientFactor(workload, active));
      cluster.clients(workload).forEach(client -> client.tell(stretch));
    }
    cluster.deployments().forEach(each -> each.onMitigations(active));
  }

  private static double clientFactor(String workload, List<Mitigation.InForce> active) {
    double factor = 1;
    for (Mitigation.InForce each : active) {
      if (each.mitigation() instanceof Mitigation.ClientTimeout timeout
          && (timeout.workload().isEmpty() || timeout.workload().equals(workload))) {
        factor *= timeout.factor();
      }
    }
    return factor;
  }
}
