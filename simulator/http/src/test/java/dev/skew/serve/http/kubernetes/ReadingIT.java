package dev.skew.serve.http.kubernetes;

import static dev.skew.serve.http.kubernetes.Cluster.PODS;
import static dev.skew.serve.http.kubernetes.Cluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Discovery, objects, tables, logs and usage. */
class ReadingIT {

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
  void everyDiscoveredResourceCanBeListed() throws Exception {
    Cluster cluster = Cluster.on(server);
    List<String> groups =
        cluster.get("apis").get("groups").findValues("preferredVersion").stream()
            .map(each -> "apis/" + each.get("groupVersion").asText())
            .toList();

    assertThat(groups)
        .contains("apis/apps/v1", "apis/metrics.k8s.io/v1beta1")
        .doesNotContain("apis/rbac.authorization.k8s.io/v1");
    for (String root : Stream.concat(Stream.of("api/v1"), groups.stream()).toList()) {
      for (JsonNode each : cluster.get(root).get("resources")) {
        if (each.get("verbs").toString().contains("list")) {
          assertThat(cluster.get(root + "/" + each.get("name").asText()).get("kind").asText())
              .isEqualTo(each.get("kind").asText() + "List");
        }
      }
    }
    assertThat(cluster.get("openapi/v3/apis/apps/v1").findValuesAsText("name"))
        .contains("fieldValidation");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          api/v1/namespaces/shop/pods/absent                | 404 | NotFound   | pods "absent" not found
          apis/coordination.k8s.io/v1/leases                | 404 | NotFound   | does not serve leases
          api/v1/namespaces/shop/nodes                      | 404 | NotFound   | does not serve nodes
          readyz                                            | 404 | NotFound   | health of the control plane
          api/v1/pods?labelSelector=a%3D%3D%3Db             | 400 | BadRequest | unable to parse requirement
          api/v1/pods?fieldSelector=spec.color%3Dred        | 400 | BadRequest | field label not supported
          api/v1/pods?watch=true&resourceVersion=new        | 400 | BadRequest | resourceVersion must be
          api/v1/namespaces/shop/pods/any/exec?command=ls   | 403 | Forbidden  | does not support exec
          """)
  void anErrorIsAStatus(String path, int code, String reason, String message) throws Exception {
    HttpResponse<String> response = Cluster.send(Cluster.on(server).request(path));
    JsonNode status = RunningServer.json(response);

    assertThat(List.of(response.statusCode(), status.get("code").asInt())).containsOnly(code);
    assertThat(status.get("kind").asText() + " " + status.get("reason").asText())
        .isEqualTo("Status " + reason);
    assertThat(status.get("message").asText()).contains(message);
  }

  @Test
  void aWrongTokenGetsAStatusToo() throws Exception {
    assertThat(Cluster.on(server).as("wrong").get(PODS).get("reason").asText())
        .isEqualTo("Unauthorized");
  }

  @Test
  void impersonationIsRefusedInsteadOfIgnored() throws Exception {
    assertThat(
            Cluster.send(Cluster.on(server).request(PODS).header("Impersonate-User", "bob"))
                .statusCode())
        .isEqualTo(403);
  }

  @Test
  void bothGroupsOfEventsAgree() throws Exception {
    Cluster cluster = Cluster.on(server);
    cluster.send("PUT", WEB + "/scale", "{'spec': {'replicas': 3}}");

    assertThat(
            cluster
                .get("apis/events.k8s.io/v1/events?fieldSelector=regarding.name%3Dweb")
                .findValuesAsText("note"))
        .isNotEmpty()
        .isEqualTo(
            cluster
                .get("api/v1/events?fieldSelector=involvedObject.name%3Dweb")
                .findValuesAsText("message"));
  }

  @Test
  void selectorsAndNamespacesFilterAList() throws Exception {
    Cluster cluster = Cluster.on(server);

    assertThat(cluster.get("api/v1/pods?labelSelector=app+in+(web,db)").get("items")).hasSize(2);
    assertThat(cluster.get("api/v1/pods?labelSelector=app!%3Dweb").get("items")).isEmpty();
    assertThat(cluster.get(PODS + "?fieldSelector=spec.nodeName%3Dkubernetes-1").get("items"))
        .hasSize(1);
    assertThat(cluster.get("api/v1/namespaces/default/pods").get("items")).isEmpty();
  }

  @Test
  void numbersOfTheScenarioAreTextWhereTypedClientsNeedIt() throws Exception {
    JsonNode web = Cluster.on(server).get(WEB);

    assertThat(web.at("/metadata/labels/tier").textValue()).isEqualTo("1");
    assertThat(web.at("/spec/template/spec/containers/0/env/0/value").textValue()).isEqualTo("1");
    assertThat(web.at("/spec/replicas").intValue()).isEqualTo(2);
  }

  @Test
  void skippedTimeCountsInAgesAndInTheDatesOfTheClient() throws Exception {
    Cluster cluster = Cluster.on(server);
    cluster.send("PUT", WEB + "/scale", "{'spec': {'replicas': 3}}");
    cluster.runTo(1800);
    JsonNode table =
        RunningServer.json(
            Cluster.send(
                cluster
                    .request("api/v1/events?fieldSelector=reason%3DScalingReplicaSet")
                    .header(
                        "Accept",
                        "application/json;as=Table;v=v1;g=meta.k8s.io,application/json")));

    assertThat(table.at("/columnDefinitions/0/name").asText()).isEqualTo("Last seen");
    assertThat(table.at("/rows/0/cells/0").asText()).matches("(29|30)m");
    assertThat(Instant.parse(table.at("/rows/0/object/metadata/creationTimestamp").asText()))
        .isCloseTo(Instant.now().minusSeconds(1800), within(2, ChronoUnit.MINUTES));
  }

  @Test
  void skippedTimeMovesDatesWithoutChangingObjects() throws Exception {
    Cluster cluster = Cluster.on(server);
    JsonNode before = cluster.get(WEB).get("metadata");

    cluster.runTo(600);

    JsonNode after = cluster.get(WEB).get("metadata");
    assertThat(after.get("creationTimestamp").asText())
        .isLessThan(before.get("creationTimestamp").asText());
    assertThat(after.get("resourceVersion")).isEqualTo(before.get("resourceVersion"));
  }

  @Test
  void aLogHasTheOptionsOfAKubelet() throws Exception {
    Cluster cluster = Cluster.on(server, Map.of("scenario", "kubernetes/shop-on-kubernetes"), "");
    cluster.runTo(15);
    String log = PODS + "/" + cluster.firstPod() + "/log";
    List<String> last = cluster.stream(log + "?tailLines=2&timestamps=true").body().toList();

    assertThat(last).hasSize(2);
    assertThat(Instant.parse(last.get(1).split(" ", 2)[0]))
        .isCloseTo(Instant.now(), within(2, ChronoUnit.MINUTES));
    assertThat(Cluster.send(cluster.request(log + "?limitBytes=9")).body()).hasSize(9);
    assertThat(cluster.stream(log + "?sinceTime=2200-01-01T00:00:00Z").body()).isEmpty();
    assertThat(cluster.get(log + "?previous=true").get("message").asText())
        .contains("previous terminated container");
    assertThat(cluster.get(log + "?container=other").get("message").asText())
        .contains("container other is not valid");

    HttpResponse<Stream<String>> followed = cluster.stream(log + "?follow=true");
    cluster.runTo(18);
    List<String> whole =
        cluster.stream(log).body().map(line -> line.substring(line.indexOf(' '))).toList();
    try (Stream<String> lines = followed.body()) {
      assertThat(lines.limit(whole.size()).map(line -> line.substring(line.indexOf(' '))))
          .containsExactlyElementsOf(whole);
    }
  }

  @Test
  void aKubeletThatIsDownGivesNeitherLogsNorUsage() throws Exception {
    Cluster cluster = Cluster.on(server);
    cluster.runTo(30);
    String pod =
        cluster
            .get(PODS + "?fieldSelector=spec.nodeName%3Dkubernetes-1")
            .at("/items/0/metadata/name")
            .asText();
    assertThat(
            cluster
                .get("apis/metrics.k8s.io/v1beta1/namespaces/shop/pods/" + pod)
                .at("/containers/0/usage/memory")
                .asText())
        .matches("[1-9]\\d*Ki");

    server.send(
        "POST",
        cluster.sandbox() + "/commands",
        "{\"command\": \"chaos node crash --nodes kubernetes-1\"}",
        cluster.trainer());

    assertThat(cluster.get(PODS + "/" + pod + "/log").get("message").asText())
        .contains(":10250: i/o timeout");
    assertThat(cluster.get("apis/metrics.k8s.io/v1beta1/nodes").findValuesAsText("name"))
        .containsExactly("kubernetes-0");
  }

  @Test
  void machinesAppearAsPodsWithoutACluster() throws Exception {
    Cluster cluster =
        Cluster.on(
            server,
            Map.of(
                "scenario",
                "name: plain\nduration: 1m\ntopology: { nodes: [{ role: etcd, count: 3 }] }"),
            "");
    cluster.runTo(5);
    JsonNode pod = cluster.get("api/v1/pods").at("/items/0/metadata");

    cluster.send(
        "DELETE", "api/v1/namespaces/%s/pods/etcd-0".formatted(pod.get("namespace").asText()), "");

    assertThat(pod.get("name").asText()).isEqualTo("etcd-0");
    assertThat(cluster.commands()).singleElement().asString().contains("etcd-0");
  }
}
