package dev.skew.rehearse.run;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.cluster.ClientHost;
import dev.skew.rehearse.cluster.ClientProcess;
import dev.skew.rehearse.lock.LeasedLocks;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Update;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.ConfiguredEndpoints;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.LedgerSource;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Arrival;
import dev.skew.world.workload.ClientActor;
import dev.skew.world.workload.ClientCounters;
import dev.skew.world.workload.ClientSetup;
import dev.skew.world.workload.DailyCurve;
import dev.skew.world.workload.KeySkew;
import dev.skew.world.workload.KeySpace;
import dev.skew.world.workload.OperationMix;
import dev.skew.world.workload.RequestPolicy;
import dev.skew.world.workload.TargetPolicy;
import dev.skew.world.workload.UpdateCounters;
import dev.skew.world.workload.UpdateSetup;
import dev.skew.world.workload.WorkloadProfile;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** Distributes a scenario's workloads evenly over its client nodes. */
record ClientBuilder(Scenario scenario, Seed seed, Cluster cluster) {

  void build() {
    for (Topology.Node node : scenario.topology().withRole(Topology.CLIENT)) {
      ClientHost host = new ClientHost(node.id(), cluster.network());
      cluster.network().attach(node.id(), node.region(), host);
      cluster.clientControls().addHost(node.id(), host);
      for (Workload workload : scenario.workloads()) {
        if (runsOn(workload, node)) {
          spawn(workload, node, host);
        }
      }
    }
  }

  private void spawn(Workload workload, Topology.Node node, ClientHost host) {
    WorkloadTarget target = target(workload);
    Deployment system = cluster.deployment(target.role());
    Optional<UpdateSetup> updates =
        workload.update().map(each -> updates(workload, each, node.id(), host));
    int slot = host.nextIndex();
    NodeId self = WorkloadScope.clientId(workload.name(), node.id());
    String name = self.name();
    ClientCounters counters =
        new ClientCounters(
            updates.map(UpdateSetup::counters), ModelFeature.CLIENT_ERRORS.isIn(scenario.model()));
    cluster.addClientProcess(
        new ClientProcess(
            node.id(), slot, workload.name(), target.destination(scenario, workload), counters));
    Seed own = seed.fork("workload", workload.name());
    ClientSetup setup =
        new ClientSetup(
            self,
            profile(workload, clientCount(workload)),
            own,
            cluster.queue(),
            cluster.history(target.name()),
            cluster
                .writeGate()
                .before(
                    host.port(system.protocol(workload, own.fork("protocol", name).random())),
                    target.name(),
                    cluster.queue(),
                    () -> host.client(slot)),
            system.endpoints(
                workload,
                node,
                new ConfiguredEndpoints(cluster, system.entryPoints(workload), node)),
            counters,
            cluster.sampling(),
            updates);
    ActorRef<ClientActor.Command> client =
        cluster.actors().spawn(ClientActor.create(setup, cluster.actors()), "client-" + name);
    host.bind(cluster.actors().target(client));
    cluster.addClient(workload.name(), client);
    scheduleAt(workload.start().toNanos(), client, new ClientActor.Start());
    if (workload.stop() != null) {
      scheduleAt(workload.stop().toNanos(), client, new ClientActor.Stop());
    }
  }

  private UpdateSetup updates(Workload workload, Update update, NodeId address, ClientHost host) {
    UpdateCounters counters = new UpdateCounters();
    Deployment store = cluster.deployment(target(workload).role());
    return new UpdateSetup(
        address,
        update.read(),
        update.work().toNanos(),
        update.retries(),
        key -> LedgerSource.registersOf(store).test(key), // its servers do not exist yet
        () -> cluster.clientControls().guardsOf(workload),
        update.lock().map(any -> new LeasedLocks(cluster, host, address, workload, counters)),
        counters,
        cluster.trace()::record);
  }

  private static WorkloadTarget target(Workload workload) {
    return WorkloadTarget.named(workload.targetName());
  }

  private void scheduleAt(
      long nanos, ActorRef<ClientActor.Command> client, ClientActor.Command command) {
    cluster.queue().schedule(nanos, cluster.actors().target(client), command);
  }

  /** The number of client nodes that run a workload. */
  private int clientCount(Workload workload) {
    List<Topology.Node> clients = scenario.topology().withRole(Topology.CLIENT);
    return (int) clients.stream().filter(node -> runsOn(workload, node)).count();
  }

  private static boolean runsOn(Workload workload, Topology.Node node) {
    return workload.region() == null || workload.region().equals(node.region());
  }

  private WorkloadProfile profile(Workload workload, int clientCount) {
    Workload.Requests requests = workload.requests();
    return new WorkloadProfile(
        workload.name(),
        arrival(workload.arrival(), clientCount),
        new KeySpace(
            workload.keys().prefix(), workload.keys().count(), skew(workload.keys().skew())),
        mix(workload.mix()),
        target(workload).context(workload.carryContext(), workload.waitForPosition()),
        target(workload).routing(route(workload.route())),
        new RequestPolicy(
            requests.timeout().toNanos(),
            requests.retries(),
            requests.backoff().toNanos(),
            (int) requests.valueBytes(),
            requests.critical(),
            requests.work().toNanos()));
  }

  private Arrival arrival(Workload.Arrival arrival, int clientCount) {
    int sessions = Math.max(1, arrival.sessions() / clientCount);
    if (arrival instanceof Workload.Arrival.Open open) {
      return new Arrival.OpenLoop(
          open.perSecond() / open.weight() / clientCount,
          sessions,
          sample(open),
          open.daily().map(daily -> daily.curveFrom(scenario.start())).orElse(DailyCurve.FLAT));
    }
    if (arrival instanceof Workload.Arrival.Closed closed) {
      return new Arrival.ClosedLoop(sessions, closed.think().toNanos(), closed.pace().toNanos());
    }
    throw new AssertionError("unknown arrival " + arrival);
  }

  private Arrival.Sample sample(Workload.Arrival.Open open) {
    double maxFullLoad =
        ModelFeature.FULL_TRAFFIC_AT_LIMITS.isIn(scenario.model())
            ? open.fullUpTo() / open.perSecond()
            : Arrival.Sample.NEVER;
    return new Arrival.Sample(open.weight(), maxFullLoad);
  }

  private static KeySkew skew(Workload.Skew skew) {
    if (skew instanceof Workload.Skew.Zipf zipf) {
      return new KeySkew.Zipf(zipf.theta());
    }
    if (skew instanceof Workload.Skew.Hotspot hotspot) {
      return new KeySkew.Hotspot(hotspot.keyShare(), hotspot.operationShare());
    }
    return new KeySkew.Uniform();
  }

  private static OperationMix mix(Workload.Mix mix) {
    return new OperationMix(
        mix.reads(), mix.write(), mix.compareAndSet(), mix.delete(), mix.transaction());
  }

  private TargetPolicy route(Workload.Route route) {
    return switch (route.way()) {
      case ROUND_ROBIN -> new TargetPolicy.RoundRobin();
      case LEADER -> new TargetPolicy.Leader();
      case NEAREST_REGION -> new TargetPolicy.NearestRegion();
      case FIXED -> new TargetPolicy.Fixed(node(route.fixed().orElseThrow()));
    };
  }

  private NodeId node(String name) {
    for (Topology.Node node : scenario.topology().nodes()) {
      if (node.id().name().equals(name)) {
        return node.id();
      }
    }
    throw new AssertionError("no node " + name);
  }
}
