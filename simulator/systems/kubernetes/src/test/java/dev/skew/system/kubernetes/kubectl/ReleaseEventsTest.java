package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollouts of services that run on machines. */
class ReleaseEventsTest {
  private static final String RELEASE =
      """
      topology: { nodes: [{ role: service, service: shipping }] }
      services: { graph: [{ name: shipping }] }
      timeline: [{ at: 15s, fault: chaos service %s --service shipping }]
      """;

  @ParameterizedTest
  @ValueSource(strings = {"release --version v2.2.0", "configure --set MODE=fast"})
  void aRolloutLeavesEventsAndAYoungPod(String change) {
    try (Terminal shell = new Terminal(RELEASE.formatted(change))) {
      String current = shell.text("kubectl get rs | awk '/^shipping/ && $2 == 1 {print $1}'");

      assertThat(shell.text("kubectl get events"))
          .contains("Scaled up replica set " + current, "Stopping container", "Scaled down");
      assertThat(shell.text("kubectl get pods"))
          .containsPattern("shipping-0 +1/1 +Running +0 +[45]s");
      shell.type("sleep 40");
      assertThat(shell.text("promql kube_pod_owner")).contains('"' + current.strip() + '"');
      assertThat(shell.text("promql kube_replicaset_owner")).contains('"' + current.strip() + '"');
    }
  }

  @Test
  void aServiceHidesTheClientsOfTheSameName() {
    String scenario =
        RELEASE.formatted("release --version v2.2.0").replace("shipping", "api-server");
    try (Terminal shell = new Terminal(scenario)) {
      assertThat(shell.text("kubectl get deploy --no-headers"))
          .containsPattern("api-server +1/1")
          .hasLineCount(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "scale deploy api-server --replicas=0, scale deploy api-server --replicas=1",
    "set env deploy/api-server FREEZE_WRITES=all, set env deploy/api-server FREEZE_WRITES-"
  })
  void aServiceOfTheSameNameDoesNotPreventAWriteFreeze(String freeze, String resume) {
    String scenario =
        RELEASE.formatted("release --version v2.2.0").replace("shipping", "api-server");
    try (Terminal shell = new Terminal(scenario)) {
      assertThat(
              Stream.of(resume, freeze, resume, resume)
                  .map(each -> shell.effect(shell.type("kubectl " + each))))
          .containsExactly("same", "changes", "changes", "same");
    }
  }

  @Test
  void aServiceWithoutReadyPodsHasNoEndpoints() {
    try (Terminal shell = new Terminal(RELEASE.formatted("release --version v2.2.0"))) {
      shell.type("chaos node pause --nodes shipping-0; sleep 35");

      assertThat(shell.text("kubectl get endpoints")).containsPattern("shipping +<none>");
    }
  }

  @Test
  void aCommandThatWaitsSeesLaterStates() {
    try (Terminal shell = new Terminal(RELEASE.formatted("release --version v2.2.0"))) {
      shell.type("chaos node pause --nodes shipping-0 --duration 45s; sleep 35");

      assertThat(shell.text("kubectl get pods")).contains("0/1");
      assertThat(shell.text("kubectl wait --for=condition=Ready pod/shipping-0"))
          .contains("condition met");
    }
  }

  @Test
  void model2KeepsItsPods() {
    try (Terminal shell =
        new Terminal("model: 2\n" + RELEASE.formatted("release --version v2.2.0"))) {
      assertThat(shell.text("kubectl get pods")).contains(" 20s");
      shell.type("sleep 40");
      assertThat(shell.text("promql kube_pod_owner"))
          .contains("shipping-" + Integer.toHexString("shippingv2.2.0".hashCode()));
    }
  }
}
