package dev.skew.rehearse.ledger;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.scenario.Invariant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes a short scenario with random settings, clients and faults. */
final class RandomScenario {

  private enum Kind {
    SAFE,
    RECKLESS,
    BRANCHING
  }

  private final Store store;
  private final Kind kind;
  private final boolean isSafe;
  private final Dice dice;
  private final int servers;
  private final int latencyMillis;
  private final int episodes;
  private final boolean hasClientTimestamps;

  private RandomScenario(Store store, Kind kind, long seed) {
    this.store = store;
    this.kind = kind;
    this.isSafe = kind == Kind.SAFE;
    this.dice = new Dice(seed);
    this.servers = store.role.equals("store") || store == Store.ETCD ? dice.oneOf(3, 3, 5) : 3;
    this.hasClientTimestamps = !isSafe && store == Store.LAST_WRITE_WINS && dice.oneIn(2);
    this.latencyMillis = dice.oneOf(1, 20, 80);
    this.episodes = kind == Kind.BRANCHING ? dice.oneOf(2, 3) : dice.oneOf(1, 1, 2, 3);
  }

  /** A scenario whose settings, faults and operators can lose writes. */
  static String reckless(Store store, long seed) {
    return new RandomScenario(store, Kind.RECKLESS, seed).text();
  }

  /** A reckless scenario in which clients delete keys throughout several disasters. */
  static String branching(Store store, long seed) {
    return new RandomScenario(store, Kind.BRANCHING, seed).text();
  }

  /** A scenario with only the faults that its settings are meant to survive. */
  static String safe(Store store, long seed) {
    return new RandomScenario(store, Kind.SAFE, seed).text();
  }

  private String text() {
    boolean hasServices = dice.oneIn(5);
    int seconds = store == Store.PATRONI ? 70 : 30;
    RandomFaults faults = new RandomFaults(store, servers, seconds, hasClientTimestamps, dice);
    return """
        name: random
        duration: %ds
        topology: { nodes: [{ role: %s, count: %d }, { role: client, count: 2 }%s%s] }
        links: { default: { latency: %dms } }
        %s
        %s
        timeline:
        %s
        %s
        """
        .formatted(
            seconds,
            store.role,
            servers,
            store == Store.PATRONI ? ", { role: etcd }" : "",
            hasServices ? ", { role: service, service: web, count: 2 }" : "",
            latencyMillis,
            settings(),
            hasServices ? services() : clients(seconds),
            list(isSafe ? faults.survivable(episodes) : faults.destructive(episodes)),
            expectations());
  }

  private String settings() {
    return switch (store) {
      case ETCD -> etcd();
      case LAST_WRITE_WINS, HLC, DB_TIMESTAMP, VECTOR_CLOCK, CRDT -> quorumStore();
      case MYSQL -> mysql();
      case POSTGRES -> "postgres: { patroni: { enabled: false } }";
      case PATRONI -> patroni();
    };
  }

  private String etcd() {
    return "consensus: { snapshotCount: %s, catchUpEntries: 10, unsafe: { fsyncSkipped: %b } }"
        .formatted(dice.oneOf(30, 10_000), !isSafe && dice.oneIn(4));
  }

  private String quorumStore() {
    return """
        store:
          keyspaces:
            - { name: data, versioning: %s, writeQuorum: %s, sloppyQuorum: %b%s }
          clientTimestamps: %b
          commitLog: { periodic: %b, period: 5s }
          repair: { hintedHandoff: %b, readRepair: %b, antiEntropy: %s, suspectAfter: 2s }\
        """
        .formatted(
            store.name().toLowerCase(Locale.ROOT).replace('_', '-'),
            isSafe ? 2 : dice.oneOf(1, 1, 2),
            !isSafe && dice.oneIn(3),
            store == Store.VECTOR_CLOCK ? ", merge: " + mergePolicy() : "",
            hasClientTimestamps,
            !isSafe && dice.oneIn(2),
            !dice.oneIn(3),
            !dice.oneIn(3),
            dice.oneOf("5s", "10m"));
  }

  private String mergePolicy() {
    return isSafe
        ? dice.oneOf("manual", "union")
        : dice.oneOf("manual", "union", "newest", "longest");
  }

  private String mysql() {
    return """
        replication:
          { heartbeat: 1s, netTimeout: 3s, connectRetry: 1s, takeoverTimeout: 5s,
            server: { semiSync: %b, semiSyncTimeout: %s } }\
        """
        .formatted(isSafe || dice.oneIn(4), isSafe ? "1h" : "1s");
  }

  private String patroni() {
    return """
        postgres:
          routing: %s
          patroni:
            { ttl: 20s, loopWait: 2s, retryTimeout: 3s, synchronousMode: "%s", usePgRewind: %b }\
        """
        .formatted(
            dice.oneOf("driver", "proxy"),
            isSafe ? "strict" : dice.oneOf("off", "off", "on"),
            !dice.oneIn(4));
  }

  private String clients(int seconds) {
    // On slow links, a session begins each write at the instant when its last request ends.
    int thinkMillis = latencyMillis > 50 && store != Store.PATRONI ? 0 : 10 * seconds;
    return """
        workloads:
          - name: users
            target: %s
            %s
            keys: { count: %s }
            mix: { %s, write: 6, delete: %s }
            requests: { timeout: %s, retries: %s }
            stop: %ds\
        """
        .formatted(
            store.target,
            dice.oneOf(
                "open: { rate: %d/s, sessions: 10 }".formatted(300 / seconds),
                "closed: { sessions: 2, think: %dms }".formatted(thinkMillis)),
            dice.oneOf(2, 5, 40),
            otherOperations(),
            deletionWeight(),
            isSafe ? dice.oneOf("1s", "3s") : dice.oneOf("300ms", "1s", "3s"),
            isSafe ? 0 : dice.oneOf(0, 0, 2),
            seconds - dice.oneOf(0, 8));
  }

  /**
   * An absent key does not show which branch of history it belongs to. After several forced
   * promotions there are more than two branches, and whether its data has come back is undefined.
   */
  private int deletionWeight() {
    if (kind == Kind.BRANCHING) {
      return 2;
    }
    return isSafe || episodes == 1 || store.role.equals("store") ? dice.oneOf(0, 2, 2) : 0;
  }

  private String otherOperations() {
    return switch (store) {
      case ETCD -> "linearizable: 1, serializable: 2, compareAndSet: 2, transaction: 1";
      case LAST_WRITE_WINS, HLC, DB_TIMESTAMP, VECTOR_CLOCK, CRDT -> "one: 2, quorum: 2";
      case MYSQL, POSTGRES, PATRONI -> "one: 4";
    };
  }

  private String services() {
    return """
        services:
          graph: [{ name: web, endpoints: [{ name: POST /, calls: [%s] }, { name: GET /, calls: [%1$s] }] }]
        workloads: [{ name: users, target: services, open: { rate: 8/s }, keys: { count: 5 } }]\
        """
        .formatted(store.role);
  }

  /** Expects lost writes, and lets no other violation stop the run. */
  static String expectations() {
    List<String> verdicts =
        Stream.of(Invariant.values())
            .map(
                each ->
                    "{ invariant: %s, verdict: %s }"
                        .formatted(
                            each.label(),
                            each == Invariant.ACKNOWLEDGED_WRITES ? "violated" : "open"))
            .toList();
    return "expect:\n" + list(verdicts);
  }

  private static String list(List<String> items) {
    return items.stream().map(item -> "  - " + item).collect(joining("\n"));
  }
}
