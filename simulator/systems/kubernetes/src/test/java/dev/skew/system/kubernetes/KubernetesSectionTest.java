package dev.skew.system.kubernetes;

import static dev.skew.system.kubernetes.PodsRun.deployment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesSectionTest {
  private static void assertProblem(String scenario, String problem) {
    assertThatThrownBy(() -> ScenarioReader.read("test.yaml", scenario))
        .isInstanceOfSatisfying(
            ScenarioException.class,
            e -> assertThat(e.problems()).singleElement().asString().contains(problem));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ kind: Deploymnet }|4:21: kubernetes.objects[0].kind: the kind Deploymnet is not simulated",
        "{ kind: Deployment, metadata: { name: a }, spec: { replica: 2 } }|spec.replica: unknown field; did you mean",
        "{ kind: Deployment, metadata: { name: a }, spec: { replicas: two } }|4:74: kubernetes.objects[0].spec.replicas: must be an integer",
        "{ kind: Deployment, metadata: { name: a }, spec: 3 }|spec: must be a map",
        "{ kind: Deployment, metadata: { name: A } }|metadata.name: must be a name",
        "{ kind: Deployment, metadata: { name: a }, spec: { template: { spec: { initContainers: [{}] } } } }|initContainers: is not simulated",
        "{ kind: CronJob, metadata: { name: a }, spec: { schedule: '0 0 30 2 *' } }|schedule: must be a schedule",
        "{ kind: Secret, metadata: { name: a }, data: { key: 'a!' } }|data.key: must be base64",
        "{ kind: Job, metadata: { name: a } }, { kind: Job, metadata: { name: a } }|has job/a twice",
        "{ kind: Node, metadata: { name: kubernetes-7 } }|unknown node \"kubernetes-7\"",
        "{ kind: HorizontalPodAutoscaler, metadata: { name: a }, spec: { scaleTargetRef: { name: b }, maxReplicas: 2 } }|has no deployment/b"
      })
  void anInvalidManifestIsReportedAtItsPlace(String objects, String problem) {
    assertProblem(PodsRun.scenario(1, "", "objects: [" + objects + "]"), problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "resources: { requests: { cpu: 2 }, limits: { cpu: 1 } }|requests.cpu: must be less than or equal to cpu limit of 1",
        "resources: { limits: { memory: 1GB } }|limits.memory: must be a quantity",
        "livenessProbe: { periodSeconds: 5 }|must have exactly one of httpGet"
      })
  void anInvalidContainerIsReportedAndHidesNoService(String container, String problem) {
    String rest =
        "    - { role: client }\nservices: { graph: [{ name: a }] }\nworkloads: [{ name: u, target: services, open: { rate: 1/s } }]";
    assertProblem(
        PodsRun.scenario(1, rest, "objects: [" + deployment("a", 1, container) + "]"), problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|[{ name: a }, { name: b }]|has no instances of b; add { role: service, service: b }, or a workload",
        "- { role: service, service: a }|[{ name: a }]|has machines for a, which also runs as a workload",
        "''|[{ name: a, stateful: true }]|cannot have a run as a workload"
      })
  void eachServiceRunsInOnePlace(String nodes, String graph, String problem) {
    String rest = "    %s\nservices: { graph: %s }".formatted(nodes, graph);
    assertProblem(PodsRun.scenario(1, rest, "objects: [" + deployment("a", 1, "") + "]"), problem);
  }

  @Test
  void objectsNeedNodes() {
    assertProblem(
        "name: a\nduration: 1m\ntopology: { nodes: [{ role: etcd }] }\nkubernetes: { objects: [{ kind: Job, metadata: { name: a } }] }",
        "requires nodes of role kubernetes");
  }

  @Test
  void aShortManifestEqualsTheFullOne() {
    String full =
        """
        objects:
          - apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web, namespace: default, creationTimestamp: null, labels: {} }
            spec:
              replicas: 1
              selector: { matchLabels: { app: web } }
              template:
                metadata: { labels: { app: web }, creationTimestamp: null }
                spec: { containers: [{ name: web, image: "registry.example/web:v2.1.0", env: [] }] }
            status: {}
        """;

    assertThat(objects("objects: [{ kind: Deployment, metadata: { name: web } }]"))
        .isEqualTo(objects(full))
        .extracting(each -> each.key().toString())
        .containsExactly("namespace/default", "service/web", "deployment/web");
  }

  @Test
  void aNodeManifestAddsLabelsAndTaints() {
    try (PodsRun run =
        new PodsRun(
            "objects: [{ kind: Node, metadata: { name: kubernetes-0 }, spec: { taints: [{ key: a, effect: NoSchedule }] } }, %s]"
                .formatted(deployment("web", 4, "")))) {
      assertThat(run.pods("web"))
          .extracting(Pod::node)
          .containsOnly("kubernetes-1", "kubernetes-2");
    }
  }

  @Test
  void theReplicasOfAllWorkloadsAreLimited() {
    String objects =
        String.join(
            ", ", deployment("a", 1_000, ""), deployment("b", 1_000, ""), deployment("c", 1, ""));

    assertProblem(
        PodsRun.scenario(1, "", "objects: [" + objects + "]"),
        "has 2001 replicas in total; the limit is 2000");
  }

  private static List<Manifest> objects(String section) {
    return TestScenarios.read(PodsRun.scenario(1, "", section))
        .machinery()
        .section(KubernetesSettings.class)
        .objects();
  }
}
