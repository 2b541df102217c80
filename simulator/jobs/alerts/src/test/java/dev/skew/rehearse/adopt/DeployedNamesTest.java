package dev.skew.rehearse.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.ScenarioFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The names that deployment files determine are never adapted to the rules. */
class DeployedNamesTest {
  private static final String DRAFT =
      """
      name: shop
      duration: 15s
      draft: { partial: true }
      topology: { nodes: [{ role: kubernetes }] }
      services: { graph: [{ name: backend }] }
      kubernetes:
        namespace: shop
        objects: [{ kind: Deployment, metadata: { name: backend } }]
      monitoring: { extends: kube-prometheus, services: { backend: { scraped: %s } } }
      """;

  private static List<AdoptedAlert> adopt(boolean isScraped, String... rules) {
    String text = DRAFT.formatted(isScraped);
    Scenario system =
        new ScenarioFile(Path.of("s.yaml"), text, ScenarioFile.parse("s.yaml", text, null))
            .asSystem();
    return Adoption.onSystem(Adoptions.groups(rules), List.of(), system, true).alerts();
  }

  @Test
  void aWorkloadThatIsNotScrapedKeepsItsNames() {
    assertThat(
            adopt(
                false,
                "container_memory_usage_bytes{pod=~\"prod-backend.*\"} > 9",
                "container_memory_usage_bytes{container=\"prod-backend\"} > 9",
                "container_memory_usage_bytes{namespace=\"shop-prod\"} > 9",
                "kube_deployment_spec_replicas{deployment=\"prod-backend\"} > 9",
                "container_memory_usage_bytes{namespace=\"shop\", pod=~\"backend.*\", container=\"backend\"} > 9"))
        .map(each -> each.reason(List.of()))
        .containsExactly(
            "the draft has no target with pod=~\"prod-backend.*\"",
            "the draft has no target with container=\"prod-backend\"",
            "the draft has no target with namespace=\"shop-prod\"",
            "the draft has no target with deployment=\"prod-backend\"",
            "");
  }

  @Test
  void aScrapedPodKeepsTheNameOfItsContainer() {
    assertThat(adopt(true, "up{container=\"app\"} == 0", "up{container=\"backend\"} == 0"))
        .map(each -> each.coverage().isTestable())
        .containsExactly(false, true);
  }
}
