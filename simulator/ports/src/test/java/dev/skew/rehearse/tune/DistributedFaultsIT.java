package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault shows its mechanism, and a system that lacks the mechanism is spared. */
class DistributedFaultsIT {

  private static final String USERS =
      """
      name: app
      duration: 3m
      workloads: [{ name: users, target: services, open: { rate: 5/s } }]
      """;
  private static final String ZONES =
      USERS
          + """
      topology:
        regions: [a, b]
        nodes:
          - { role: service, service: web, regions: [b] }
          - { role: service, service: spare, regions: [a] }
          - { role: mysql, regions: [%s] }
      services:
        graph:
          - { name: web, endpoints: [{ name: POST /, calls: [mysql, bank] }] }
          - { name: spare }
          - { name: bank, external: {} }
      """;
  private static final String PODS =
      USERS
          + """
      topology: { regions: [a, b], nodes: [{ role: kubernetes, count: 4 }] }
      services: { graph: [{ name: web, endpoints: [{ name: GET /, calls: [api] }] }, { name: api }] }
      kubernetes:
        objects:
          - { kind: Deployment, metadata: { name: web }, spec: { template: { spec: { nodeSelector: { topology.kubernetes.io/zone: b } } } } }
          - { kind: Deployment, metadata: { name: api }, spec: { replicas: 2, template: { spec: { %s } } } }
      """;
  private static final String CALL =
      USERS
          + """
      topology: { nodes: [{ role: service, service: web }, { role: service, service: api }] }
      services:
        graph: [{ name: web }, { name: api, %s }]
        edges: [{ from: web, to: api, retry: { attempts: 2 } }]
      """;
  private static final String DATABASE =
      USERS
          + """
      topology: { nodes: [{ role: service, service: web }, %s] }
      services: { graph: [{ name: web, runtime: spring-boot, endpoints: [{ name: POST /, calls: [%s] }] }] }
      """;

  private static Map<String, String> mapped(String system) {
    return ApplicableFaults.forMap(TestScenarios.read(system)).faults().stream()
        .filter(ApplicableFault::isMapped)
        .collect(
            Collectors.toMap(
                ApplicableFault::name,
                each -> PlannedFault.lasting(each.fault().command(), 600_000)));
  }

  private static String command(String system, String fault) {
    return Objects.requireNonNull(mapped(system).get(fault), fault);
  }

  private static double harmOf(String fault, String system) {
    return lateHarm(system, command(system, fault));
  }

  /** The share of failed and slow requests, two minutes after a command. */
  private static double lateHarm(String system, String command) {
    Scenario scenario =
        TestScenarios.read(system + "timeline: [{ at: 30s, fault: '%s' }]".formatted(command));
    RequestCounts requests = new RequestCounts(10_000);
    RunListener counter =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            cluster.observeCompletions(requests::onCompleted);
            return List.of();
          }
        };
    new Simulation().run(RunRequest.of(scenario, 1), counter);
    assertThat(requests.between(150_000, 180_000).total()).isPositive();
    return requests.between(150_000, 180_000).badShare();
  }

  @Test
  void aPlainSystemAndAFrozenModelGetNoFurtherFaults() {
    for (String system :
        List.of(CALL.formatted("work: 5ms"), "model: 4\n" + ZONES.formatted("a"))) {
      assertThat(ApplicableFaults.of(TestScenarios.read(system)).faults())
          .extracting(ApplicableFault::name)
          .containsAll(mapped(system).keySet());
    }
  }

  /** The users and the bank are in the first region too. */
  @ParameterizedTest
  @ValueSource(strings = {"zone-lost-a", "zone-partition-b", "zone-link-lossy-b"})
  void aZoneHurtsOnlyTheRequestsThatNeedIt(String fault) {
    assertThat(harmOf(fault, ZONES.formatted("a"))).isGreaterThan(0.05);
    assertThat(harmOf(fault, ZONES.formatted("b"))).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"zone-storage-stalled-b", "uplink-cut", "uplink-lossy"})
  void storageAndUplinksFailWhileAllMachinesRun(String fault) {
    assertThat(harmOf(fault, ZONES.formatted("b"))).isGreaterThan(0.05);
  }

  @Test
  void spreadPodsSurviveTheLossOfAZone() {
    String pinned = PODS.formatted("nodeSelector: { topology.kubernetes.io/zone: a }");
    String spread =
        PODS.formatted(
            "topologySpreadConstraints: [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: api } } }]");

    assertThat(harmOf("zone-lost-a", pinned)).isEqualTo(1);
    assertThat(harmOf("zone-partition-b", pinned)).isEqualTo(1);
    assertThat(harmOf("zone-link-lossy-b", pinned)).isGreaterThan(0.05);
    assertThat(harmOf("zone-lost-a", spread)).isZero();
  }

  @Test
  void aSkewedClockHurtsOnlyWhereTokensAreChecked() {
    String system = CALL.formatted("tokens: { lifetime: 1h }");
    String skew = command(system, "token-clock-skew-api");

    assertThat(lateHarm(system, skew)).isEqualTo(1);
    assertThat(lateHarm(CALL.formatted("work: 5ms"), skew)).isZero();
  }

  @Test
  void aLeapSecondHurtsOnlyACallerThatReadsTheWallClock() {
    String system =
        CALL.formatted("work: 100ms, cpuShare: 10%")
            .replace("5/s", "40/s")
            .replace("name: web", "name: web, measuresLatencyWith: wall-clock");
    String leap = command(system, "leap-second-web");

    assertThat(lateHarm(system, leap)).isEqualTo(1);
    assertThat(lateHarm(system.replace("wall-clock", "monotonic"), leap)).isZero();
  }

  @Test
  void onlyRetriesKeepAServiceOverloadedAfterTheTrigger() {
    String system = CALL.formatted("work: 200ms, concurrency: 2");
    String withoutRetries = system.replace("attempts: 2", "attempts: 0");
    String trigger = command(system, "retry-storm-api");

    assertThat(lateHarm(system, trigger)).isEqualTo(1);
    assertThat(lateHarm(withoutRetries, trigger)).isLessThan(0.01);
    assertThat(mapped(withoutRetries)).doesNotContainKey("retry-storm-api");
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "mysql"})
  void aDatabaseSaturatesOnlyWithTheAddedTraffic(String role) {
    String system = DATABASE.formatted("{ role: " + role + " }", role);
    String surge = command(system, role + "-saturated");

    assertThat(lateHarm(system, surge)).isGreaterThan(0.9);
    assertThat(lateHarm(system, surge.replace("workload --factor 2", "workload --factor 1")))
        .isLessThan(0.15);
  }

  @Test
  void aPairSurvivesOneFailureButNotThatOfTheSuccessor() {
    String system = DATABASE.formatted("{ role: postgres, count: 2 }, { role: etcd }", "postgres");

    assertThat(harmOf("postgres-second-failure", system)).isEqualTo(1);
    assertThat(harmOf("postgres-failover", system)).isZero();
  }

  @Test
  void onlyTheMonitoringThatIsKnownToExistIsOnTheMap() {
    String system =
        CALL.formatted("work: 5ms")
            + """
        monitoringServers: { prometheus: [local], alertmanager: [outside] }
        monitoring: { services: { api: { exporter: { up_metric: api_up } } } }
        """;

    assertThat(mapped(system))
        .containsKeys("prometheus-down", "exporter-down-api")
        .doesNotContainKeys("alertmanager-down", "exporter-down-node", "exporter-down-web");
  }
}
