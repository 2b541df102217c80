package dev.skew.system.mysql;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Named;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.ReplicationFault.AddReplica;
import dev.skew.world.fault.ReplicationFault.Follow;
import dev.skew.world.fault.ReplicationFault.Promote;
import dev.skew.world.fault.ReplicationFault.ReadOnly;
import dev.skew.world.fault.ReplicationFault.Rebuild;
import dev.skew.world.fault.ReplicationFault.Recovery;
import dev.skew.world.fault.ReplicationFault.RemoveReplica;
import dev.skew.world.fault.ReplicationFault.Start;
import dev.skew.world.fault.ReplicationFault.Stop;
import dev.skew.world.fault.ReplicationFault.Threads;
import dev.skew.world.fault.ReplicationFault.Throttle;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaOrder;
import dev.skew.world.replica.ReplicaThread;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands of asynchronous replication. */
final class MysqlFaults {

  private static final Flag<NodeSelector> REPLICAS =
      Flag.nodes("replicas", null, "target replicas: 2, 50%, mysql-1,mysql-2, all, region:eu-west");
  private static final Flag<NodeSelector> SERVERS =
      Flag.nodes(
          "nodes", null, "target replicas, such as 2 or all, or named servers, such as mysql-1");
  private static final Flag<NodeSelector> SERVER =
      Flag.node("node", "NAME", "server", "target server, such as mysql-1");

  private static final Flag<Duration> LATENCY =
      Flag.duration("latency", null, "minimum age of a transaction before it is applied");
  private static final Flag<Threads> THREAD =
      Flag.choice(
          "thread",
          Threads.values(),
          Threads.BOTH,
          "replication thread: receiver, applier or both");
  private static final Flag<Boolean> FORCE =
      Flag.toggle(
          "force",
          "fail over without contacting the old primary, even if other replicas are ahead");
  private static final Flag<Boolean> FOLLOW_FORCE =
      Flag.toggle("force", "proceed even if the server has errant transactions");
  private static final Flag<Recovery> RECOVERY =
      Flag.choice(
          "recovery",
          Recovery.values(),
          Recovery.AUTO,
          "recovery method; auto uses the binary log if it is complete, otherwise a clone");
  private static final Flag<String> SOURCE = required("source", "server to replicate from");
  private static final Flag<Boolean> OFF = Flag.toggle("off", "make the servers writable again");

