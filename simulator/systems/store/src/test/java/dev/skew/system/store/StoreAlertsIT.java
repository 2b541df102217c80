package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Cassandra mixin's alerts and our own fire under faults, and only then. */
class StoreAlertsIT {

  private static final String THROTTLE =
      "chaos store throttle-compaction --throughput 1B --nodes store-0";
  private static final String SLOW_DISK =
      "chaos node disk --fault slow --latency 3s --nodes store-0";

  @Test
  void theMixinIsSilentOnAHealthyCluster() throws Exception {
    assertThat(fired(mixin(), "20m")).isEmpty();
  }

  @Test
  void theMixinDetectsACompactionBacklog() throws Exception {
    assertThat(fired(mixin(), "25m", THROTTLE))
        .contains("HighPendingCompactionTasks", "HighReadLatency");
  }

  @Test
  void theMixinDetectsLostReplicas() throws Exception {
    assertThat(fired(mixin(), "7m", "chaos node crash --nodes store-1,store-2"))
        .containsExactlyInAnyOrder("HintsStoredOnNode", "UnavailableWriteRequestsFound");
  }

  @Test
  void theMixinDetectsBlockedMemtables() throws Exception {
    assertThat(fired(mixin(), "8m", SLOW_DISK)).contains("HighWriteLatency");
  }

  @Test
  void theMixinDetectsABusyProcessAndAHeapLeak() throws Exception {
    assertThat(
            fired(
                mixin(),
                "7m",
                "chaos node slow --factor 5000 --nodes store-0",
                "chaos host memory-leak --process server --rate 1GiB/s --limit 13GiB --nodes store-1"))
        .contains("HighCpuUsage", "HighMemoryUsage");
  }

  @Test
  void ourRulesAreSilentOnAHealthyCluster() throws Exception {
    assertThat(fired(RulePack.STORE.groups(), "6m")).isEmpty();
  }

  @Test
  void ourRulesDetectDisabledCompaction() throws Exception {
    assertThat(
            fired(RulePack.STORE.groups(), "5m", "chaos store disable-compaction --nodes store-0"))
        .containsExactlyInAnyOrder("StoreCompactionBacklog", "StoreReadAmplification");
  }

  @Test
  void ourRulesDetectAFullDiskAndADeadNode() throws Exception {
    assertThat(
            fired(
                RulePack.STORE.groups(),
                "4m",
                "chaos node disk --fault full --nodes store-0",
                "chaos node crash --nodes store-1"))
        .contains("StoreFlushFailing", "StoreReplicaDown");
  }

  @Test
  void ourRulesDetectDroppedWrites() throws Exception {
    assertThat(fired(RulePack.STORE.groups(), "4m", SLOW_DISK)).contains("StoreRequestsDropped");
  }

  private static List<RuleGroup> mixin() throws Exception {
    return PublicRules.read("mixins/apache-cassandra-alerts.yaml");
  }

  /** Each write fills a memtable, so that a backlog builds up at a low request rate. */
  private static Set<String> fired(List<RuleGroup> rules, String duration, String... faults)
      throws Exception {
    Scenario scenario =
        ScenarioReader.read(
            "s",
            """
            name: store-alerts
            duration: %s
            monitoring: cassandra-mixin
            topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
            hosts: { default: { cores: 1 } }
            store:
              keyspaces: [{ name: kv, versioning: last-write-wins }]
              storage: { memtableSize: 1KiB, sstableRead: 2ms }
            workloads:
              - name: load
                target: store
                start: 1s
                open: { rate: 3/s }
                keys: { count: 4 }
                mix: { quorum: 1, write: 3 }
                requests: { valueSize: 1KiB }
            timeline: [%s]
            """
                .formatted(
                    duration,
                    Stream.of(faults)
                        .map(fault -> "{ at: 10s, fault: '" + fault + "' }")
                        .collect(Collectors.joining(", "))));
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring = new Monitoring(request, rules);
    new Simulation().run(request, monitoring);
    return monitoring.episodes().stream().map(each -> each.alertName()).collect(Collectors.toSet());
  }
}
