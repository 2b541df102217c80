package dev.skew.rehearse.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Writes a timeline of overlapping faults and operator actions. */
final class RandomFaults {

  private final Store store;
  private final int servers;
  private final int runMillis;
  private final boolean readsClientClocks;
  private final Dice dice;
  private final List<String> entries = new ArrayList<>();
  private int atMillis;

  RandomFaults(Store store, int servers, int runSeconds, boolean readsClientClocks, Dice dice) {
    this.readsClientClocks = readsClientClocks;
    this.store = store;
    this.servers = servers;
    this.runMillis = runSeconds * 1000;
    this.dice = dice;
  }

  List<String> survivable(int episodes) {
    return timeline(episodes, this::addProperRepair);
  }

  List<String> destructive(int episodes) {
    return timeline(episodes, this::addDisaster);
  }

  private List<String> timeline(int episodes, Runnable addEpisode) {
    for (int episode = 0; episode < episodes; episode++) {
      atMillis = 3000 + dice.below(runMillis / 2);
      addEpisode.run();
    }
    for (int fault = dice.below(7); fault > 0; fault--) {
      atMillis = 3000 + dice.below(runMillis - 5000);
      String what = fault();
      add(lasting(what, what.startsWith("node crash") ? several() : server()));
    }
    if (readsClientClocks) {
      atMillis = 3000 + dice.below(runMillis / 2);
      add(lasting(clockJump(), "client-0"));
    }
    return entries;
  }

  private String fault() {
    return dice.oneOf(
        "network partition",
        "network partition --clients",
        "network partition --direction outbound",
        "network partition --direction inbound",
        "network delay --latency 700ms --direction inbound",
        "network loss --probability 30%",
        "node crash --kind kill",
        "node crash --kind power",
        "node crash --kind torn",
        "node pause",
        "node disk --fault stall",
        "node disk --fault full",
        clockJump());
  }

  private String clockJump() {
    return "time jump --by " + dice.oneOf("+1h", "+3s", "-10s");
  }

  /** The loss of one server, and what a careful operator does about it. */
  private void addProperRepair() {
    add(lasting(dice.oneOf("network partition", "node crash", "node pause"), server()));
    if (store == Store.MYSQL) {
      add("replication promote --node " + server());
    } else if (store == Store.PATRONI) {
      add(lasting(dice.oneOf("network partition", "node crash"), "leader --role postgres"));
      add("patroni switchover --candidate " + server());
    }
  }

  private void addDisaster() {
    switch (store) {
      case ETCD -> addEtcdDisaster();
      case LAST_WRITE_WINS, HLC, DB_TIMESTAMP, VECTOR_CLOCK, CRDT -> addStoreDisaster();
      case MYSQL -> addMysqlFailover();
      case POSTGRES -> addPostgresFailover();
      case PATRONI -> addPatroniFailover();
    }
  }

  private void addEtcdDisaster() {
    String node = server();
    switch (dice.below(4)) {
      case 0 -> {
        add("etcd snapshot-save --file " + node);
        add(dice.oneOf("etcd lose-data --nodes ", "node crash --nodes ") + several());
        maybe(() -> "etcd snapshot-save --file later");
        add("etcd snapshot-restore --nodes all --role etcd --file " + node);
        maybe(() -> "etcd snapshot-restore --nodes all --role etcd --file later");
      }
      case 1 -> {
        add(lasting("network partition", node));
        add("etcd force-new-cluster --node " + node);
      }
      case 2 -> {
        add(lasting("network partition", node));
        add("raft promote --force --nodes " + node);
        maybe(() -> lasting("node crash", several()));
        maybe(
            () ->
                dice.oneOf("raft replay-wal", "etcd mirror --prefix key")
                    + " --node "
                    + dice.oneOf(node, server()));
        maybe(() -> "raft rejoin --nodes " + dice.oneOf(node, server()));
      }
      default -> add("etcd lose-data --nodes " + several());
    }
  }

  private void addStoreDisaster() {
    String nodes = several();
    maybe(() -> lasting("network partition", server()));
    maybe(() -> lasting(clockJump(), server()));
    maybe(() -> "store delete-volume --nodes " + nodes);
    add("node crash --duration 4s --nodes " + nodes);
    maybe(() -> "store wipe --nodes " + nodes);
    maybe(
        () ->
            dice.oneOf(
                "store merge --keep " + dice.oneOf("union", "newest"),
                "store repair --nodes " + server(),
                "store remove --node " + server()));
  }

  private void addMysqlFailover() {
    String former = dice.oneOf("mysql-0", server());
    String next = server();
    add(lasting("network partition", dice.oneOf(former, next)));
    maybe(() -> lasting("node crash", former));
    add("replication promote --force --node " + next);
    maybe(() -> "replication follow --force --nodes %s --source %s".formatted(former, next));
    maybe(
        () ->
            dice.oneOf(
                "replication rebuild --nodes " + former,
                "replication promote --force --node " + former));
  }

  private void addPostgresFailover() {
    String next = server();
    add(lasting("network partition", dice.oneOf("postgres-0", next)));
    maybe(() -> lasting("node crash", "postgres-0"));
    add("postgres promote --nodes " + next);
    maybe(() -> lasting("node crash", next));
  }

  private void addPatroniFailover() {
    String former = dice.oneOf("postgres-0", "leader --role postgres");
    add("network partition --duration 25s --nodes " + former);
    maybe(() -> lasting(dice.oneOf("node crash", "postgres freeze-patroni"), former));
    maybe(
        () ->
            dice.oneOf(
                "patroni failover --candidate " + server(),
                "patroni reinit --nodes " + server(),
                "patroni wipe --nodes " + former,
                "postgres promote --nodes " + server()));
  }

  private String lasting(String fault, String nodes) {
    int millis = runMillis / dice.oneOf(300, 30, 10, 4, 2, 1);
    return "%s --duration %dms --nodes %s".formatted(fault, millis, nodes);
  }

  private String server() {
    return store.role + "-" + dice.below(servers);
  }

  private String several() {
    return dice.oneOf(server(), "majority --role " + store.role, "all --role " + store.role);
  }

  private void maybe(Supplier<String> command) {
    if (dice.oneIn(2)) {
      add(command.get());
    }
  }

  /** Some pauses are shorter than a round trip. */
  private void add(String command) {
    if (atMillis < runMillis) {
      entries.add("{ at: %dms, fault: chaos %s }".formatted(atMillis, command));
    }
    atMillis += 1 + dice.below(dice.oneOf(100, 3000, 6000));
  }
}