  private static final List<String> ALERTS = List.of("ConsistencyLagHigh", "ReplicationStopped");
  private static final FaultClass LAG =
      new FaultClass(
          90,
          "replica-lag",
          "check replication lag on each replica (SHOW REPLICA STATUS)",
          ALERTS,
          "lag",
          "replication-lag",
          "replication-stopped");
  private static final FaultClass FAILOVER =
      new FaultClass(
          100,
          "failover",
          "check which MySQL server accepts writes, and the source of each replica",
          ALERTS,
          "promotion",
          "switchover");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("throttle", "replication", Throttle.class)
              .on(REPLICAS)
              .with(LATENCY, Throttle::latency)
              .make("delay replication (SOURCE_DELAY)", args -> new Throttle(args.get(LATENCY)))
              .select(MysqlFaults::select)
              .refuse(act -> refuse(act, MysqlAdmin::requireReplica))
              .reconcile(MysqlFaults::throttle)
              .drill(LAG)
              .search(
                  SearchEntry.at(
                      "replication lag",
                      "--replicas",
                      MysqlFaults::searchTargets,
                      "--latency 1s",
                      "--latency 10s",
                      "--latency 2m")),
          FaultType.of("replication", "stop", Stop.class)
              .on(SERVERS)
              .with(THREAD, Stop::threads)
              .make("stop replication threads", args -> new Stop(args.get(THREAD)))
              .select(MysqlFaults::select)
              .refuse(act -> refuse(act, MysqlAdmin::requireReplica))
              .apply(act -> orderThreads(act, act.fault().threads(), ReplicaOrder.Stop::new))
              .undo(act -> orderThreads(act, act.fault().threads(), ReplicaOrder.Start::new))
              .drill(LAG)
              .search(
                  SearchEntry.at(
                      "stopped replication",
                      "--nodes",
                      MysqlFaults::searchTargets,
                      "--thread sql",
                      "--thread io")),
          FaultType.of("replication", "start", Start.class)
              .on(SERVERS)
              .atOnce()
              .with(THREAD, Start::threads)
              .make("start replication threads", args -> new Start(args.get(THREAD)))
              .select(MysqlFaults::select)
              .refuse(act -> refuse(act, MysqlAdmin::requireReplica))
              .apply(MysqlFaults::start),
          FaultType.of("replication", "promote", Promote.class)
              .on(SERVER)
              .atOnce()
              .with(FORCE, Promote::force)
              .make("promote a replica to primary", args -> new Promote(args.get(FORCE)))
              .select(MysqlFaults::select)
              .refuse(
                  act -> refuse(act, node -> admin(act).refusePromotion(node, act.fault().force())))
              .apply(act -> order(act, new ReplicaOrder.Promote(act.fault().force())))
              .drill(FAILOVER),
          FaultType.of("replication", "follow", Follow.class)
              .on(SERVERS)
              .atOnce()
              .with(SOURCE, Follow::source)
              .with(FOLLOW_FORCE, Follow::force)
              .make(
                  "change the replication source of servers",
                  args -> new Follow(args.get(SOURCE), args.get(FOLLOW_FORCE)))
              .select(MysqlFaults::select)
              .preflight((follow, nodes, choices) -> checkSource(follow, choices.scope()))
              .refuse(act -> refuse(act, node -> admin(act).refuseFollowing(node, act.fault())))
              .apply(act -> order(act, admin(act).follow(act.fault().source()))),
          FaultType.of("replication", "read-only", ReadOnly.class)
              .on(SERVERS)
              .atOnce()
              .with(OFF, fault -> !fault.on())
              .make(
                  "fence servers by making them read-only (SET PERSIST super_read_only)",
                  args -> new ReadOnly(!args.get(OFF)))
              .select(MysqlFaults::select)
              .refuse(act -> refuse(act, node -> Optional.empty()))
              .apply(act -> order(act, new ReplicaOrder.ReadOnly(act.fault().on()))),
          FaultType.of("replication", "rebuild", Rebuild.class)
              .on(SERVERS)
              .atOnce()
              .make("rebuild replicas by cloning their source", args -> new Rebuild())
              .select(MysqlFaults::select)
              .refuse(act -> refuse(act, MysqlAdmin::requireReplica))
              .apply(act -> order(act, new ReplicaOrder.Rebuild())),
          FaultType.of("replication", "add-replica", AddReplica.class)
              .on(SERVER)
              .atOnce()
              .with(RECOVERY, AddReplica::recovery)
              .make(
                  "add a server as a replica of the primary",
                  args -> new AddReplica(args.get(RECOVERY)))
              .select(MysqlFaults::select)
              .refuse(
                  act -> refuse(act, node -> admin(act).refuseAdding(node, act.fault().recovery())))
              .apply(
                  act -> order(act, admin(act).join(act.nodes().get(0), act.fault().recovery()))),
          FaultType.of("replication", "remove-replica", RemoveReplica.class)
              .on(SERVERS)
              .atOnce()
              .make("remove replicas from the replica set", args -> new RemoveReplica())
              .select(MysqlFaults::select)
              .refuse(act -> refuse(act, MysqlAdmin::requireReplica))
              .apply(act -> order(act, new ReplicaOrder.Leave())));

  private MysqlFaults() {}

  static Flag<String> required(String name, String help) {
    Flag<String> optional = Flag.name(name, help);
    return new Flag<>(name, optional.value(), optional.read(), optional.write(), null, help);
  }

  /**
   * Selects among the replicas, unless servers are named. A run starts with the first as primary.
   */
  static List<NodeId> select(Fault fault, NodeSelector selector, Choices choices) {
    if (selector.amount() instanceof Named) {
      return choices.ofRole(
          MysqlSystem.ROLE, selector, MysqlReason.NO_MYSQL, MysqlReason.CANNOT_REPLICATE);
    }
    List<Member> servers = choices.require(MysqlSystem.ROLE, MysqlReason.NO_MYSQL);
    List<Member> replicas =
        choices
            .scope()
            .find(MysqlDeployment.class)
            .map(mysql -> mysql.servers().replicas())
            .map(ids -> servers.stream().filter(each -> ids.contains(each.id())).toList())
            .orElse(servers.subList(1, servers.size()));
    return choices.among(replicas, selector);
  }

  private static List<String> searchTargets(FaultScope scope) {
    return scope.withRole(MysqlSystem.ROLE).isEmpty() ? List.of() : List.of("1", "all");
  }

  private static Optional<Reason> checkSource(Follow follow, FaultScope scope) {
    return Refusal.ifUnknown(
        "MySQL server",
        follow.source(),
        scope.withRole(MysqlSystem.ROLE).stream().map(each -> each.id().name()).toList());
  }

  /** The first server that is down or fails a check refuses the whole command. */
  static Optional<Reason> refuse(ActiveFault<?> act, Function<MysqlNode, Optional<Reason>> check) {
    return act.nodes().stream()
        .flatMap(node -> admin(act).refusal(node, check).stream())
        .findFirst();
  }

  /** {@code SOURCE_DELAY} is a setting, so the last throttle counts. */
  private static void throttle(ActiveFault<Throttle> act) {
    for (NodeId node : act.nodes()) {
      ReplicaOrder order = new ReplicaOrder.UsualDelay();
      for (Throttle each : act.activeOn(node, Throttle.class)) {
        order = new ReplicaOrder.Delay(each.latency().toNanos());
      }
      act.get(Cluster.class).deliverLocally(node, order);
    }
  }

  private static void start(ActiveFault<Start> act) {
    orderThreads(act, act.fault().threads(), ReplicaOrder.Start::new);
    releaseStopped(act);
  }

  private static void orderThreads(
      ActiveFault<?> act, Threads threads, Function<ReplicaThread, ReplicaOrder> order) {
    for (NodeId node : act.nodes()) {
      if (threads != Threads.SQL) {
        act.get(Cluster.class).deliverLocally(node, order.apply(ReplicaThread.IO));
      }
      if (threads != Threads.IO) {
        act.get(Cluster.class).deliverLocally(node, order.apply(ReplicaThread.SQL));
      }
    }
  }

  private static void order(ActiveFault<? extends ReplicationFault> act, ReplicaOrder order) {
    act.nodes().forEach(node -> act.get(Cluster.class).deliverLocally(node, order));
    releaseStopped(act);
  }

  /** An action that starts threads ends the faults that stopped them. */
  private static void releaseStopped(ActiveFault<? extends ReplicationFault> act) {
    act.active(Stop.class).stream()
        .filter(stop -> act.fault().starts(stop.fault().threads()))
        .forEach(stop -> stop.release(act.nodes()));
  }

  private static MysqlAdmin admin(ActiveFault<?> act) {
    return new MysqlAdmin(act.get(Cluster.class), act.get(MysqlDeployment.class).servers());
  }
}
