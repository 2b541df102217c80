package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.cluster.OperatorConsole;
import dev.skew.rehearse.scenario.ConsensusSettings;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.etcdctl.EtcdAction.Request;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/** Flags and helpers shared by the {@code chaos etcd} commands. */
final class EtcdCommands {

  static final String GROUP = "etcd";

  static final Flag<Duration> TIMEOUT =
      Flag.duration("timeout", Duration.ofMinutes(5), "how long to wait for a member");

  static final Flag<String> VIA =
      Flag.name("via", "member that receives the request, if not the leader");

  private EtcdCommands() {}

  static <F extends Fault> Verb.Builder<F> action(String name, Class<F> type) {
    return FaultType.of(GROUP, name, type).atOnce();
  }

  static <F extends Request> Verb.Builder<F> request(String name, Class<F> type) {
    return action(name, type).with(VIA, Request::via);
  }

  /** Sends a request to the member that {@code --via} names, or else to the leader. */
  static <F extends Request> FaultType<F> answered(
      FaultType<F> type, BiConsumer<ActiveFault<F>, EtcdServer> send) {
    return type.refuse(EtcdCommands::refuseVia)
        .referringTo(
            Request::via, (request, reason, cluster) -> isUnknownMember(request.via(), cluster))
        .apply(active -> send.accept(active, server(active).orElseThrow()))
        .answered();
  }

  private static boolean isUnknownMember(String name, FaultScope cluster) {
    return !name.isEmpty()
        && cluster.withRole(EtcdSystem.ROLE).stream()
            .noneMatch(member -> member.id().name().equals(name));
  }

  private static Optional<Reason> refuseVia(ActiveFault<? extends Request> active) {
    String via = active.fault().via();
    return server(active).isPresent()
        ? Optional.empty()
        : Optional.of(via.isEmpty() ? PartitionRepair.NO_LEADER : EtcdReason.NOT_SERVING.with(via));
  }

  private static Optional<EtcdServer> server(ActiveFault<? extends Request> active) {
    ConsensusGroup group = etcd(active).group();
    String via = active.fault().via();
    Optional<NodeId> node =
        via.isEmpty()
            ? group.leader()
            : group.members().stream().filter(each -> each.name().equals(via)).findFirst();
    return node.map(group::server);
  }

  static OperatorConsole console(ActiveFault<?> active) {
    return active.get(Cluster.class).console();
  }

  /** Sends a request and reports the response as the command's result. */
  static void sendRequest(
      ActiveFault<?> active,
      EtcdServer member,
      LongFunction<AdminRequest> request,
      Reason success) {
    console(active).ask(member.state().self(), request, success, active::answer);
  }

  /** Adds the selection of members, and rejects the commands if only Raft is modeled. */
  static List<FaultType<?>> declare(FaultType<?>... types) {
    for (FaultType<?> type : types) {
      type.select(
          (fault, selector, choices) -> {
            List<NodeId> members = choices.ofRole(EtcdSystem.ROLE, selector);
            return type.verb().nodes() == Verb.Nodes.NONE ? List.of() : members;
          });
      type.validate(
          (fault, scope) ->
              scope
                  .find(ConsensusSettings.class)
                  .filter(ConsensusSettings::raftOnly)
                  .map(settings -> EtcdReason.RAFT_ONLY.with()));
    }
    return List.of(types);
  }

  static Flag<Long> revisions(String name, String help) {
    return new Flag<>(
        name,
        "NUMBER",
        text -> {
          if (!text.matches("[0-9]{1,15}")) {
            throw new IllegalArgumentException(
                "must be an integer of up to 15 digits, got " + text);
          }
          return Long.parseLong(text);
        },
        Object::toString,
        0L,
        help);
  }

  static EtcdDeployment etcd(ActiveFault<?> active) {
    return active.get(EtcdDeployment.class);
  }

  /** The selected nodes, excluding spares and removed members if all nodes are selected. */
  static List<NodeId> members(ActiveFault<?> active) {
    Cluster cluster = active.get(Cluster.class);
    boolean selectsAll = active.nodes().equals(etcd(active).members());
    return active.nodes().stream().filter(node -> !selectsAll || !cluster.isOutside(node)).toList();
  }

  /** Starting a node releases it from the faults that hold it down. */
  static void releaseFromCrashes(ActiveFault<?> active, List<NodeId> nodes) {
    active.active(NodeFault.class).stream()
        .filter(each -> each.fault().holdsDown())
        .forEach(each -> each.release(nodes));
    active.active(UnitAct.Stop.class).forEach(each -> each.release(nodes));
  }
}
