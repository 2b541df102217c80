package dev.skew.rehearse.tune;

import static dev.skew.rehearse.tune.PlannedFault.once;
import static dev.skew.rehearse.tune.PlannedFault.repeated;
import static dev.skew.rehearse.tune.PlannedFault.sustained;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The systems that an automatic plan can simulate, each with its topology and faults. */
enum PlannedSystem {
  ETCD(
      "etcd",
      sustained(
          "etcd-member-down", "one of five members is down", "chaos node crash --nodes follower"),
      sustained(
          "etcd-quorum-loss",
          "three of five members are down",
          "chaos node crash --nodes majority"),
      sustained(
          "etcd-partition",
          "two members cannot reach the other three",
          "chaos network partition --nodes minority"),
      repeated(
          "etcd-leader-flapping",
          "the leader freezes for 5s every minute",
          "chaos node pause --nodes leader --duration 5s",
          "1m"),
      sustained(
          "etcd-slow-disk",
          "fsync takes 400ms on one follower",
          "chaos node disk --fault slow --latency 400ms --nodes follower"),
      sustained(
          "etcd-very-slow-disk",
          "fsync takes 1.5s on one follower",
          "chaos node disk --fault slow --latency 1500ms --nodes follower"),
      sustained(
          "etcd-peer-latency",
          "200ms of latency on the peer links of one follower",
          "chaos network delay --latency 200ms --nodes follower --peers role:etcd"),
      sustained(
          "etcd-packet-loss",
          "20% packet loss on the links of one follower",
          "chaos network loss --probability 20% --nodes follower")),
  STORE(
      "store",
      sustained("store-node-down", "one of five nodes is down", "chaos node crash --nodes 1"),
      sustained(
          "store-quorum-loss", "three of five nodes are down", "chaos node crash --nodes majority"),
      sustained(
          "store-partition",
          "two nodes cannot reach the other three",
          "chaos network partition --nodes minority"),
      sustained(
          "store-slow-disk",
          "fsync takes 400ms on three nodes",
          "chaos node disk --fault slow --latency 400ms --nodes majority"),
      sustained(
          "store-packet-loss",
          "20% packet loss on the links of two nodes",
          "chaos network loss --probability 20% --nodes minority"),
      sustained(
          "store-byzantine",
          "one node falsifies half of its responses",
          "chaos node lie --probability 50% --nodes 1"),
      once("store-version-skew", "a rollout stops halfway", "chaos deploy --version mixed")),
  MYSQL(
      "mysql",
      sustained(
          "mysql-primary-down",
          "mysqld is down on the primary",
          "chaos node crash --kind kill --nodes mysql-0"),
      sustained(
          "mysql-replica-down",
          "mysqld is down on one replica",
          "chaos node crash --kind kill --nodes mysql-1"),
      sustained(
          "mysql-host-down",
          "a replica's host is down, and its exporter with it",
          "chaos node crash --nodes mysql-1"),
      sustained(
          "mysql-sql-stopped",
          "the SQL thread of one replica stops",
          "chaos replication stop --thread sql --nodes mysql-1"),
      sustained(
          "mysql-partition",
          "one replica cannot reach the primary",
          "chaos network partition --nodes mysql-1"),
      sustained(
          "mysql-replica-lag",
          "one replica falls behind because fsync takes 5s",
          "chaos node disk --fault slow --latency 5s --nodes mysql-1")),
  SERVICES(
      "service",
      sustained(
          "service-replica-down",
          "one of two replicas of a service is down",
          "chaos node crash --nodes svc-order-0"),
      sustained(
          "service-errors",
          "a backend fails 20% of its requests",
          "chaos service fail --service database --share 20%"),
      sustained(
          "service-outage",
          "a backend fails all requests",
          "chaos service fail --service database"),
      sustained(
          "service-slow",
          "a backend takes 1.5s instead of 25ms",
          "chaos service slow --service database --factor 60"),
      sustained(
          "service-timeouts",
          "a backend takes 5s, and its callers time out",
          "chaos service slow --service database --factor 200"),
      sustained(
          "service-partition",
          "one backend replica is unreachable",
          "chaos network partition --nodes database-0")),
  CLIENTS(
      "client",
      sustained(
          "client-errors",
          "the server fails 30% of all attempts",
          "chaos service fail --service api-gw --share 30%"),
      sustained("client-outage", "all servers are down", "chaos node crash --nodes all"),
      sustained(
          "client-latency",
          "responses take 1.5s instead of 25ms",
          "chaos service slow --service api-gw --factor 60"),
      sustained(
          "client-timeouts",
          "all requests time out",
          "chaos service slow --service api-gw --factor 400")),
  CLOCKS(
      "node",
      sustained(
          "clock-drift",
          "one clock gains 50ms per minute, more than NTP can slew",
          "chaos time drift --rate +50ms/min --nodes 1"),
      once(
          "clock-step",
          "one clock jumps 5m ahead, until NTP corrects it",
          "chaos time jump --by +5m --nodes 1"),
      once(
          "clock-unsynchronized",
          "one clock jumps 30m ahead, which makes ntpd exit",
          "chaos time jump --by +30m --nodes 1")),
  HOSTS(
      "node",
      sustained("host-down", "one of three hosts is down", "chaos node crash --nodes 1"),
      repeated(
          "host-reboot-loop",
          "one host is down for 45s every 2m",
          "chaos node crash --nodes api-gw-0 --duration 45s",
          "2m"));

  private final String job;

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
  private final List<PlannedFault> faults;

  PlannedSystem(String job, PlannedFault... faults) {
    this.job = job;
    this.faults = List.of(faults);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The scrape job that is characteristic of the system, before any profile renames it. */
  String job() {
    return job;
  }

  /** All scrape jobs of the topology. */
  List<String> jobs() {
    return switch (this) {
      case CLIENTS, CLOCKS, HOSTS -> List.of("service", "node", "client");
      default -> List.of(job, "node", "client");
    };
  }

  List<PlannedFault> faults() {
    return faults;
  }

  /** The scenario sections that define the cluster and its load. */
  String topology() {
    String name =
        switch (this) {
          case CLIENTS, CLOCKS, HOSTS -> "servers";
          default -> label();
        };
    try (InputStream in =
        Objects.requireNonNull(PlannedSystem.class.getResourceAsStream(name + ".yaml"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
