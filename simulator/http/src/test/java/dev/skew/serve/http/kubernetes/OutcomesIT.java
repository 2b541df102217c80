package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status of a change says whether it was made, whatever happens to its line in the shell. */
class OutcomesIT {

  private static final String STORES =
      """
      name: three-stores
      duration: 2m
      topology: { nodes: [{ role: store, count: 3 }] }
      store: { like: cassandra, keyspaces: [{ name: scans }] }
      """;
  private static final String JSON = "application/json";

  private static RunningServer server;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Cluster pausedMachines() {
    Cluster machines = Cluster.on(server, Map.of("scenario", STORES), "");
    machines.runTo(10);
    return machines;
  }

  @Test
  void aChangeThatWaitsForAPausedClockSucceedsWithAWarning() throws Exception {
    Cluster machines = pausedMachines();

    HttpResponse<String> response =
        machines.write("DELETE", "api/v1/namespaces/default/pods/store-1", JSON, "");

    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Warning").orElseThrow())
        .contains("the clock is paused");
    assertThat(machines.commands()).containsExactly("chaos unit restart --nodes store-1");
  }

  @Test
  void aChangeThatMachinesDoNotSupportIsRefusedAndNotRecorded() throws Exception {
    Cluster machines = pausedMachines();

    JsonNode scaled =
        machines.send(
            "PATCH",
            "apis/apps/v1/namespaces/default/statefulsets/store/scale",
            "{'spec': {'replicas': 5}}");
    JsonNode created = machines.send("POST", "api/v1/namespaces", "{'metadata': {'name': 'a'}}");

    assertThat(scaled.get("message").asText()).startsWith("cannot scale store from 3 to 5");
    assertThat(created.get("code").asInt()).isEqualTo(405);
    assertThat(machines.commands()).isEmpty();
  }

  @Test
  void anAttemptThatOnlyCountsAsHarmIsRefused() throws Exception {
    Cluster machines = pausedMachines();

    assertThat(machines.send("DELETE", "api/v1/namespaces/default", "").get("code").asInt())
        .isEqualTo(400);
    assertThat(machines.commands()).singleElement().asString().contains("ran kubectl delete");
  }

  @Test
  void aChangeAfterTheEndOfTheRunConflicts() throws Exception {
    Cluster machines = pausedMachines();
    server.runToEnd(machines.sandbox(), machines.trainer());

    assertThat(
            machines
                .send("DELETE", "api/v1/namespaces/default/pods/store-1", "")
                .get("code")
                .asInt())
        .isEqualTo(409);
    assertThat(machines.commands()).isEmpty();
  }

  @Test
  void anObjectThatDisappearsDuringTheStepOfADrillIsNotFound() throws Exception {
    Cluster cluster = Cluster.on(server, Map.of("drill", true, "step", "1m"), "");
    String pod = Cluster.PODS + "/" + cluster.firstPod();
    cluster.send("DELETE", pod, "");
    assertThat(cluster.get(pod).get("kind").asText()).isEqualTo("Pod");

    assertThat(cluster.send("DELETE", pod, "").get("code").asInt()).isEqualTo(404);
  }

  @Test
  void onlyOneOfSeveralConcurrentCreationsSucceeds() throws Exception {
    Cluster cluster = Cluster.on(server);
    Callable<Integer> create =
        () ->
            cluster
                .write(
                    "POST",
                    "api/v1/namespaces/shop/configmaps",
                    JSON,
                    "{'metadata': {'name': 'lock'}}")
                .statusCode();
    List<Integer> statuses = new ArrayList<>();

    ExecutorService clients = Executors.newCachedThreadPool();
    try {
      for (Future<Integer> each : clients.invokeAll(Collections.nCopies(4, create))) {
        statuses.add(each.get());
      }
    } finally {
      clients.shutdown();
    }

    assertThat(statuses).containsExactlyInAnyOrder(201, 409, 409, 409);
    assertThat(cluster.commands()).hasSize(1);
  }
}
