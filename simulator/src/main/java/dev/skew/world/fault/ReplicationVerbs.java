package dev.skew.world.fault;

import dev.skew.world.fault.NodeSelector.Named;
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
import java.time.Duration;
import java.util.List;

/** The commands of asynchronous replication. */
final class ReplicationVerbs {

  private static final Flag<NodeSelector> REPLICAS =
      Flag.nodes("replicas", null, "target replicas: 2, 50%, mysql-1,mysql-2, all, region:eu-west");
  private static final Flag<NodeSelector> SERVERS =
      Flag.nodes(
          "nodes", null, "target replicas, such as 2 or all, or named servers, such as mysql-1");
  private static final Flag<NodeSelector> SERVER = one("node", "target server, such as mysql-1");

  private static final Flag<Duration> LATENCY =
      Flag.duration("latency", null, "minimum age of a transaction before it is applied");
  private static final Flag<Threads> THREAD =
      Flag.choice(
          "thread",
          Threads.values(),
          Threads::label,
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
          Recovery::label,
          Recovery.AUTO,
          "recovery method; auto uses the binary log if it is complete, otherwise a clone");
  private static final Flag<String> SOURCE = required("source", "server to replicate from");
  private static final Flag<Boolean> OFF = Flag.toggle("off", "make the servers writable again");

  static final List<Verb<?>> ALL =
      List.of(
          Verb.of("throttle", "replication", Throttle.class)
              .on(REPLICAS)
              .with(LATENCY, Throttle::latency)
              .make("delay replication (SOURCE_DELAY)", args -> new Throttle(args.get(LATENCY))),
          Verb.of("replication", "stop", Stop.class)
              .on(SERVERS)
              .with(THREAD, Stop::threads)
              .make("stop replication threads", args -> new Stop(args.get(THREAD))),
          Verb.of("replication", "start", Start.class)
              .on(SERVERS)
              .atOnce()
              .with(THREAD, Start::threads)
              .make("start replication threads", args -> new Start(args.get(THREAD))),
          Verb.of("replication", "promote", Promote.class)
              .on(SERVER)
              .atOnce()
              .with(FORCE, Promote::force)
              .make("promote a replica to primary", args -> new Promote(args.get(FORCE))),
          Verb.of("replication", "follow", Follow.class)
              .on(SERVERS)
              .atOnce()
              .with(SOURCE, Follow::source)
              .with(FOLLOW_FORCE, Follow::force)
              .make(
                  "change the replication source of servers",
                  args -> new Follow(args.get(SOURCE), args.get(FOLLOW_FORCE))),
          Verb.of("replication", "read-only", ReadOnly.class)
              .on(SERVERS)
              .atOnce()
              .with(OFF, fault -> !fault.on())
              .make(
                  "fence servers by making them read-only (super_read_only)",
                  args -> new ReadOnly(!args.get(OFF))),
          Verb.of("replication", "rebuild", Rebuild.class)
              .on(SERVERS)
              .atOnce()
              .make("rebuild replicas by cloning their source", args -> new Rebuild()),
          Verb.of("replication", "add-replica", AddReplica.class)
              .on(SERVER)
              .atOnce()
              .with(RECOVERY, AddReplica::recovery)
              .make(
                  "add a server as a replica of the primary",
                  args -> new AddReplica(args.get(RECOVERY))),
          Verb.of("replication", "remove-replica", RemoveReplica.class)
              .on(SERVERS)
              .atOnce()
              .make("remove replicas from the replica set", args -> new RemoveReplica()));

  private ReplicationVerbs() {}

  private static Flag<NodeSelector> one(String name, String help) {
    return new Flag<>(name, "NAME", ReplicationVerbs::named, NodeSelector::toString, null, help);
  }

  private static NodeSelector named(String text) {
    NodeSelector selector = SelectorText.read(text);
    if (selector.amount() instanceof Named chosen && chosen.names().size() == 1) {
      return selector;
    }
    throw new IllegalArgumentException("must be the name of one server, got " + text);
  }

  private static Flag<String> required(String name, String help) {
    Flag<String> optional = Flag.name(name, help);
    return new Flag<>(name, optional.value(), optional.read(), optional.write(), null, help);
  }
}
