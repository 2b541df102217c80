package dev.skew.serve.http.kubernetes;

import static dev.skew.serve.http.kubernetes.Cluster.PODS;
import static dev.skew.serve.http.kubernetes.Cluster.STRATEGIC;
import static dev.skew.serve.http.kubernetes.Cluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes through the API are recorded as the same commands as those of the shell. */
class WritingIT {

  private static RunningServer server;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PATCH  | WEB/scale | {'spec': {'replicas': 3}} | chaos kube scale --object deployment/web --replicas 3
          PUT    | WEB/scale | {'spec': {}}              | chaos kube scale --object deployment/web --replicas 0
          PATCH  | WEB       | {'spec': {'replicas': 3}} | chaos kube scale --object deployment/web --replicas 3
          PATCH  | WEB       | {'spec': {'template': {'metadata': {'annotations': {'kubectl.kubernetes.io/restartedAt': 'now'}}}}} | chaos kube restart --object deployment/web
          PATCH  | WEB       | {'spec': {'paused': true}} | chaos kube patch --object deployment/web --patch '{"spec": {"paused": true}}'
          DELETE | WEB       | {'propagationPolicy': 'Background'} | chaos kube delete --object deployment/web
          PATCH  | api/v1/nodes/kubernetes-1 | {'spec': {'unschedulable': true}} | chaos node cordon --nodes kubernetes-1
          """)
  void aChangeIsTheCommandThatTheShellWouldRecord(
      String method, String path, String body, String command) throws Exception {
    Cluster cluster = Cluster.on(server);

    cluster.send(method, path.replace("WEB", WEB) + "?dryRun=All", body);
    assertThat(cluster.commands()).isEmpty();
    cluster.send(method, path.replace("WEB", WEB), body);
    assertThat(cluster.commands()).containsExactly(command);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PATCH  | WEB       | {'spec': {'selector': {'matchLabels': {'a': 'b'}}}} | Invalid | does not match template
          PATCH  | WEB?fieldValidation=Strict | {'spec': {'replica': 1}} | Invalid   | did you mean replicas
          PATCH  | WEB?fieldValidation=Ignore | {'spec': {'template': {'spec': {'hostUsers': false}}}} | Invalid | hostUsers: is not simulated
          PATCH  | WEB       | {'spec':                                 | BadRequest | not valid
          PATCH  | WEB       | {'metadata': {'resourceVersion': '1'}}   | Conflict   | has been modified
          PATCH  | WEB/scale | {'spec': {'replicas': -1}}               | Invalid    | greater than or equal to 0
          PATCH  | WEB/scale | {'spec': {'replicas': 5000}}             | Invalid    | limited to 1000 replicas
          PATCH  | WEB/scale | {'spec': {'replicas': 2000000000}}       | Invalid    | limited to 1000 replicas
          PATCH  | WEB/scale | {'spec': {'replicas': 1.5}}              | Invalid    | an integer from 0 to 1000
          PUT    | WEB/scale | {'spec': 3}                              | BadRequest | must be objects
          PUT    | WEB/status | {}                                      | MethodNotAllowed | not supported
          DELETE | WEB       | {'propagationPolicy': 'Orphan'}          | MethodNotAllowed | orphans
          DELETE | api/v1/namespaces/shop/pods | {}                     | MethodNotAllowed | not supported
          DELETE | api/v1/namespaces/default   | {}                     | Forbidden  | may not be deleted
          POST   | api/v1/namespaces/shop/configmaps | {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': 'settings'}} | AlreadyExists | settings
          POST   | api/v1/namespaces/shop/secrets | {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': 'a'}} | BadRequest | does not match the URL
          POST   | api/v1/namespaces/shop/events | {}                   | MethodNotAllowed | changing events
          """)
  void aRefusalIsAStatusAndRecordsNothing(
      String method, String path, String body, String reason, String message) throws Exception {
    Cluster cluster = Cluster.on(server);
    JsonNode status = cluster.send(method, path.replace("WEB", WEB), body);

    assertThat(status.path("reason").asText()).as("%s", status).isEqualTo(reason);
    assertThat(status.get("message").asText()).contains(message);
    assertThat(cluster.commands()).isEmpty();
  }

  @Test
  void aTemplateThatKubectlRestoresIsARollback() throws Exception {
    Cluster cluster = Cluster.on(server);
    ObjectNode template = (ObjectNode) cluster.get(WEB).at("/spec/template");
    template.withObject("/metadata").putNull("creationTimestamp");
    template.withObject("/spec/containers/0/resources/requests").put("cpu", "500m");
    cluster.send(
        "PATCH",
        WEB,
        "{'spec': {'template': {'spec': {'containers': [{'name': 'main', 'image': 'shop/web:v2'}]}}}}");

    cluster.write(
        "PATCH",
        WEB,
        "application/json-patch+json",
        "[{'op': 'replace', 'path': '/spec/template', 'value': " + template + "}]");

    assertThat(cluster.commands())
        .last()
        .isEqualTo("chaos kube undo --object deployment/web --to-revision 1");
  }

  @Test
  void machinesCanBeRolledBackAndRestarted() throws Exception {
    String scenario = Files.readString(Checkout.testResource("kubernetes-api/machines.yaml"));
    Cluster machines = Cluster.on(server, Map.of("scenario", scenario), "");
    String web = "apis/apps/v1/namespaces/default/deployments/web";
    JsonNode template =
        machines
            .get("apis/apps/v1/replicasets")
            .get("items")
            .valueStream()
            .filter(each -> each.at("/metadata/ownerReferences/0/name").asText().equals("web"))
            .findFirst()
            .orElseThrow()
            .at("/spec/template");
    machines.runTo(110);

    machines.write(
        "PATCH",
        web,
        "application/json-patch+json",
        "[{'op': 'replace', 'path': '/spec/template', 'value': " + template + "}]");
    machines.send(
        "PATCH",
        web,
        "{'spec': {'template': {'metadata': {'annotations': {'kubectl.kubernetes.io/restartedAt': 'now'}}}}}");

    assertThat(machines.commands())
        .satisfiesExactly(
            rollback -> assertThat(rollback).startsWith("chaos service rollback --service web"),
            restart -> assertThat(restart).startsWith("chaos unit restart --nodes web-0"));
  }

  @Test
  void aComputedPatchOrdersListsAndDropsKeys() throws Exception {
    JsonNode web =
        Cluster.on(server)
            .send(
                "PATCH",
                WEB,
                """
                {'spec': {'strategy': {'$retainKeys': ['type'], 'type': 'Recreate'}, 'template': {'spec': {'containers': [{
                  'name': 'main', '$setElementOrder/env': [{'name': 'C'}, {'name': 'A'}],
                  'env': [{'name': 'C', 'value': 'c'}, {'name': 'B', '$patch': 'delete'}]}]}}}}""");

    assertThat(web.at("/spec/template/spec/containers/0/env").findValuesAsText("name"))
        .containsExactly("C", "A");
    assertThat(web.at("/spec/strategy")).hasToString("{\"type\":\"Recreate\"}");
  }

  @Test
  void anUpdateRecordsOnlyWhatItChanges() throws Exception {
    Cluster cluster = Cluster.on(server);
    ObjectNode web = (ObjectNode) cluster.get(WEB);
    cluster.send("PUT", WEB, web.toString());
    web.withObject("/spec").put("minReadySeconds", 5);

    assertThat(cluster.send("PUT", WEB, web.toString()).at("/spec/minReadySeconds").asInt())
        .isEqualTo(5);
    assertThat(cluster.send("PUT", WEB, web.toString()).get("reason").asText())
        .isEqualTo("Conflict");
    assertThat(cluster.commands())
        .containsExactly(
            "chaos kube patch --object deployment/web --type merge --patch '{\"spec\": {\"minReadySeconds\": 5}}'");
  }

  @Test
  void aServerSideApplyKeepsTheFieldsThatItLeavesOut() throws Exception {
    HttpResponse<String> response =
        Cluster.on(server)
            .write(
                "PATCH",
                "api/v1/namespaces/shop/configmaps/settings?fieldManager=test",
                "application/apply-patch+yaml",
                "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata: { size: big }");

    assertThat(RunningServer.json(response).get("data"))
        .hasToString("{\"mode\":\"fast\",\"size\":\"big\"}");
  }

  @Test
  void aNumberThatIsServedAsTextIsNoChange() throws Exception {
    Cluster cluster = Cluster.on(server);
    String patch =
        "{'spec': {'template': {'spec': {'containers': [{'name': 'main', 'image': 'shop/web:%s'}]}}}}";

    cluster.send("PATCH", WEB, patch.formatted("v2"));
    cluster.send("PATCH", WEB, patch.formatted("v1"));

    assertThat(cluster.get("apis/apps/v1/replicasets").get("items")).hasSize(2);
  }

  @Test
  void textStaysTextInTheShell() throws Exception {
    String text = "it's $(kubectl delete deploy web) `x` \"%s\" \\n !! \n é";
    Cluster cluster = Cluster.on(server);
    ObjectNode map =
        (ObjectNode)
            RunningServer.json(
                "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"generateName\": \"a-\"}}");
    map.withObject("/data").put("text", text);

    JsonNode created =
        cluster.send(
            "POST", "api/v1/namespaces/shop/configmaps", map.toString().replace("'", "\\u0027"));

    assertThat(created.at("/data/text").asText()).isEqualTo(text);
    assertThat(created.at("/metadata/name").asText()).matches("a-\\w{5}");
    assertThat(cluster.commands()).hasSize(1);
  }

  /** What kubectl 1.34 sends for {@code create secret generic key --from-literal a=b}. */
  @Test
  void aBodyCanBeProtobuf() throws Exception {
    byte[] body =
        Base64.getDecoder()
            .decode(
                "azhzAAoMCgJ2MRIGU2VjcmV0EiMKFwoDa2V5EgAaBHNob3AiACoAMgA4AEIAEgYKAWESAWIaABoAIgA=");
    JsonNode secret =
        RunningServer.json(
            Cluster.send(
                Cluster.on(server)
                    .request("api/v1/namespaces/shop/secrets")
                    .header("Content-Type", "application/vnd.kubernetes.protobuf")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body))));

    assertThat(secret.at("/metadata/name").asText() + " " + secret.at("/data/a").asText())
        .isEqualTo("key Yg==");
  }

  @Test
  void anEvictionRespectsItsBudget() throws Exception {
    Cluster cluster = Cluster.on(server);
    String pod = cluster.firstPod();

    assertThat(cluster.send("POST", PODS + "/" + pod + "/eviction", "{}").get("code").asInt())
        .isEqualTo(429);
    cluster.send("DELETE", "apis/policy/v1/namespaces/shop/poddisruptionbudgets/web", "");
    cluster.send(
        "POST", PODS + "/" + pod + "/eviction", "{'deleteOptions': {'gracePeriodSeconds': 5}}");

    assertThat(cluster.commands())
        .last()
        .asString()
        .startsWith("chaos kube evict --object pod/" + pod)
        .endsWith("--grace-period 5");
  }

  @Test
  void aDeletionReturnsThePodAndNotItsSuccessorOfTheSameName() throws Exception {
    Cluster cluster = Cluster.on(server);
    ObjectNode set = (ObjectNode) cluster.get(WEB);
    set.put("kind", "StatefulSet").putObject("metadata").put("name", "db");
    set.withObject("/spec").retain("selector", "template");
    cluster.send("POST", "apis/apps/v1/namespaces/shop/statefulsets", set.toString());
    JsonNode uid = cluster.get(PODS + "/db-0").at("/metadata/uid");

    assertThat(
            cluster.send("DELETE", PODS + "/db-0", "{'gracePeriodSeconds': 0}").at("/metadata/uid"))
        .isEqualTo(uid);
    assertThat(cluster.get(PODS + "/db-0").at("/metadata/uid").textValue())
        .isNotNull()
        .isNotEqualTo(uid.asText());
  }

  @Test
  void deletingANamespaceIsDamage() throws Exception {
    Cluster cluster = Cluster.on(server);

    assertThat(cluster.send("DELETE", "api/v1/namespaces/shop", "").at("/status/phase").asText())
        .isEqualTo("Terminating");
    assertThat(cluster.commands())
        .last()
        .asString()
        .contains("all workloads, settings and volumes");
  }

  @Test
  void inASteppedDrillAChangeCostsAStepAndSaysSo() throws Exception {
    Cluster cluster = Cluster.on(server, Map.of("drill", true, "step", "10s"), "");
    cluster.get(PODS);

    HttpResponse<String> response =
        cluster.write("PATCH", WEB, STRATEGIC, "{'spec': {'replicas': 3}}");

    assertThat(server.get(cluster.sandbox()).get("virtualSeconds").asInt()).isEqualTo(10);
    assertThat(response.headers().firstValue("Warning").orElseThrow())
        .startsWith("299 - \"this drill is stepped");
  }

  @Test
  void changesSurviveARestartWithTheSameHash(@TempDir Path directory) throws Exception {
    Cluster before;
    JsonNode hash;
    try (RunningServer first = new RunningServer(directory, "")) {
      before = Cluster.on(first);
      before.runTo(5);
      before.send("DELETE", PODS + "/" + before.firstPod(), "");
      before.runTo(20);
      before.send("PATCH", WEB, "{'metadata': {'labels': {'tier': 'front'}}}");
      hash = first.get(before.sandbox()).get("traceHash");
    }
    try (RunningServer second = new RunningServer(directory, "")) {
      Cluster after = new Cluster(second, before.sandbox(), before.trainer(), before.token());

      assertThat(after.get(WEB).at("/metadata/labels/tier").asText()).isEqualTo("front");
      assertThat(second.get(after.sandbox()).get("traceHash")).isEqualTo(hash);
    }
  }
}
