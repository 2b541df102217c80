package dev.skew.rehearse.effects;

import static dev.skew.rehearse.effects.Witness.CLIENTS;
import static dev.skew.rehearse.effects.Witness.MONITORING;
import static dev.skew.rehearse.effects.Witness.SERVERS;

import java.util.List;
import java.util.stream.Stream;

/** A case for each fault, and for each of its variants. */
final class FaultCases {

  private static final List<FaultCase> NETWORK =
      List.of(
          onNodes(CLIENTS, "network partition --clients"),
          onNodes(CLIENTS, "network partition --clients --direction inbound --cause firewall"),
          onNodes(CLIENTS, "network partition --clients --direction outbound --cause qdisc"),
          onNodes(CLIENTS, "network partition --clients --cause switch"),
          onNodes(CLIENTS, "network delay --latency 300ms"),
          onNodes(CLIENTS, "network loss --probability 40%"),
          onNodes(CLIENTS, "network corrupt --probability 40%"),
          onNodes(CLIENTS, "network bandwidth --rate 2kbit"),
          onNodes(MONITORING, "network duplicate --probability 100%").within(120),
          onNodes(SERVERS, "network reorder --probability 10%"),
          onNodes(CLIENTS, "firewall add --chain input --target drop"),
          onNodes(CLIENTS, "firewall add --chain output"),
          onNodes(CLIENTS, "firewall add --chain forward"),
          onNodes(CLIENTS, "firewall add --chain input --dport 80:9000 --state any"),
          onNodes(CLIENTS, "firewall add --chain input --state established"),
          beforeRestart("firewall add --chain input --dport 23:65535 --state new"),
          beforeRestart("firewall add --chain input --dport 23:65535 --state syn"),
          onNodes(CLIENTS, "host nic-errors --probability 40%"));

  private static final List<FaultCase> MACHINES =
      List.of(
          onNodes(CLIENTS, "node crash --kind power"),
          onNodes(CLIENTS, "node crash --kind torn"),
          onNodes(CLIENTS, "node crash --kind kill").maskedBy("kubernetes"),
          onNodes(CLIENTS, "node restart --down 10s").maskedBy("kubernetes"),
          onNodes(CLIENTS, "node pause").maskedBy("kubernetes"),
          onNodes(CLIENTS, "unit stop").maskedBy("kubernetes", "etcd"),
          onNodes(CLIENTS, "node slow --factor 300"),
          onNodes(MONITORING, "node resize --cores 1"),
          onNodes(CLIENTS, "node disk --fault slow --latency 500ms"),
          onNodes(CLIENTS, "node disk --fault stall"),
          onNodes(CLIENTS, "node disk --fault full"),
          onNodes(CLIENTS, "host cpu-hog --threads 256"),
          onNodes(MONITORING, "host io-hog --depth 256"),
          onNodes(MONITORING, "host memory-leak --rate 500MiB/s"),
          onNodes(CLIENTS, "host memory-leak --process server --rate 4GiB/s"),
          onNodes(MONITORING, "host log-growth --rate 20GiB/s"),
          onNodes(MONITORING, "host inode-leak --rate 1000000/s"),
          onNodes(MONITORING, "host fd-leak --rate 500000/s"),
          onNodes(SERVERS, "host fd-leak --process server --rate 50000/s"),
          onNodes(MONITORING, "host connection-flood --rate 100000/s"));

  private static final List<FaultCase> CLOCKS =
      List.of(
          onNodes(MONITORING, "time drift --rate +100000ppm").tooWeakFor(Target.TLS_USERS),
          onNodes(MONITORING, "time jump --by +5m").tooWeakFor(Target.TLS_USERS),
          onNodes(MONITORING, "time jump --by +100d"),
          onNodes(MONITORING, "time jump --by -2h"),
          onNodes(MONITORING, "time leap --mode repeat"),
          onNodes(MONITORING, "time leap --mode step"),
          onNodes(MONITORING, "time leap --mode smear").tooWeakFor(Target.TLS_USERS),
          onNodes(MONITORING, "time leap --mode ignore"),
          onNodes(MONITORING, "time ntp --state off").within(100).tooWeakFor(Target.TLS_USERS),
          onNodes(MONITORING, "time ntp --state wrong --error +30s").tooWeakFor(Target.TLS_USERS),
          FaultCase.of(MONITORING, "time source --name pool.ntp.org --state wrong --error +30s"),
          FaultCase.of(MONITORING, "time source --name pool.ntp.org --state unreachable"));

