package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.testkit.Checkout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Served objects match the Kubernetes schema, with and without a simulated cluster, healthy and
 * under faults.
 */
class SchemaIT {

  private static final Path FILES = Checkout.testResource("kubernetes-api");
  private static final String PYTHON = "/usr/bin/python3";

  private static RunningServer server;
  private static ServedDocuments served;

  @BeforeAll
  static void collect(@TempDir Path directory) throws Exception {
    server = new RunningServer(directory, "");
    served = new ServedDocuments();
    for (String file : List.of("cluster.yaml", "machines.yaml")) {
      Cluster cluster =
          Cluster.on(server, Map.of("scenario", Files.readString(FILES.resolve(file))), "");
      cluster.runTo(65);
      served.addAll(cluster);
      String version = cluster.get("api/v1/pods").at("/metadata/resourceVersion").asText();
      cluster.runTo(200);
      served.addAll(cluster);
      assertThat(served.addWatch(cluster, "api/v1/pods?resourceVersion=" + version))
          .contains("MODIFIED");
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void theScenariosHaveEachKindThatCanExist() {
    List<String> kinds = served.all().stream().map(each -> each.get("kind").asText()).toList();

    assertThat(Stream.of(Kind.values()).filter(kind -> !kinds.contains(kind.title())))
        .containsExactlyInAnyOrder(Kind.DAEMON_SET, Kind.NETWORK_POLICY, Kind.LIMIT_RANGE);
    assertThat(kinds).contains("Scale", "Status", "APIGroup", "SelfSubjectAccessReview");
  }

  @Test
  void thePythonClientDecodesEveryDocumentAndOperatesACluster(@TempDir Path directory)
      throws Exception {
    assumeTrue(
        Files.isDirectory(Path.of("/usr/lib/python3/dist-packages/kubernetes")),
        "the Debian package python3-kubernetes is not installed");
    Path documents =
        Files.write(
            directory.resolve("served.jsonl"),
            served.all().stream().map(JsonNode::toString).toList());
    Cluster cluster = Cluster.on(server);
    String url = server.uri(cluster.sandbox() + "/kubernetes").toString();

    Process python =
        new ProcessBuilder(PYTHON, FILES.resolve("client.py").toString(), url, documents.toString())
            .redirectErrorStream(true)
            .start();

    String output = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(python.waitFor()).as("%s", output).isZero();
    assertThat(output.lines())
        .containsSubsequence(
            "version 1",
            "listed 2",
            "watched 2",
            "created {'a': 'b'}",
            "deleted Success",
            "scaled 3");
    assertThat(cluster.commands())
        .last()
        .isEqualTo("chaos kube scale --object deployment/web --replicas 3");
  }

  /** The schema of metrics.k8s.io belongs to metrics-server, so the API server does not have it. */
  @Test
  @Tag("soak")
  void everyDocumentMatchesTheSchemaOfARealApiServer(@TempDir Path directory) throws Exception {
    RealSchema schema;
    try (RealApiServer real = new RealApiServer(directory)) {
      real.start();
      schema = new RealSchema(real);
    }
    for (String name :
        List.of(
            "kubernetes/shop-on-kubernetes",
            "kubernetes/stuck-rollout",
            "kubernetes/node-lost",
            "truth-crisis")) {
      Cluster cluster = Cluster.on(server, Map.of("scenario", name), "");
      for (int second : List.of(0, 62, 420)) {
        cluster.runTo(second);
        served.addAll(cluster);
      }
      assertThat(served.addWatch(cluster, "api/v1/pods?" + WatchingIT.INITIAL_EVENTS))
          .contains("ADDED", "BOOKMARK");
    }

    assertThat(
            served.all().stream()
                .filter(each -> !each.path("apiVersion").asText().startsWith("metrics.k8s.io/"))
                .flatMap(each -> schema.errors(each).stream())
                .distinct())
        .isEmpty();
    assertThat(
            schema.errors(
                RunningServer.json(
                    "{\"kind\": \"Pod\", \"spec\": {\"extra\": 1, \"nodeName\": 1}}")))
        .as("a missing, an unknown and a mistyped field")
        .hasSize(3);
  }
}
