package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.ConsensusSettings;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.etcdctl.EtcdAction;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Flags and helpers shared by the {@code chaos etcd} commands. */
final class EtcdCommands {

  static final String GROUP = "etcd";

  static final Flag<Duration> TIMEOUT =
      Flag.duration("timeout", Duration.ofMinutes(5), "how long to wait for a member");

  static final Flag<String> VIA =
      Flag.name("via", "member that receives the request, if not the leader");

  private EtcdCommands() {}

  /** Declares a request to the member that {@code --via} names, or else to the leader. */
  static <F extends EtcdAction> FaultType<F> request(
      FaultType<F> type, Function<F, String> via, BiConsumer<ActiveFault<F>, EtcdServer> send) {
    return declared(type)
        .refuse(active -> refuseVia(active, via.apply(active.fault())))
        .apply(
            active -> send.accept(active, server(active, via.apply(active.fault())).orElseThrow()))
        .answered();
  }

  static Optional<Reason> refuseVia(ActiveFault<?> active, String via) {
    if (server(active, via).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        via.isEmpty() ? PartitionRepair.NO_LEADER : EtcdReason.NOT_SERVING.with(via));
  }

  private static Optional<EtcdServer> server(ActiveFault<?> active, String via) {
    ConsensusGroup group = etcd(active).group();
    Optional<NodeId> node =
        via.isEmpty()
            ? group.leader()
            : group.members().stream().filter(each -> each.name().equals(via)).findFirst();
    return node.map(group::server);
  }

  /** Sends a request and reports the response as the command's result. */
  static void sendRequest(
      ActiveFault<?> active,
      EtcdServer member,
      LongFunction<AdminRequest> request,
      Reason success) {
    active
        .get(Cluster.class)
        .console()
        .ask(member.state().self(), request, success, active::answer);
  }

  /** Adds the selection of members, and rejects the command if only Raft is modeled. */
  static <F extends EtcdAction> FaultType<F> declared(FaultType<F> type) {
    return type.select(
            (fault, selector, choices) -> {
              List<NodeId> members = select(selector, choices);
              return type.verb().nodes() == Verb.Nodes.NONE ? List.of() : members;
            })
        .validate(
            (fault, scope) ->
                scope
                    .find(ConsensusSettings.class)
                    .filter(ConsensusSettings::raftOnly)
                    .map(settings -> EtcdReason.RAFT_ONLY.with()));
  }

  static List<NodeId> select(NodeSelector selector, Choices choices) {
    return choices.ofRole(EtcdSystem.ROLE, selector);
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

  static <T> Flag<Optional<T>> optional(Flag<T> flag) {
    return new Flag<>(
        flag.name(),
        flag.value(),
        text -> Optional.of(flag.read().apply(text)),
        value -> value.map(flag.write()).orElse(""),
        Optional.empty(),
        flag.help());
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
