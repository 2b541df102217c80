package dev.skew.setup;

import static dev.skew.setup.InitRepository.app;
import static dev.skew.setup.InitRepository.server;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.SourceText;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drafts from kustomizations, without {@code --render}. */
class InitKustomizeTest {
  private static final String RULE =
      """
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: { name: alerts }
      spec:
        groups:
          - name: web
            rules: [{ alert: Down, expr: 'up{namespace="${NAMESPACE}"} == 0' }]
      """;

  private final InitRepository repository;

  InitKustomizeTest(@TempDir Path directory) {
    this.repository = new InitRepository(directory);
  }

  private void writeOverlay(String settings) throws IOException {
    repository.write("base/kustomization.yaml", "resources: [web.yaml, stock.yaml]");
    repository.write("base/web.yaml", app("web", 2));
    repository.write("base/stock.yaml", server("stock"));
    repository.write("prod/kustomization.yaml", "resources: [../base]\n" + settings);
  }

  @Test
  void aJsonPatchSetsTheReplicas() throws Exception {
    repository.write("shop.yaml", app("shop", 1));
    String kustomization =
        repository.write(
            "kustomization.yaml",
            """
            resources: [shop.yaml]
            patches:
              - target: {kind: Deployment, name: shop}
                patch: '[{"op": "replace", "path": "/spec/replicas", "value": 5}]'
            """);

    assertThat(repository.read().services()).containsExactly("shop*5");
    assertThat(repository.read(kustomization).services()).containsExactly("shop*5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: [{ name: web, count: 6 }]                 | web*6 stock*1
          patches: [{ path: more.yaml }]                      | web*4 stock*1
          patchesStrategicMerge: [gone.yaml]                  | web*2
          components: [../extra]                              | web*3 stock*1
          images: [{ name: example/stock, newName: grafana/grafana }] | web*2
          """)
  void theSettingsOfAnOverlayApply(String settings, String services) throws Exception {
    writeOverlay(settings);
    String patch = "{ apiVersion: apps/v1, kind: Deployment, metadata: { name: %s }, %s }";
    repository.write("prod/more.yaml", patch.formatted("web", "spec: { replicas: 4 }"));
    repository.write("prod/gone.yaml", patch.formatted("stock", "$patch: delete"));
    repository.write(
        "extra/kustomization.yaml", "kind: Component\nreplicas: [{ name: web, count: 3 }]");

    assertThat(repository.read().services()).containsExactlyInAnyOrder(services.split(" ", -1));
  }

  @Test
  void anObjectThatNoAuditReadsIsBuiltToo() throws Exception {
    writeOverlay(
        """
        patches:
          - target: { kind: HorizontalPodAutoscaler }
            patch: '[{ op: add, path: /spec/minReplicas, value: 7 }]'
        """);
    repository.write("base/kustomization.yaml", "resources: [web.yaml, hpa.yaml]");
    repository.write(
        "base/hpa.yaml",
        """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: web }
        spec: { maxReplicas: 9, scaleTargetRef: { kind: Deployment, name: web } }
        """);

    assertThat(repository.read().services()).contains("web*7");
  }

  @Test
  void aCallAndAnErrorHaveThePlaceOfTheirPatch() throws Exception {
    writeOverlay(
        """
        patches:
          - target: { name: web }
            patch: |
              - op: add
                path: /spec/template/spec/containers/0/env
                value: [{ name: STOCK_URL, value: "http://stock:8080" }]
        """);
    assertThat(repository.read().sources())
        .contains("web:stock prod/kustomization.yaml:7 STOCK_URL");

    writeOverlay("replicas: [{ name: web, count: many }]");
    assertThat(repository.refusal())
        .contains("prod/kustomization.yaml:2: spec.replicas: must be a number");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          namePrefix: prod-
          configMapGenerator: [{ name: urls, literals: [A=1] }]
          patches: [{ path: absent.yaml }]
          patches: [{ target: { name: web } }]
          patches: [{ target: { name: web }, patch: '[{ op: move, from: /spec, path: /a }]' }]
          """)
  void whatTheBuilderCannotApplyNeedsRendering(String settings) throws Exception {
    writeOverlay(settings);

    assertThat(repository.refusal())
        .contains("only kustomize can apply prod/kustomization.yaml:2; add --render");
  }

  @ParameterizedTest
  @ValueSource(strings = {"prod", "base"})
  void anInvalidKustomizationIsNamedWithItsError(String directory) throws Exception {
    writeOverlay("namespace: shop");
    repository.write(directory + "/kustomization.yaml", "namespace: shop\nresources: [web.yaml");

    assertThat(repository.refusal()).contains(directory + "/kustomization.yaml:2", "expected ','");
  }

  @Test
  void anInvalidKustomizationWithoutABaseIsNamedWithItsError() throws Exception {
    repository.write("kustomization.yaml", "namespace: shop\nresources: [web.yaml");

    assertThat(repository.refusal()).contains("kustomization.yaml:2", "expected ','");
  }

  @Test
  void rulesGetTheNamespaceOfTheOverlay() throws Exception {
    writeOverlay("namespace: shop");
    repository.write("base/kustomization.yaml", "resources: [web.yaml, rule.yaml]");
    repository.write("base/rule.yaml", RULE);

    assertThat(repository.read().report().rules())
        .extracting(SourceText::text)
        .singleElement()
        .asString()
        .contains("namespace=\"shop\"");
  }

  @Test
  void patchedRulesNeedRendering() throws Exception {
    writeOverlay(
        """
        patches:
          - target: { kind: PrometheusRule }
            patch: '[{ op: add, path: /spec/groups/0/rules/0/for, value: 1h }]'
        """);
    repository.write("base/kustomization.yaml", "resources: [web.yaml, rule.yaml]");
    repository.write("base/rule.yaml", RULE);

    assertThat(repository.refusal()).contains("patches the alerting in base/rule.yaml", "--render");
  }
}
