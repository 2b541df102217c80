package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ApplicableFaultsIT {
  private static final String APPLICATION =
      """
      name: store
      duration: 5m
      topology:
        nodes:
          - { role: service, service: edge, count: 2 }
          - { role: service, service: front, count: 2 }
          - { role: service, service: worker }
          - { role: service, service: mails }
          - { role: mysql, count: 2 }
      services:
        graph:
          - { name: edge, ingress: { host: store.test, certificateExpiresIn: 60d, routes: [{ path: /, to: front }] } }
          - name: front
            work: 10ms
            endpoints:
              - { name: GET /a/b, calls: [mysql] }
              - { name: GET /a-b, share: 30%, calls: [bank, { to: mails, optional: true }] }
            jobs: [{ name: hourly, every: 1h, work: 1s }, { name: nightly, every: 1d, work: 1s }]
          - { name: worker }
          - { name: mails, messageQueue: { consumer: worker } }
          - { name: bank, external: {} }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;

  private static final String PODS =
      """
      name: pods
      duration: 5m
      topology: { nodes: [{ role: kubernetes, count: 2 }] }
      hosts: { default: { cores: 8 } }
      services: { graph: [{ name: api }] }
      kubernetes:
        objects:
          - { kind: Deployment, metadata: { name: api }, spec: { replicas: 2, template: { spec: { containers: [{ resources: { limits: { memory: 1Gi } } }] } } } }
          - { kind: Deployment, metadata: { name: tool, namespace: other } }
          - { kind: CronJob, metadata: { name: weekdays }, spec: { schedule: "*/5 * * * 1-5" } }
          - { kind: CronJob, metadata: { name: often }, spec: { schedule: "*/20 * * * *" } }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;

  private static Map<String, ApplicableFault> faults(String text) {
    Map<String, ApplicableFault> byName = new LinkedHashMap<>();
    ApplicableFaults.of(TestScenarios.read(text))
        .faults()
        .forEach(each -> byName.put(each.name(), each));
    return byName;
  }

  private static ApplicableFault named(Map<String, ApplicableFault> faults, String name) {
    assertThat(faults).containsKey(name);
    return Objects.requireNonNull(faults.get(name));
  }

  @Test
  void everyKindOfComponentHasAFaultOnTheMap() {
    assertThat(faults(APPLICATION).values())
        .filteredOn(ApplicableFault::isMapped)
        .extracting(ApplicableFault::name)
        .contains(
            "app-outage-front",
            "app-endpoint-errors-front-get-a-b",
            "app-wrong-address-front-bank",
            "app-dependency-down-bank",
            "mysql-primary-down",
            "app-queue-blocked-mails",
            "app-consumer-down-worker",
            "app-job-failing-front-hourly",
            "app-certificate-expired-edge")
        .doesNotContain("app-outage-worker", "app-outage-bank", "app-dependency-down-front");
  }

  @Test
  void commandsNameOnlyTheSystemsOwnComponents() {
    assertThat(faults(APPLICATION).values())
        .extracting(each -> each.fault().command() + " " + each.fault().description())
        .noneMatch(
            text ->
                text.matches(
                    ".*\\b(web|orders|gateway|api-gw|mailer|example\\.com|etcd|postgres)\\b.*"));
  }

  @Test
  void sizesFollowTheSystem() {
    assertThat(named(faults(APPLICATION), "app-slow-front").fault().command())
        .endsWith("--slow 60 --waiting");
    Map<String, ApplicableFault> pods = faults(PODS);
    assertThat(named(pods, "pod-memory-high-api").fault().command()).endsWith("--amount 763Mi");
    assertThat(named(pods, "pod-unschedulable-api").fault().command()).endsWith("--amount 8400m");
    assertThat(named(pods, "pod-wrong-image-tool").fault().command()).contains("--namespace other");
  }

  @Test
  void aFaultThatTheComponentCannotHaveIsLeftOut() {
    assertThat(faults(APPLICATION))
        .containsKey("app-backend-down-front")
        .doesNotContainKeys(
            "app-backend-down-mails",
            "app-pool-leak-front",
            "host-down-tool",
            "host-cpu-busy-bank");
    assertThat(faults(PODS))
        .doesNotContainKeys(
            "pod-crash-loop-tool",
            "deployment-degraded-tool",
            "app-backends-down-api",
            "quota-full-api");
  }

  @Test
  void endpointsWithTheSameLettersKeepTheirOwnFaults() {
    assertThat(faults(APPLICATION).values())
        .filteredOn(each -> each.kind().equals("app-endpoint-errors"))
        .extracting(each -> each.target().part())
        .containsExactly("GET /a/b", "GET /a-b");
  }

  @Test
  void aLongNameStillFitsATimelineEntry() {
    String name = "a".repeat(55);
    assertThat(faults(APPLICATION.replace("bank", name)).keySet())
        .allMatch(each -> each.matches("[a-z][a-z0-9-]{0,62}"))
        .hasSameSizeAs(faults(APPLICATION).keySet());
  }

  @Test
  void aFaultWaitsForItsJob() {
    ApplicableFault hourly = named(faults(APPLICATION), "app-job-failing-front-hourly");
    assertThat(hourly.fault().use().orElseThrow().buildUpMillis()).isEqualTo(59 * 60_000);
    assertThat(hourly.isTimely()).isTrue();
    assertThat(named(faults(APPLICATION), "app-job-failing-front-nightly").isTimely()).isFalse();
    assertThat(named(faults(PODS), "job-failing-often").isTimely()).isTrue();
    assertThat(named(faults(PODS), "job-failing-weekdays").isTimely()).isFalse();
  }

  @Test
  void losingAQueueIsDamageThatRequestsDoNotShow() {
    Map<String, ApplicableFault> all = faults(APPLICATION);
    assertThat(named(all, "app-backends-down-mails").risk().orElseThrow())
        .isEqualTo("messages are not published");
    assertThat(named(all, "app-backends-down-front").risk()).contains("its jobs do no work");
    assertThat(named(all, "app-site-down-edge").risk()).isEmpty();
  }

  @Test
  void soIsLosingWhatAConsumerCalls() {
    String text =
        APPLICATION.replace(
            "{ name: worker }",
            "{ name: worker, endpoints: [{ name: POST /, calls: [smtp] }] }\n    - { name: smtp, external: {} }");
    Map<String, ApplicableFault> all = faults(text);

    assertThat(named(all, "app-dependency-down-smtp").risk().orElseThrow())
        .contains("messages or jobs");
    assertThat(named(all, "app-wrong-address-worker-smtp").risk().orElseThrow())
        .contains("messages or jobs");
    assertThat(named(all, "app-dependency-down-bank").risk()).isEmpty();
  }

  @Test
  void aReleaseHasATagThatThePodsLack() {
    String text = PODS.replace("[{ resources:", "[{ image: 'api:v2.3.0', resources:");

    assertThat(named(faults(text), "app-outage-api").fault().command()).contains("v2.3.1");
  }

  @Test
  void routineEventsFitTheTopology() {
    assertThat(ApplicableFaults.of(TestScenarios.read(APPLICATION)).events())
        .contains(RoutineEvent.DEPLOY, RoutineEvent.LEADER_TRANSFER)
        .doesNotContain(RoutineEvent.SCALE_UP);
  }

  @Test
  void aBuiltInSystemHasTheFaultsThatApplyToIt() {
    for (PlannedSystem system : Plans.ALL) {
      List<String> applicable =
          ApplicableFaults.of(PlannedScenario.healthy(system.label(), system.resource()))
              .faults()
              .stream()
              .map(each -> each.fault().command())
              .toList();
      Set<String> aimed =
          system.catalog().stream()
              .filter(each -> each.builtInTarget().isPresent())
              .map(each -> each.fault().name())
              .collect(Collectors.toSet());

      assertThat(
              system.faults().stream()
                  .filter(each -> aimed.contains(each.name()))
                  .map(PlannedFault::command))
          .as(system.label())
          .hasSize(aimed.size())
          .allMatch(applicable::contains);
    }
  }
}
