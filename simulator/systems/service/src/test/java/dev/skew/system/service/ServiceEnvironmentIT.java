package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The settings of services can be changed and restored with kubectl. */
class ServiceEnvironmentIT {

  private static final String CLUSTER =
      """
      name: shop
      duration: 10m
      topology:
        nodes:
          - { role: service, service: web, count: 2 }
          - { role: service, service: api, count: 1 }
          - { role: service, service: db, count: 1 }
          - { role: client }
      services:
        graph: [{ name: web }, { name: api }, { name: db }]
        edges: [{ from: web, to: api }, { from: api, to: db }]
      workloads:
        - { name: users, target: services, open: { rate: 5/s }, mix: { write: 1 } }
      timeline:
      """;

  private static final String ERRORS =
      "sleep 45; promql 'sum(rate(envoy_cluster_upstream_rq_xx{envoy_response_code_class=\"5\"}[30s])) > 0'";

  @Test
  void aVariableTakesEffectAndCanBeRemoved() {
    try (SingleUserShell desk = at(5, "{ at: 9m, fault: chaos clear }")) {
      String configured = environment(desk, "web");

      assertThat(
              desk.type(
                      "kubectl set env deploy/web TIMEOUT=1us LOAD_SHEDDING=queue-length LOAD_SHEDDING_LIMIT=3")
                  .text())
          .isEqualTo("deployment.apps/web env updated\n");
      assertThat(desk.type("kubectl describe deploy web").text())
          .containsPattern("API_TIMEOUT: +1us\n")
          .containsPattern("LOAD_SHEDDING: +queue-length\n")
          .containsPattern("LOAD_SHEDDING_LIMIT: +3\n");
      assertThat(desk.type(ERRORS).text()).contains("=>");

      desk.type("kubectl set env deploy/web API_TIMEOUT- LOAD_SHEDDING- LOAD_SHEDDING_LIMIT-");
      assertThat(environment(desk, "web")).isEqualTo(configured);
    }
  }

  @Test
  void aMisconfigurationOfAllEdgesIsRemovedFromOneAtATime() {
    try (SingleUserShell desk = at(5, "{ at: 1s, fault: chaos service retries --count 9 }")) {
      desk.type("kubectl set env deploy/api RETRIES-");

      assertThat(environment(desk, "api")).doesNotContain("RETRIES=9");
      assertThat(environment(desk, "web")).contains("API_RETRIES=9");
    }
  }

  @Test
  void nothingChangesUnlessAllVariablesAreValid() {
    try (SingleUserShell desk = at(5, "{ at: 9m, fault: chaos clear }")) {
      String configured = environment(desk, "web");
      for (String bad : List.of("RETRIES=many", "NOSUCH=1", "'RETRIES=1 && chaos clear'")) {
        assertThat(desk.type("kubectl set env deploy/web ADMIT=10% " + bad).text())
            .startsWith("error: ");
      }
      assertThat(environment(desk, "web")).isEqualTo(configured);
    }
  }

  @Test
  void aDefectiveReleaseShowsInTheHistoryAndEndsWithARollback() {
    try (SingleUserShell desk =
        at(
            5,
            "{ at: 1s, fault: chaos service release --service db --version v9.1.0 --fail 100% }")) {
      assertThat(desk.type(ERRORS).text()).contains("=>");
      assertThat(desk.type("kubectl rollout history deploy/db").text())
          .containsPattern("2 +image \\S+:v9.1.0");

      assertThat(
              desk.type("kubectl rollout undo deploy/db && kubectl rollout status deploy/db")
                  .text())
          .contains("successfully rolled out");

      assertThat(desk.type("sleep 60; " + ERRORS).text()).contains("no series");
    }
  }

  @Test
  void writesCanBeFrozenInPart() {
    try (SingleUserShell desk = at(5, "{ at: 9m, fault: chaos clear }")) {
      desk.type("kubectl set env deploy/api-server FREEZE_WRITES=non-critical");
      assertThat(environment(desk, "api-server")).contains("FREEZE_WRITES_SERVICES=non-critical");
      desk.type("kubectl set env deploy/api-server FREEZE_WRITES_SERVICES-");
      assertThat(environment(desk, "api-server")).contains("FREEZE_WRITES_SERVICES=off");
    }
  }

  private static String environment(SingleUserShell desk, String deployment) {
    return desk.type("kubectl set env deploy/" + deployment + " --list").text();
  }

  private static SingleUserShell at(int seconds, String... timeline) {
    String scenario = CLUSTER + "  - " + String.join("\n  - ", timeline) + "\n";
    return new SingleUserShell(
        RunRequest.of(TestScenarios.read(scenario), 1),
        seconds * SimTime.SECOND,
        List.of(),
        RunListener.NONE);
  }
}
