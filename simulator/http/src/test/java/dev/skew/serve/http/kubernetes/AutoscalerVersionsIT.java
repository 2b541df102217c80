package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One autoscaler is served in autoscaling/v2 and in autoscaling/v1. */
class AutoscalerVersionsIT {

  private static final String V1 = "apis/autoscaling/v1/namespaces/shop/horizontalpodautoscalers";
  private static final String V2 = "apis/autoscaling/v2/namespaces/shop/horizontalpodautoscalers";
  private static final String ANNOTATION = "autoscaling.alpha.kubernetes.io/";
  private static final String START =
      "{'metadata': {'name': 'web'}, 'spec': {'scaleTargetRef': {'kind': 'Deployment', 'name': 'web'}, 'minReplicas': 2, 'maxReplicas': 3, ";

  private static RunningServer server;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void discoveryListsBothVersionsAndPrefersTheNewOne() throws Exception {
    Cluster cluster = Cluster.on(server);

    JsonNode group = cluster.get("apis/autoscaling");
    assertThat(group.get("versions").findValuesAsText("version")).containsExactly("v2", "v1");
    assertThat(group.at("/preferredVersion/version").asText()).isEqualTo("v2");
    assertThat(cluster.get("apis").findValuesAsText("name")).containsOnlyOnce("autoscaling");
    assertThat(cluster.get("apis/autoscaling/v1").at("/resources/0/kind").asText())
        .isEqualTo("HorizontalPodAutoscaler");
    assertThat(cluster.get("openapi/v3/apis/autoscaling/v1").toString())
        .contains("currentCPUUtilizationPercentage");
  }

  @Test
  void theOldVersionCreatesListsWatchesAndDeletes() throws Exception {
    Cluster cluster = Cluster.on(server);

    JsonNode created = cluster.send("POST", V1, START + "'targetCPUUtilizationPercentage': 60}}");
    assertThat(created.path("apiVersion").asText()).as("%s", created).isEqualTo("autoscaling/v1");
    assertThat(
            cluster
                .get(V2 + "/web")
                .at("/spec/metrics/0/resource/target/averageUtilization")
                .asInt())
        .isEqualTo(60);

    cluster.runTo(120);
    JsonNode list = cluster.get(V1);
    assertThat(list.get("apiVersion").asText()).isEqualTo("autoscaling/v1");
    assertThat(list.at("/items/0/status").fieldNames())
        .toIterable()
        .contains("currentReplicas", "currentCPUUtilizationPercentage")
        .doesNotContain("currentMetrics");
    JsonNode event = cluster.get(V1 + "?watch=1&timeoutSeconds=1");
    assertThat(event.at("/object/spec/targetCPUUtilizationPercentage").asInt()).isEqualTo(60);

    assertThat(cluster.send("DELETE", V1 + "/web", "").get("status").asText()).isEqualTo("Success");
    assertThat(cluster.get(V2).get("items")).isEmpty();
  }

  @Test
  void aChangeInTheOldVersionKeepsWhatOnlyTheNewOneHas() throws Exception {
    Cluster cluster = Cluster.on(server);
    cluster.send(
        "POST",
        V2,
        START
            + "'behavior': {'scaleDown': {'stabilizationWindowSeconds': 30}}, 'metrics': [{'type': 'Resource', 'resource': {'name': 'memory', 'target': {'type': 'Utilization', 'averageUtilization': 70}}}]}}");

    JsonNode old = cluster.get(V1 + "/web");
    assertThat(old.get("spec").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("scaleTargetRef", "minReplicas", "maxReplicas");
    JsonNode annotations = old.at("/metadata/annotations");
    assertThat(
            RunningServer.json(annotations.get(ANNOTATION + "metrics").asText())
                .at("/0/resource/targetAverageUtilization")
                .asInt())
        .isEqualTo(70);
    assertThat(annotations.get(ANNOTATION + "behavior").asText()).contains("ScaleDown");

    cluster.send("PATCH", V1 + "/web", "{'spec': {'targetCPUUtilizationPercentage': 50}}");
    JsonNode changed = cluster.get(V2 + "/web");
    assertThat(changed.at("/spec/metrics").findValuesAsText("averageUtilization"))
        .containsExactly("70", "50");
    assertThat(changed.at("/spec/behavior/scaleDown/stabilizationWindowSeconds").asInt())
        .isEqualTo(30);
    assertThat(changed.toString()).doesNotContain(ANNOTATION);

    JsonNode refused =
        cluster.send("PATCH", V1 + "/web?fieldValidation=Strict", "{'spec': {'metrics': []}}");
    assertThat(refused.get("message").asText()).contains("unknown field \"spec.metrics\"");
  }
}
