package dev.skew.rehearse.run;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.Trace;
import dev.skew.kernel.pekko.VirtualActorSystem;
import dev.skew.rehearse.cluster.ClientHost;
import dev.skew.rehearse.cluster.LinkProfiles;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.host.HostSetup;
import dev.skew.world.host.HostSpec;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.MachineSetup;
import dev.skew.world.node.NodeActor;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.node.ServiceProfile;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Builds the cluster of a scenario without starting its machines. */
final class ClusterBuilder {

  /** More than the longest history, and than the age of any object that a host runs. */
  private static final Duration HOST_AGE = Scenario.MAX_HISTORY.plusDays(1).plusHours(2);

  private final Scenario scenario;
  private final Cluster cluster;

  private ClusterBuilder(Cluster cluster) {
    this.scenario = cluster.scenario();
    this.cluster = cluster;
  }

  /** Builds the cluster at time 0; only the actors' setup has run when it returns. */
  static Cluster build(
      Scenario scenario, Seed seed, EventQueue queue, Trace trace, VirtualActorSystem actors) {
    return new ClusterBuilder(new Cluster(scenario, seed, actors, queue, trace)).build();
  }

  private Cluster build() {
    configureLinks();
    for (SystemFactory system : Plugins.of(SystemFactory.class)) {
      if (system.isDeployedIn(scenario)) {
        cluster.add(system.deploy(cluster));
      }
    }
    new ClientBuilder(scenario, cluster.seed(), cluster).build();
    List<Deployment> systems = new ArrayList<>(cluster.deployments());
    systems.sort(Comparator.comparingInt(Deployment::installOrder));
    for (Deployment system : systems) {
      List<Topology.Node> nodes = scenario.topology().withRole(system.system().name());
      for (int i = 0; i < nodes.size(); i++) {
        Topology.Node node = nodes.get(i);
        ServerSoftware software = system.install(node);
        ServiceProfile service = cluster.machines().service(node.id(), i, nodes.size());
        install(node, software, service.withBootTimes(system::bootTime));
      }
      system.connect();
    }
    installOperatingSystems();
    systems.forEach(Deployment::prepare);
    return cluster;
  }

  /** Attaches the nodes to the network, and sets a profile for each non-default link. */
  private void configureLinks() {
    List<Topology.Node> nodes = scenario.topology().nodes();
    for (Topology.Node node : nodes) {
      cluster
          .network()
          .attach(node.id(), node.region(), new ClientHost(node.id(), cluster.network()));
    }
    if (ModelFeature.POWER_LOSS_ENDS_RETRANSMISSION.isIn(scenario.model())) {
      cluster.network().endRetransmissionAtPowerLoss();
    }
    if (scenario.machinery().links().isUniform()) {
      return;
    }
    for (Topology.Node from : nodes) {
      for (Topology.Node to : nodes) {
        var link = scenario.machinery().links().between(from, to);
        if (!from.equals(to) && !link.equals(scenario.machinery().links().standard())) {
          cluster.network().setLinkProfile(from.id(), to.id(), LinkProfiles.profile(link));
        }
      }
    }
  }

  private void install(Topology.Node node, ServerSoftware software, ServiceProfile service) {
    if (node.spare()) {
      cluster.standsBy(node.id());
    }
    NodeHandle handle = new NodeHandle();
    if (ModelFeature.AGED_HOSTS.isIn(scenario.model())) {
      handle.backdate(HOST_AGE.toNanos());
    }
    MachineSetup setup =
        new MachineSetup(
            node.id(),
            node.region(),
            cluster.actors(),
            cluster.queue(),
            cluster.trace(),
            cluster.network(),
            cluster.clocks().of(node.id()),
            service,
            software,
            cluster.seed().fork("machine", node.id().name()).random(),
            handle,
            cluster::stepped,
            cluster.sampling());
    ActorRef<NodeActor.Command> actor =
        cluster.actors().spawn(NodeActor.create(setup), node.id().name());
    cluster.add(new Cluster.Host(node.id(), actor, handle, software));
  }

  private void installOperatingSystems() {
    HostSettings settings = scenario.machinery().section(HostSettings.class);
    List<NodeId> nodes = cluster.members().stream().map(FaultTargets.Member::id).toList();
    List<NodeId> inService = new ArrayList<>();
    cluster.hosts().forEach(host -> inService.add(host.id()));
    inService.removeIf(cluster::isOutside);
    for (Cluster.Host host : cluster.hosts()) {
      NodeId id = host.id();
      HostSpec spec = settings.of(id.name());
      String unit = SystemSchema.of(cluster.members().get(id.index()).role()).unit();
      host.handle()
          .unit()
          .configure(spec.restart(), spec.maxServerFiles(), () -> !cluster.isOutside(id));
      cluster.add(
          id,
          new OperatingSystem(
              new HostSetup(
                  id,
                  unit,
                  spec,
                  Inventories.of(scenario, cluster.seed(), id, spec, inService),
                  host.handle(),
                  host.software(),
                  cluster.network(),
                  nodes,
                  cluster.queue(),
                  cluster.trace(),
                  command -> cluster.tell(id, command))));
    }
  }
}
