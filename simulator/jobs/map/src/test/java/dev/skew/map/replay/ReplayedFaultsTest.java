package dev.skew.map.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An alert on what a fault is seen to lower is exercised, whatever the catalogs say. */
class ReplayedFaultsTest {

  private static final String SYSTEM =
      """
      name: outage
      duration: 6m
      topology: { nodes: [{ role: kubernetes }, { role: postgres }] }
      services: { graph: [{ name: web, endpoints: [{ name: GET / }] }] }
      kubernetes:
        objects:
          - kind: Deployment
            metadata: { name: web }
            spec:
              strategy: { type: Recreate }
              template: { spec: { containers: [{ resources: { limits: { memory: 512Mi } } }] } }
      monitoring: { scrape_interval: 15s }
      timeline: [{ at: 2m, fault: chaos %s }]
      """;

  private static final String LIMIT = "kube_pod_container_resource_limits{resource=\"memory\"}";

  @Test
  void aHostThatIsDownExercisesUp() {
    assertThat(reasons("host reboot --nodes postgres-0", "sum(up) < 2", LIMIT + " < 1"))
        .containsExactly("", "not exercised: no replayed fault is aimed at " + LIMIT);
  }

  @Test
  void containersThatDieAtTheirLimitHaveNoWorkingSet() {
    String share =
        "max(container_memory_working_set_bytes{container!=\"\"} / on(pod,container) "
            + LIMIT
            + ") > 0.8";

    List<String> reasons =
        reasons(
            "kube break --object deployment/web --with memory-limit --amount 16Mi",
            LIMIT + " < 1",
            share);

    assertThat(reasons.get(0)).isEmpty();
    assertThat(reasons.get(1)).contains("the replay lowers " + LIMIT, "has no value");
  }

  @Test
  void anOutageOfPrometheusIsNamedEvenIfItEnds() {
    assertThat(
            reasons(
                "monitoring stop --server prometheus --duration 1m",
                LIMIT + " < 1",
                LIMIT + " < 2"))
        .allMatch(reason -> reason.startsWith("Prometheus is down for a part of the replay"));
  }

  @Test
  void aCauseThatChangesTheStateOfAServerExercisesItsOtherFlags() {
    String yaml =
        """
        name: quorum
        replay: cause
        duration: 3m
        topology: { nodes: [{ role: etcd, count: 3 }, { role: postgres, count: 2 }] }
        consensus: { tick: 250ms, heartbeat: 500ms, election: 2500ms }
        monitoring: { scrape_interval: 15s }
        timeline:
          - { at: 1m, fault: 'chaos network partition --nodes etcd-0 --peers role:etcd' }
          - { at: 1m, fault: 'chaos network partition --nodes etcd-1 --peers role:etcd' }
        """;
    String unlocked = "patroni_cluster_unlocked == 1";

    assertThat(reasons(AlertCases.parse(yaml), unlocked, "patroni_standby_leader == 1"))
        .containsExactly("", "not exercised: no replayed fault is aimed at patroni_standby_leader");
    assertThat(reasons(AlertCases.parse(yaml.replace("cause", "symptom")), unlocked, "pg_up == 0"))
        .allMatch(reason -> reason.startsWith("not exercised"));
  }

  private static List<String> reasons(String fault, String first, String second) {
    return reasons(AlertCases.parse(SYSTEM.formatted(fault)), first, second);
  }

  private static List<String> reasons(Scenario scenario, String first, String second) {
    RuleSet rules =
        AlertCases.ruleSet(
            "{ alert: A, expr: '" + first + "' }", "{ alert: B, expr: '" + second + "' }");
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring run = new Monitoring(request, rules.groups());
    long endNanos = new Simulation().run(request, run).virtualNanos();
    ReplayedFaults faults = ReplayedFaults.of(run, scenario);
    return rules.alerts().stream()
        .map(rule -> faults.whyUntested(rule, endNanos / 3, endNanos).orElse(""))
        .toList();
  }
}
