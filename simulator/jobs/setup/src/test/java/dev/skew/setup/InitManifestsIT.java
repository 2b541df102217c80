package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitManifestsIT {

  /** As kubectl prints it, with a secret in each place that can hold one. */
  private static final String CLUSTER =
      """
      apiVersion: v1
      kind: List
      items:
        - apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop-web
            namespace: prod
            annotations: { last-applied: hunter2 }
            managedFields: [{ manager: kubectl, fieldsV1: { "f:spec": {} } }]
          spec:
            replicas: 2
            strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
            template:
              metadata: { creationTimestamp: null, labels: { name: web, token: hunter2 } }
              spec:
                priorityClassName: high
                initContainers: [{ name: wait, image: busybox, args: [hunter2] }]
                volumes: [{ name: config, configMap: { name: files } }]
                containers:
                  - { name: istio-proxy, image: istio/proxyv2, resources: { limits: { memory: 64Mi } } }
                  - name: app
                    image: registry.corp/team/php:7
                    args: [--token=hunter2]
                    envFrom: [{ configMapRef: { name: settings } }]
                    env:
                      - { name: API_KEY, value: hunter2 }
                      - { name: ORDERS_CACHE, value: "orders:80" }
                      - { name: SLACK_WEBHOOK_URL, value: "https://hunter2.example/hunter2" }
                      - { name: DATABASE_URL, valueFrom: { secretKeyRef: { name: db, key: url } } }
                      - { name: SEARCH_URL, valueFrom: { secretKeyRef: { name: absent, key: url } } }
                    resources: { requests: { cpu: 6, memory: 20Gi } }
                    readinessProbe:
                      httpGet: { path: "/up?key=hunter2", port: 80, httpHeaders: [{ name: A, value: hunter2 }] }
                    livenessProbe: { exec: { command: [check, hunter2] }, periodSeconds: 20 }
          status: { replicas: 2 }
        - apiVersion: v1
          kind: Pod
          metadata: { name: shop-web-1, namespace: prod, ownerReferences: [{ kind: ReplicaSet }] }
          spec: { containers: [{ name: app, image: php }] }
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: { name: orders, namespace: backend }
          spec:
            volumeClaimTemplates: [{ metadata: { name: data }, spec: { resources: { requests: { storage: 5Gi } } } }]
            template:
              metadata: { labels: { name: orders } }
              spec:
                containers:
                  - { name: orders, image: orders, resources: { limits: { cpu: 50m, memory: 32Mi } } }
        - apiVersion: v1
          kind: Service
          metadata: { name: web, namespace: prod }
          spec: { selector: { name: web }, ports: [{ port: 80, targetPort: http }] }
        - apiVersion: v1
          kind: Service
          metadata: { name: orders, namespace: backend }
          spec: { selector: { name: orders } }
        - apiVersion: v1
          kind: ConfigMap
          metadata: { name: settings, namespace: prod }
          data: { TIMEOUT: soon, SALT: hunter2 }
        - apiVersion: v1
          kind: ConfigMap
          metadata: { name: files, namespace: prod }
          data: { app.yml: "help: https://docs.example\\norders:\\n  host: orders.backend.svc\\n" }
        - apiVersion: v1
          kind: Secret
          metadata: { name: db, namespace: prod }
          data: { url: bXlzcWw6Ly9hbm46aHVudGVyMkBodW50ZXIyLmV4YW1wbGUvc2hvcA== }
        - apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: { name: web, namespace: prod }
          spec:
            tls: [{ secretName: tls }]
            rules:
              - host: shop.example.com
                http: { paths: [{ path: /(.*), backend: { service: { name: web } } }] }
        - apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: { name: web, namespace: prod }
          spec:
            scaleTargetRef: { kind: Deployment, name: shop-web }
            minReplicas: 3
            maxReplicas: 6
            metrics:
              - { type: Resource, resource: { name: cpu, target: { averageUtilization: 70 } } }
              - { type: External, external: { metric: { name: lag } } }
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: { name: web, namespace: prod }
          spec: { minAvailable: 50%, selector: { matchLabels: { name: web } } }
        - apiVersion: batch/v1
          kind: CronJob
          metadata: { name: report, namespace: prod }
          spec:
            schedule: "*/2 * * * *"
            jobTemplate: { spec: { template: { spec: { containers: [{ name: orders, image: orders }] } } } }
        - { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: deny } }
      """;

  private final InitProject project;

  InitManifestsIT(@TempDir Path directory) {
    this.project = new InitProject(directory);
  }

  private static String workload(String name, String image, String type) {
    return """
        ---
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "%1$s"}, "spec": {"template": {
          "metadata": {"labels": {"app": "%1$s"}}, "spec": {"containers": [{"name": "c", "image": "%2$s"}]}}}}
        ---
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "%1$s"},
          "spec": {"type": "%3$s", "selector": {"app": "%1$s"}}}
        """
        .formatted(name, image, type);
  }

  private String polls() throws IOException {
    return project.write(
        "k8s/all.yaml",
        workload("poll", "poll", "NodePort")
            + workload("tally", "tally", "NodePort")
            + workload("kv", "redis:7", "ClusterIP"));
  }

  @Test
  void theObjectsOfAClusterBecomeAScenarioThatPasses() throws IOException {
    String out = project.init(project.write("cluster.yaml", CLUSTER));

    assertThat(out)
        .contains("ingress -> shop-web\n", "shop-web -> mysql, orders\n")
        .contains("SEARCH_URL of shop-web", "initContainers, priorityClassName", "NetworkPolicy");
    assertThat(project.scenario())
        .contains("host: shop.example.com", "replicas: 3", "cores: 16, memory: 64GiB")
        .contains("averageUtilization: 70", "minAvailable: 50%", "schedule: '*/2 * * * *'")
        .contains("stringData: { url: redacted }", "storage: 5Gi", "path: /up,");
    assertThat(out + project.scenario()).doesNotContain("hunter2", "bXlz", "docs.example");
    assertThat(project.profile()).contains("extends: kube-prometheus");
    project.assertPasses();
  }

  @Test
  void dependenciesThatNoInputStatesAreListedAsAssumed() throws IOException {
    assertThat(project.init(polls())).containsPattern("no input states.*: poll -> kv, tally -> kv");
    assertThat(project.scenario()).contains("{ from: poll, to: kv } # assumed");
  }

  @Test
  void aComposeFileInTheSameDirectoryStatesThem() throws IOException {
    polls();
    project.write(
        "docker-compose.yml",
        "services: { poll: { build: ., depends_on: [kv] }, kv: { image: redis } }");
    project.write("notes.json", "{ kind: broken");

    assertThat(project.init(project.directory().toString()))
        .contains("poll -> kv", "Invalid files")
        .doesNotContain("tally -> kv", "no input states");
  }

  @Test
  void theOutputOfPowerShellIsRead() throws IOException {
    Path file = project.directory().resolve("all.yaml");
    Files.writeString(
        file, "\uFEFF" + workload("web", "web", "NodePort"), StandardCharsets.UTF_16LE);

    assertThat(project.init(file.toString())).contains("ingress -> web");
  }

  @Test
  void anInvalidQuantityIsReportedAtItsPlace() throws IOException {
    String file = project.write("cluster.yaml", CLUSTER.replace("cpu: 50m", "cpu: lots"));

    assertThat(project.refusal(file))
        .containsPattern("cluster.yaml:50:\\d+: .*limits.cpu: must be a quantity");
  }

  @Test
  void aChartMustBeRendered() throws IOException {
    project.write("chart/values.yaml", "services: { web: { image: web } }");
    project.write("chart/templates/web.yaml", "kind: Deployment\n{{- if .Values.enabled }}\n");

    assertThat(project.refusal(project.directory().resolve("chart").toString()))
        .contains("web.yaml: an unrendered Helm template; run helm template CHART");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTPRoute      | hostnames: [a.example], rules: [{ matches: [{ path: { value: /x } }], backendRefs: [{ name: api }] }]
          VirtualService | gateways: [edge], hosts: [a.example], http: [{ match: [{ uri: { prefix: /x } }], route: [{ destination: { host: api.default.svc.cluster.local } }] }]
          Route          | host: a.example, path: /x, to: { name: api }
          """)
  void usersReachTheBackendOfARoute(String kind, String spec) throws IOException {
    init(
        workload("web", "web", "NodePort")
            + workload("api", "api", "ClusterIP")
            + object(kind, "r", spec));

    assertThat(project.scenario()).contains("host: a.example", "routes: [{ path: /x, to: api }]");
  }

  @Test
  void aRouteWithinTheMeshAndAHelmHookAreLeftOut() throws IOException {
    String out =
        init(
            workload("web", "web", "NodePort")
                + workload("seed", "seed", "ClusterIP")
                    .replace(
                        "\"seed\"}, \"spec\": {\"template",
                        "\"seed\", \"annotations\": {\"helm.sh/hook\": \"test\"}}, \"spec\": {\"template")
                + object(
                    "VirtualService",
                    "r",
                    "hosts: [a.example], http: [{ route: [{ destination: { host: web } }] }]"));

    assertThat(out).contains("run once, and daemon sets: seed");
    assertThat(project.scenario()).doesNotContain("a.example", "name: seed");
  }

  @Test
  void anExternalNameLeadsToItsTarget() throws IOException {
    String out =
        init(
            web("env: [{ name: PAY_URL, value: 'http://pay' }]")
                + object("Service", "pay", "type: ExternalName, externalName: api.pay.example"));

    assertThat(out).contains("web -> api.pay.example\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"sleep: { seconds: 7 }", "exec: { command: [sh, -c, 'sleep 7; quit hunter2'] }"})
  void onlyThePauseOfAHookIsCopied(String hook) throws IOException {
    init(web("lifecycle: { preStop: { " + hook + " } }"));

    assertThat(project.scenario())
        .contains("preStop: { sleep: { seconds: 7 } }")
        .doesNotContain("hunter2");
  }

  @Test
  void aPodThatFitsOnNoNodeIsRefused() throws IOException {
    String file = project.write("all.yaml", web("resources: { requests: { cpu: 200 } }"));

    assertThat(project.refusal(file))
        .containsPattern("all.yaml:2:.* requests more than the largest node has");
  }

  private String init(String manifests) throws IOException {
    return project.init(project.write("all.yaml", manifests));
  }

  private static String web(String container) {
    return object(
        "Deployment",
        "web",
        "template: { spec: { containers: [{ name: c, image: web, %s }] } }".formatted(container));
  }

  private static String object(String kind, String name, String spec) {
    return "---\n{ apiVersion: v1, kind: %s, metadata: { name: %s }, spec: { %s } }\n"
        .formatted(kind, name, spec);
  }
}
