package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Zones come from manifests, metrics or a correction. */
class InitZonesTest {

  private static final String KEY = "topology.kubernetes.io/zone";
  private static final String TERM =
      "topologyKey: " + KEY + ", labelSelector: { matchLabels: { tier: front } }";
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

  private final InitProject project;

  InitZonesTest(@TempDir Path directory) {
    project = new InitProject(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: DoNotSchedule, "
            + TERM
            + " }]",
        "affinity: { podAntiAffinity: { " + REQUIRED + ": [{ " + TERM + " }] } }",
        "affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm: { "
            + TERM
            + " } }] } }"
      })
  void aSpreadIsKeptAndTheNumberOfZonesIsAsked(String field) throws IOException {
    assertThat(project.init(deployment(field))).contains("There are 3 zones");
    assertThat(project.scenario())
        .contains("regions: [zone-a, zone-b, zone-c]", "topologyKey: " + KEY, "app: web");
  }

  @Test
  void aSpreadOfOtherPodsGivesOnlyTheQuestion() throws IOException {
    String field =
        "topologySpreadConstraints: [{ maxSkew: 1, " + TERM.replace("front", "back") + " }]";

    assertThat(project.init(deployment(field))).contains("--set zones=3");
    assertThat(project.scenario()).doesNotContain("regions", KEY);
  }

  @Test
  void aNodeSelectorKeepsThePodsInItsZone() throws IOException {
    project.corrected("zones=2").init(deployment("nodeSelector: { " + KEY + ": eu-1b }"));

    assertThat(project.scenario()).contains("regions: [eu-1b, zone-a]");
    assertThat(project.query("count(kube_pod_info{node=~'.*-[024]'})")).isEqualTo(3);
  }

  @Test
  void aCorrectionCannotLeaveOutSomeOfTheNamedZones() throws IOException {
    String file =
        deployment(
            "affinity: { nodeAffinity: { %s: { nodeSelectorTerms: [{ matchExpressions: [{ key: %s, operator: In, values: [a, b, c] }] }] } } }"
                .formatted(REQUIRED, KEY));

    assertThat(project.corrected("zones=2").refusal(file)).contains("the inputs name 3 zones");
    assertThat(project.corrected("zones=0").refusal(file)).contains("a number from 1 to 9");
    project.corrected("zones=1").init(file);
    assertThat(project.scenario()).doesNotContain("regions", KEY);
  }

  @Test
  void targetLabelsPlaceMachines() throws IOException {
    String compose =
        project.write(
            "compose.yaml",
            """
        services:
          web: { build: ., ports: ["80:80"], depends_on: [stock], scale: 2 }
          stock: { build: ., scale: 2 }
        """);
    String targets =
        project.write(
            "up.prom",
            """
        # TYPE up gauge
        up{job="web",instance="a",zone="1"} 1
        up{job="web",instance="b",zone="2"} 1
        up{job="stock",instance="c",zone="2"} 1
        up{job="other",instance="d",zone="3"} 1
        dns_lookups_total{job="web",instance="a",zone="example.org"} 1
        """);

    project.init(compose, targets);

    assertThat(project.scenario())
        .contains("regions: [zone-1, zone-2]\n", "service: stock, count: 2, regions: [zone-2]");
  }

  @Test
  void onlyAPinnedMonitoringServerGetsAZone() throws IOException {
    String pinned = Files.readString(Path.of(deployment("nodeSelector: { " + KEY + ": a }")));
    project.write("prometheus.yaml", pinned.replace("web", "prometheus"));
    project.write("alertmanager.yaml", pinned.replace("web", "alertmanager").replace(KEY, "disk"));

    assertThat(project.corrected("zones=2").init(project.directory().toString()))
        .contains("would take these with it: alertmanager");
    assertThat(project.scenario()).contains("monitoringServers: { prometheus: [a, a, a] }");
  }

  private String deployment(String field) throws IOException {
    return project.write(
        "web.yaml",
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 3
          template:
            metadata: { labels: { tier: front } }
            spec:
              containers: [{ name: web, image: shop/web }]
              %s
        """
            .formatted(field));
  }
}
