package dev.skew.serve.cli.scenario;

import static dev.skew.serve.cli.scenario.InitRepository.app;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.skew.rehearse.init.Notes;
import dev.skew.serve.cli.Terminal;
import dev.skew.setup.read.SourceFile;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitRenderTest {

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

  private final InitRepository repository;
  private final HttpServer server;
  private final AtomicInteger downloads = new AtomicInteger();
  private final String url;

  InitRenderTest(@TempDir Path directory) throws IOException {
    repository = new InitRepository(directory);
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
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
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

  private String[] both(String... options) {
    return Stream.concat(
            Stream.of(options),
            Stream.of("--render", "--from", repository.path("app"), repository.path("lib")))
        .toArray(String[]::new);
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

    assertThat(repository.read(both("--env", "dev")).services()).containsExactly("web*2");
    assertThat(repository.read(both("--values", more)).services()).containsExactly("web*7");
    assertThat(repository.refusal(both("--env", "default")))
        .contains("replicas is required", "--values FILE");
  }

  @Test
  void theProjectGetsTheRenderedRulesAndNothingElse() throws Exception {
    writeCharts();

    Terminal.Answer answer = repository.type(both("--namespace", "live"));

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(Files.readString(Path.of(repository.path("out/copied-rules.yml"))))
        .contains("alert: Down", "live")
        .doesNotContain("hunter2", "Deployment");
    assertThat(Terminal.real().in(Path.of(repository.path("out"))).type("check").out())
        .contains("copied-rules.yml");
  }

  @Test
  void aMissingDependencyIsNotDownloaded() throws Exception {
    writeCharts();

    assertThat(repository.refusal("--render", "--from", repository.path("app")))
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

    assertThat(repository.read("--render").services()).containsExactly("web*6");
    assertThat(repository.read("--render", "--env", "dev").services()).containsExactly("web*1");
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

    assertThat(repository.refusal("--render")).contains("does not download", "kubectl kustomize");
  }

  @Test
  void aMissingProgramIsNamed() {
    InitRenderer renderer = new InitRenderer("", List.of(), "", new Notes());

    assertThatThrownBy(() -> renderer.kustomization(new SourceFile.Rendered("base", "")))
        .hasMessageContaining("needs kustomize on the PATH");
  }
}
