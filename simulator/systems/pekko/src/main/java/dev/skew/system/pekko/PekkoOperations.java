package dev.skew.system.pekko;

import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.ServerPorts;
import dev.skew.rehearse.scene.MemberView;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.UnitProcess;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.cluster.PekkoEvent;
import dev.skew.system.pekko.cluster.PekkoServer;
import dev.skew.system.pekko.fault.MemberAction;
import dev.skew.system.pekko.fault.MemberCommands;
import dev.skew.system.pekko.management.ManagementApi;
import dev.skew.system.pekko.process.NodeSpec;
import dev.skew.system.pekko.process.RunningActor;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.network.Channel;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the Pekko nodes offer to an operator. */
interface PekkoOperations extends SimulatedSystem {

  /** Where the application serves the workloads, in a protocol that the shell does not speak. */
  int CLIENT_PORT = 8101;

  @Override
  default Optional<ServerPorts> ports(NodeId node, Names names) {
    return Optional.of(
        ServerPorts.ofStore(
            CLIENT_PORT,
            Map.of(Channel.PEER_CONTROL, NodeSpec.PORT, Channel.PEER_MESSAGE, NodeSpec.PORT)));
  }

  @Override
  default List<Integer> listenPorts() {
    return List.of(CLIENT_PORT, ManagementApi.PORT, NodeSpec.PORT, metricsPort());
  }

  @Override
  default List<Integer> unsupportedPorts() {
    return List.of(CLIENT_PORT, NodeSpec.PORT);
  }

  @Override
  default Map<String, List<UnitProcess>> units(Hosts hosts, NodeId node) {
    OperatingSystem os = hosts.premises().operatingSystem(node);
    UnitProcess jvm =
        new UnitProcess(
            os.serverPid(),
            1,
            "java",
            unit(),
            "/usr/bin/java -jar /opt/pekko/app.jar",
            Math.max(0, hosts.premises().nowNanos() - os.server().startedNanos()),
            UnitProcess.State.WORKING,
            listenPorts(),
            Map.of());
    return Map.of(unit(), os.server().isUp() ? List.of(jvm) : List.of());
  }

  /** The application logs plain text, whose first word is the level. */
  @Override
  default Optional<String> journalMessage(LogRecord logged) {
    return Optional.of(logged.line().level().name() + " " + logged.line().message());
  }

  @Override
  default List<HttpService> httpServices() {
    return List.of(new ManagementApi());
  }

  @Override
  default List<FaultType<?>> faults() {
    return MemberCommands.ALL;
  }

  @Override
  default boolean hasLeader() {
    return true;
  }

  @Override
  default List<Invariant> splitBrainInvariants() {
    return List.of(Invariant.ONE_SINGLETON, Invariant.ONE_ENTITY);
  }

  @Override
  default String roleLabel() {
    return "Pekko";
  }

  @Override
  default Optional<MemberView> memberView(NodeProcess process) {
    if (!(process instanceof PekkoServer server) || !server.hasCluster()) {
      return Optional.empty();
    }
    Membership view = server.membership();
    return Optional.of(
        new MemberView(
            view.self()
                .map(self -> PekkoEvent.StatusChanged.label(self.status()))
                .orElse("not joined"),
            view.leader().isPresent() && view.leader().equals(view.self().map(Member::node)),
            view.members().stream().map(Member::node).distinct().toList(),
            server.running(RunningActor.Kind.SINGLETON)));
  }

  @Override
  default List<String> exampleCommands(String node) {
    return List.of(ChaosLine.chaos(MemberAction.Leave.class).on(node).toString());
  }
}
