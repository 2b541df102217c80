package dev.skew.setup;

import static dev.skew.setup.InitRepository.app;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.skew.observe.alert.RuleFile;
import dev.skew.project.Project;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.setup.read.Renderer;
import dev.skew.setup.read.SourceFile;
import dev.skew.setup.source.Rendering;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitRenderIT {

  private static final String ALERTS =
      """
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: { name: web, annotations: { token: hunter2 } }
      spec:
        groups:
          - name: web
            rules: [{ alert: Down, expr: 'up{namespace="{{ .Release.Namespace }}"} == 0' }]
      ---
      { apiVersion: v1, kind: Secret, metadata: { name: key }, stringData: { key: hunter2 } }
      """;

  private static final String PATH = System.getenv().getOrDefault("PATH", "");

  private final InitRepository repository;
  private final HttpServer server;
  private final AtomicInteger downloads = new AtomicInteger();
  private final String url;

  InitRenderIT(@TempDir Path directory) throws IOException {
    repository =
        new InitRepository(directory).with(new Rendering(PATH, List.of(), Optional.empty()));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          downloads.incrementAndGet();
          exchange.close();
        });
    server.start();
    url = "http://localhost:" + server.getAddress().getPort();
  }

  @AfterEach
  void nothingWasDownloaded() {
    server.stop(0);
    assertThat(downloads).hasValue(0);
  }

  private static void assumeInstalled(String program) {
    assumeTrue(
        Stream.of(PATH.split(File.pathSeparator))
            .anyMatch(each -> Files.isExecutable(Path.of(each, program))),
        program + " is not installed");
  }

  private void writeCharts() throws IOException {
    assumeInstalled("helm");
    repository.write(
        "app/helm/shop/Chart.yaml",
        """
        { apiVersion: v2, name: shop, version: 1.0.0,
          dependencies: [{ name: generic, alias: web, version: 2.0.0, repository: "%s" }] }
        """
            .formatted(url));
    repository.write(
        "app/helm/shop/values.schema.json", "{\"$ref\": \"%s/s.json\"}".formatted(url));
    repository.write("app/helm/values-prod.yaml", "web: { replicas: 4 }");
    repository.write("app/helm/values-dev.yaml", "web: { replicas: 2 }");
    repository.write("lib/generic/Chart.yaml", "{ apiVersion: v2, name: generic, version: 1.5.0 }");
    repository.write(
        "lib/generic/templates/all.yaml",
        app("web", "{{ required \"replicas is required\" .Values.replicas }}") + ALERTS);
    repository.write("lib/other/Chart.yaml", "{ apiVersion: v2, name: other, version: 1.0.0 }");
    repository.write("lib/other/templates/all.yaml", app("other", 1));
  }

  private String[] both() {
    return new String[] {repository.path("app"), repository.path("lib")};
  }

  @Test
  void aChartIsRenderedWithItsProductionValuesAndADependencyFromAnotherDirectory()
      throws Exception {
    writeCharts();

    InitRepository.Result result = repository.read(both());

    assertThat(result.services()).containsExactly("web*4");
    assertThat(result.notes()).contains("generic 1.5.0", "asks for 2.0.0");
    assertThat(Path.of(repository.path("app/helm/shop/charts"))).doesNotExist();
  }

  @Test
  void optionsChooseTheValues() throws Exception {
    writeCharts();
    String more = repository.write("more.yaml", "web: { replicas: 7 }");
    Rendering withMore = new Rendering(PATH, List.of(Path.of(more)), Optional.empty());

    assertThat(repository.in("dev").read(both()).services()).containsExactly("web*2");
    assertThat(repository.with(withMore).read(both()).services()).containsExactly("web*7");
    assertThat(repository.in("default").refusal(both()))
        .contains("replicas is required", "--values FILE");
  }

  @Test
  void theProjectGetsTheRenderedRulesAndNothingElse() throws Exception {
    writeCharts();

    repository.with(new Rendering(PATH, List.of(), Optional.of("live"))).writeProject(both());

    assertThat(Files.readString(Path.of(repository.path("out/copied-rules.yml"))))
        .contains("alert: Down", "live")
        .doesNotContain("hunter2", "Deployment");
    Path project = Path.of(repository.path("out"));
    assertThat(Project.find(project).orElseThrow().rules())
        .containsExactly(project.resolve("copied-rules.yml"));
    assertThat(
            RuleFile.read(
                    "copy",
                    Files.readString(project.resolve("copied-rules.yml")),
                    MonitoringProfile.DEFAULT.dialect())
                .groups())
        .hasSize(1);
  }

  @Test
  void aMissingDependencyIsNotDownloaded() throws Exception {
    writeCharts();

    assertThat(repository.refusal(repository.path("app")))
        .contains("lacks the chart generic", "helm dependency build app/helm/shop");
  }

  @Test
  void theProductionOverlayIsRendered() throws Exception {
    assumeInstalled("kustomize");
    repository.write("base/kustomization.yaml", "resources: [web.yaml]");
    repository.write("base/web.yaml", app("web", 1));
    repository.write("overlays/dev/kustomization.yaml", "resources: [../../base]");
    repository.write(
        "overlays/prod/kustomization.yaml",
        "resources: [../../base]\nreplicas: [{ name: web, count: 6 }]");

    assertThat(repository.read().services()).containsExactly("web*6");
    assertThat(repository.in("dev").read().services()).containsExactly("web*1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resources: ['URL/all.yaml']",
        "patches: [{ path: 'URL/patch.yaml' }]",
        "configMapGenerator: [{ name: a, files: ['key=URL/a'] }]",
        "transformers: [patch.yaml]",
        "helmCharts: [{ name: a, repo: 'URL' }]"
      })
  void aBaseThatNeedsADownloadIsRefused(String base) throws Exception {
    repository.write("base/kustomization.yaml", base.replace("URL", url));
    repository.write(
        "base/patch.yaml",
        "{ apiVersion: builtin, kind: PatchTransformer, path: '%s' }".formatted(url));
    repository.write("prod/web.yaml", app("web", 1));
    repository.write("prod/kustomization.yaml", "resources: [../base, web.yaml]");

    assertThat(repository.refusal()).contains("does not download", "kubectl kustomize");
  }

  @Test
  void aFailedRenderingGivesItsCauseAndTheOtherEnvironments() throws Exception {
    assumeInstalled("kustomize");
    String patch = "long-".repeat(40) + "patch.yaml";
    repository.write("base/kustomization.yaml", "resources: [web.yaml]");
    repository.write("base/web.yaml", app("web", 1));
    repository.write("uat/kustomization.yaml", "resources: [../base]");
    repository.write(
        "prod/kustomization.yaml",
        "resources: [../base]\npatches: [{ path: %s }]".formatted(patch));

    assertThat(repository.refusal())
        .contains("no such file or directory", "--env uat", "env=uat")
        .contains("prod/kustomization.yaml:2: " + patch + " does not exist; if a script");
  }

  @Test
  void theSourcesOfRenderedCallsAreInTheUsersFiles() throws Exception {
    assumeInstalled("kustomize");
    repository.write(
        "base/kustomization.yaml",
        """
        resources: [web.yaml, others.yaml]
        configMapGenerator:
          - name: urls
            literals:
              - CART_URL=http://cart
        """);
    repository.write(
        "base/others.yaml",
        InitRepository.server("stock")
            + InitRepository.server("cart")
            + InitRepository.server("pay"));
    repository.write(
        "base/web.yaml",
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          template:
            spec:
              containers:
                - name: c
                  image: example/web
                  envFrom: [{ configMapRef: { name: urls } }]
                  env:
                    - { value: "http://stock", name: STOCK_URL }
        """);
    repository.write(
        "prod/kustomization.yaml",
        """
        resources: [../base]
        patches:
          - target: { name: web }
            patch: |
              - op: add
                path: /spec/template/spec/containers/0/env/-
                value: { name: PAY_URL, value: "http://pay" }
        """);

    assertThat(repository.read().sources())
        .contains(
            "web:stock base/web.yaml:12 STOCK_URL",
            "web:cart base/kustomization.yaml:5 CART_URL",
            "web:pay prod/kustomization.yaml PAY_URL");
  }

  @Test
  void thoseOfAChartAreInItsTemplates() throws Exception {
    assumeInstalled("helm");
    repository.write("shop/Chart.yaml", "{ apiVersion: v2, name: shop, version: 1.0.0 }");
    repository.write("shop/templates/stock.yaml", InitRepository.server("stock"));
    repository.write(
        "shop/templates/web.yaml",
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          template:
            spec:
              containers:
                - name: c
                  image: example/web
                  env:
                    - name: STOCK_URL
                      value: http://{{ .Values.host | default "stock" }}
        """);

    assertThat(repository.read().sources())
        .contains("web:stock shop/templates/web.yaml:11 STOCK_URL");
  }

  @Test
  void aMissingProgramIsNamed() {
    Renderer renderer = new Rendering("", List.of(), Optional.empty()).renderer(new Notes());

    assertThatThrownBy(() -> renderer.kustomization(new SourceFile.Rendered("base", "")))
        .hasMessageContaining("needs kustomize on the PATH");
  }
}
