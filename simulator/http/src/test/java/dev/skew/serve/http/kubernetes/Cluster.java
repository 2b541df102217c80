package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.DeclaredResponses;
import dev.skew.serve.http.RunningServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A small paused sandbox, and a client of its Kubernetes API. JSON may have single quotes. */
record Cluster(RunningServer server, String sandbox, String trainer, String token) {

  static final String PODS = "api/v1/namespaces/shop/pods";
  static final String WEB = "apis/apps/v1/namespaces/shop/deployments/web";
  static final String STRATEGIC = "application/strategic-merge-patch+json";

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String SCENARIO =
      """
      name: small-cluster
      duration: 1h
      topology: { nodes: [{ role: kubernetes, count: 2 }] }
      kubernetes:
        namespace: shop
        objects:
          - apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web, labels: { tier: 1 } }
            spec:
              replicas: 2
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web } }
                spec:
                  containers:
                    - name: main
                      image: shop/web:v1
                      env: [{ name: A, value: 1 }, { name: B, value: b }]
                      resources: { requests: { cpu: 0.5 } }
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: { name: web }
            spec: { minAvailable: 2, selector: { matchLabels: { app: web } } }
          - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { mode: fast } }
      """;

  static Cluster on(RunningServer server) {
    return on(server, Map.of(), "");
  }

  /**
   * @param fields of the request that creates it
   */
  static Cluster on(RunningServer server, Map<String, Object> fields, String creator) {
    Map<String, Object> request = new HashMap<>(Map.of("scenario", SCENARIO, "speed", 0));
    request.putAll(fields);
    request.keySet().removeIf(key -> key.equals("speed") && fields.containsKey("step"));
    JsonNode created =
        RunningServer.json(server.send("POST", "/api/sandboxes", JsonText.of(request), creator));
    assertThat(created.has("id")).as("%s", created).isTrue();
    return new Cluster(
        server,
        "/api/sandboxes/" + created.get("id").asText(),
        created.at("/tokens/trainer").asText(),
        created.at("/tokens/onCall").asText());
  }

  Cluster as(String other) {
    return new Cluster(server, sandbox, trainer, other);
  }

  void runTo(int second) {
    server.runTo(sandbox, second, trainer);
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(server.uri(sandbox + "/kubernetes/" + path))
        .header("Authorization", "Bearer " + token);
  }

  static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return DeclaredResponses.check(
        HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()));
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    return RunningServer.json(send(request(path)));
  }

  HttpResponse<String> write(String method, String path, String type, String body)
      throws IOException, InterruptedException {
    return send(
        request(path)
            .header("Content-Type", type)
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
  }

  JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
    return RunningServer.json(
        write(method, path, method.equals("PATCH") ? STRATEGIC : "application/json", body));
  }

  HttpResponse<Stream<String>> stream(String path) throws IOException, InterruptedException {
    return HTTP.send(request(path).build(), HttpResponse.BodyHandlers.ofLines());
  }

  String firstPod() throws IOException, InterruptedException {
    return get(PODS).at("/items/0/metadata/name").asText();
  }

  List<String> commands() {
    return RunningServer.json(server.send("GET", sandbox + "/commands", "", trainer))
        .get("commands")
        .findValuesAsText("command");
  }
}
