package dev.skew.training.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.Plans;
import dev.skew.training.course.Responder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every incident of the fault catalogs can be served, and needs its repair. */
@Tag("soak")
class IncidentCatalogIT {
  private static final List<String> SYSTEMS =
      List.of(
          """
          name: pods
          duration: 1m
          topology:
            nodes:
              - { role: kubernetes, count: 2 }
              - { role: service, service: ingress, count: 2 }
              - { role: service, service: payments }
              - { role: postgres }
              - { role: client }
          postgres: { patroni: { enabled: false } }
          services:
            graph:
              - { name: ingress, ingress: { host: example.com, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] } }
              - { name: web, work: 50ms, endpoints: [{ name: GET /a, calls: [payments, postgres] }, { name: GET /b, calls: [payments, postgres] }] }
              - { name: payments, external: {} }
            edges: [{ from: web, to: payments }, { from: web, to: postgres, pool: 5 }]
          kubernetes:
            objects:
              - { kind: Secret, metadata: { name: api }, stringData: { key: example } }
              - kind: Deployment
                metadata: { name: web }
                spec:
                  template:
                    spec:
                      containers:
                        - env: [{ name: API_KEY, valueFrom: { secretKeyRef: { name: api, key: key } } }]
                          resources: { requests: { memory: 128Mi }, limits: { memory: 256Mi } }
          workloads: [{ name: users, target: services, start: 5s, open: { rate: 3/s } }]
          """,
          """
          name: machines
          duration: 1m
          topology: { nodes: [{ role: service, service: web, count: 2 }, { role: mysql, count: 2 }, { role: client }] }
          services: { graph: [{ name: web }], edges: [{ from: web, to: mysql, pool: 5 }] }
          workloads: [{ name: users, target: services, start: 5s, open: { rate: 3/s } }]
          """,
          servers("mysql", "replicas"),
          servers("etcd", "consensus"),
          servers("store", "store"));

  private static String servers(String role, String target) {
    return """
        name: servers
        duration: 1m
        topology: { nodes: [{ role: %s, count: 3 }, { role: client }] }
        workloads: [{ name: users, target: %s, mix: { write: 1 }, start: 5s, open: { rate: 3/s } }]
        """
        .formatted(role, target);
  }

  static Stream<String> kinds() {
    return Plans.ALL.stream()
        .flatMap(each -> each.catalog().stream())
        .filter(each -> each.fault().incident().isPresent() || !each.added().isEmpty())
        .map(each -> each.fault().family())
        .distinct()
        .filter(each -> each.matches(System.getProperty("skew.kind", ".*")));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void itsResponderWinsGold(String kind) throws Exception {
    for (String system : SYSTEMS) {
      for (Candidate fault :
          Candidate.of(TestScenarios.read(system)).getOrDefault(kind, List.of())) {
        Scenario drill = IncidentGeneratorIT.drill(system, fault);
        if (Trial.run(drill, 1, fault, AlertingConfig.of(List.of())) == Trial.Verdict.PLAYABLE) {
          assertGold(drill, fault);
          return;
        }
      }
    }
    throw new AssertionError("no trial of " + kind + " passes");
  }

  static Stream<Arguments> kindsInCompose() {
    return Stream.of(ComposeIncidentsIT.TICKETS, ComposeIncidentsIT.SHOP)
        .flatMap(
            system ->
                Candidate.of(TestScenarios.read(system)).keySet().stream()
                    .filter(each -> each.matches(System.getProperty("skew.kind", ".*")))
                    .map(kind -> Arguments.of(kind, system)));
  }

  /** A kind that never hurts the users of a system is not served, but one that does is repaired. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("kindsInCompose")
  void theCommandsOfAComposeBriefingWinGold(String kind, String system) throws Exception {
    for (Candidate fault : Candidate.of(TestScenarios.read(system)).getOrDefault(kind, List.of())) {
      assertThat(fault.response())
          .allMatch(line -> line.matches("(docker compose|kubectl rollout|escalate|claim) .*"));
      Scenario drill = IncidentGeneratorIT.drill(system, fault);
      Trial.Verdict verdict = Trial.run(drill, 1, fault, AlertingConfig.of(List.of()));
      if (verdict != Trial.Verdict.HARMLESS) {
        assertThat(verdict).isEqualTo(Trial.Verdict.PLAYABLE);
        assertGold(drill, fault);
        return;
      }
    }
  }

  /** Its entry has two incidents, and the test above stops at the first. */
  @Test
  void theLostNameOfASiteWinsGold() throws Exception {
    Candidate fault =
        Candidate.named(TestScenarios.read(SYSTEMS.get(0)), "app-traffic-stopped-ingress");
    Scenario drill = IncidentGeneratorIT.drill(SYSTEMS.get(0), fault);

    assertThat(Trial.run(drill, 1, fault, AlertingConfig.of(List.of())))
        .isEqualTo(Trial.Verdict.PLAYABLE);
    assertGold(drill, fault);
  }

  private static void assertGold(Scenario drill, Candidate fault) throws Exception {
    Responder responder = Responder.read(fault.kind(), String.join("\n", fault.response()));

    Score score = responder.play(RunRequest.of(drill, 1)).drill().score();

    assertThat(score.outcome().orElseThrow().exercise()).isEqualTo(DrillOutcome.Exercise.RECOVERY);
    assertThat(score.earned()).allMatch(each -> each.mark().medal() == Medal.GOLD);
  }
}