  private static final List<FaultCase> MONITORS =
      List.of(
          FaultCase.of(MONITORING, "scrape drop --job {role}"),
          FaultCase.of(MONITORING, "scrape drop --job {role} --keep-targets"),
          FaultCase.of(MONITORING, "scrape fail --job {role}"),
          FaultCase.of(MONITORING, "scrape fail --service {name}"),
          FaultCase.of(MONITORING, "scrape duplicate"),
          FaultCase.of(MONITORING, "scrape linger")
              .with(8, "kube kill --object deployment/web --once --after 1s"),
          FaultCase.of(MONITORING, "monitoring stop --server prometheus"),
          FaultCase.of(MONITORING, "monitoring stop --server alertmanager")
              .with(2, "scrape fail --job client"),
          FaultCase.of(CLIENTS, "client stall --pause 5s --every 10s --nodes client-0"),
          FaultCase.of(CLIENTS, "workload --factor 5"));

  private static final List<FaultCase> DATA_STORES =
      List.of(
          FaultCase.of(SERVERS, "etcd runaway-writer --rate 1MiB"),
          onNodes(SERVERS, "etcd watchers --count 1000"),
          onNodes(SERVERS, "etcd lose-data"),
          onNodes(SERVERS, "etcd expire-certificate"),
          onNodes(SERVERS, "node lie --probability 100% --what vote")
              .with(2, "network delay --latency 400ms")
              .with(4, "network loss --probability 20%")
              .within(120),
          onNodes(SERVERS, "node lie --probability 100% --what value"),
          onNodes(SERVERS, "node lie --probability 100% --what stale"),
          onNodes(SERVERS, "node lie --probability 100% --what digest"),
          onNodes(SERVERS, "node lie --probability 100% --what all"),
          onNodes(SERVERS, "store throttle-compaction --throughput 1B"),
          onNodes(SERVERS, "store disable-compaction"),
          onNodes(SERVERS, "deploy --version v2.2.0"),
          FaultCase.of(SERVERS, "throttle replication --latency 10s --replicas {nodes}"),
          onNodes(SERVERS, "replication stop --thread io"),
          onNodes(SERVERS, "replication stop --thread sql"),
          onNodes(SERVERS, "replication stop --thread both"),
          onNodes(SERVERS, "mysql connection-leak --rate 20/s"),
          onNodes(CLIENTS, "mysql long-transaction"),
          onNodes(CLIENTS, "mysql metadata-lock"),
          onNodes(SERVERS, "mysql errant-write --op insert --key extra --value 1"),
          onNodes(SERVERS, "mysql errant-write --op update --key key-1 --value 1"),
          onNodes(SERVERS, "mysql errant-write --op replace --key key-1 --value 1"),
          onNodes(SERVERS, "mysql errant-write --op delete"),
          onNodes(SERVERS, "postgres freeze-patroni"),
          onNodes(CLIENTS, "postgres kill-postmaster"),
          onNodes(SERVERS, "postgres connection-leak --rate 20/s"),
          onNodes(SERVERS, "postgres idle-transaction"),
          onNodes(CLIENTS, "postgres migration"),
          onNodes(CLIENTS, "postgres lock-queue"),
          onNodes(SERVERS, "postgres slow-query --count 8"),
          onNodes(SERVERS, "postgres deadlocks --rate 2/s"),
          onNodes(SERVERS, "postgres bulk-load"),
          onNodes(SERVERS, "postgres abandoned-slot"),
          onNodes(SERVERS, "postgres prepared-transaction --age 100000000"),
          FaultCase.of(CLIENTS, "postgres bad-plan"),
          FaultCase.of(CLIENTS, "postgres failing-statements --share 100%"),
          FaultCase.of(SERVERS, "postgres archive-failure"));

  private static final List<FaultCase> SERVICES =
      List.of(
          onService(CLIENTS, "slow --factor 200"),
          onService(CLIENTS, "slow --factor 200 --waiting"),
          onService(CLIENTS, "fail --as error"),
          onService(CLIENTS, "fail --as invalid"),
          onService(SERVERS, "overload --rate 600/s"),
          onService(SERVERS, "fail-once").repeated(),
          onService(CLIENTS, "pool-leak --share 100%"),
          onService(CLIENTS, "slow-query --work 20s"),
          // A queue that keeps up has nothing to purge, so its consumer stops first.
          onService(SERVERS, "flush").with(-8, "node pause --nodes mailer-0"),
          onService(SERVERS, "poison"),
          onService(CLIENTS, "stale-address --dependency mysql")
              .with(2, "replication promote --node mysql-1"),
          onService(CLIENTS, "certificate --expires-in 0s"),
          onService(CLIENTS, "rate-limit --to 0.1/s"),
          onService(SERVERS, "fill"),
          configure("--fail 100%"),
          configure("--wrong address"),
          configure("--wrong route"),
          configure("--wrong credential"),
          release(CLIENTS, "--fail 100%"),
          release(CLIENTS, "--slow 200"),
          release(CLIENTS, "--block 2s --block-every 2500ms"),
          release(SERVERS, "--leak-memory 10MiB"),
          release(SERVERS, "--exhaust-heap 10s"),
          release(CLIENTS, "--leak-connections 100%"),
          release(CLIENTS, "--calls 20"),
          release(CLIENTS, "--query-work 20s"),
          release(SERVERS, "--wrong address"),
          release(SERVERS, "--wrong route"),
          release(SERVERS, "--wrong credential"),
          FaultCase.of(CLIENTS, "service dns --name {name} --as nxdomain"),
          FaultCase.of(CLIENTS, "service dns --name {name} --as timeout"));

  private static final List<FaultCase> WORKLOADS =
      List.of(
          onWorkload("break --with wrong-image"),
          onWorkload("break --with crashing-image"),
          onWorkload("break --with leaking-image"),
          onWorkload("break --with busy-image"),
          onWorkload("break --with heavy-image"),
          onWorkload("break --with hanging-image"),
          onWorkload("break --with missing-key"),
          onWorkload("break --with readiness-probe"),
          onWorkload("break --with liveness-probe"),
          onWorkload("break --with memory-limit"),
          onWorkload("break --with cpu-limit"),
          onWorkload("break --with memory-request"),
          onWorkload("break --with cpu-request"),
          onWorkload("break --with quota"),
          onWorkload("break --with stray-copy"),
          onWorkload("break --with wrong-selector"),
          onWorkload("break --with stale-secret"),
          onWorkload("break --with suspension"),
          onWorkload("break --with deletion"),
          onWorkload("fill --over 5s"),
          onWorkload("fill --over 5s --inodes"),
          onWorkload("kill --after 2s"),
          onWorkload("delete"));

  static final List<FaultCase> ALL =
      Stream.of(NETWORK, MACHINES, CLOCKS, MONITORS, DATA_STORES, SERVICES, WORKLOADS)
          .flatMap(List::stream)
          .toList();

  private FaultCases() {}

  private static FaultCase onNodes(Witness witness, String command) {
    return FaultCase.of(witness, command + " --nodes {nodes}");
  }

  private static FaultCase onService(Witness witness, String command) {
    return FaultCase.of(witness, "service " + command + " --service {name}");
  }

  private static FaultCase release(Witness witness, String flaw) {
    String release = "service release --service {name} --version v3.0.0";
    return FaultCase.of(witness, release + " " + flaw).comparedWith(release);
  }

  /**
   * The fault shows once the node has to open its connections again. Its ports must spare SSH, or
   * it is refused. The whole role restarts, because a selector can choose another node each time.
   */
  private static FaultCase beforeRestart(String command) {
    return onNodes(MONITORING, command).with(2, "node crash --nodes role:{role} --duration 3s");
  }

  private static FaultCase configure(String flaw) {
    String change = "service configure --service {name} --set MODE=new";
    return FaultCase.of(SERVERS, change + " " + flaw).comparedWith(change);
  }

  /** The window includes a run of the cron job. */
  private static FaultCase onWorkload(String command) {
    return FaultCase.of(SERVERS, "kube " + command + " --object {object}").within(60);
  }
}
