package dev.skew.setup;

import static dev.skew.setup.InitRepository.RULES;
import static dev.skew.setup.InitRepository.app;
import static dev.skew.setup.InitRepository.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.SourceText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitDeploymentsTest {

  private static final String MOCK = "services: { mock-pay: { image: wiremock/wiremock } }";
  private static final String RELEASE =
      """
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: { name: %1$s, namespace: docs }
      spec:
        chartRef: { kind: OCIRepository, name: %1$s }
        values: { host: "{{ .Release.Name }}.example" }
      ---
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: { name: %1$s }
      spec: { url: "oci://ann:hunter2@charts.example/%1$s" }
      """;

  private final InitRepository repository;

  InitDeploymentsTest(@TempDir Path directory) {
    this.repository = new InitRepository(directory);
  }

  @ParameterizedTest
  @CsvSource({
    "production/app.yaml, staging/app.yaml, staging",
    "k8s/web-prod.yaml, k8s/web-dev.yaml, dev",
    "k8s/prod-web.yaml, k8s/stg-web.yaml, staging",
    "envs/staging/app.yaml, envs/dev/app.yaml, development",
    "clusters/prod-eu/app.yaml, clusters/prod-us/app.yaml, prod-us",
    "blue/app.yaml, green/app.yaml, green",
    "k8s/app.yaml, k8s/local/app.yaml, local",
    "overlays/prod/app.yaml, overlays/test/app.yaml, test"
  })
  void oneEnvironmentIsReadAndAnotherCanBeChosen(String preferred, String other, String name)
      throws Exception {
    repository.write(preferred, workload("web", "a", "web", 3));
    repository.write(other, workload("web", "b", "web", 1));

    assertThat(repository.read().services()).containsExactly("web*3");
    assertThat(repository.in(name).read().services()).containsExactly("web*1");
  }

  @Test
  void theChoiceIsStatedAndAnUnknownEnvironmentIsRefused() throws Exception {
    repository.write("production/app.yaml", app("web", 3));
    repository.write("staging/app.yaml", app("web", 1));
    repository.write("staging/rules.yml", RULES);

    InitRepository.Result result = repository.read();

    assertThat(result.notes()).contains("weight=90, text=Read the production", "--env staging");
    assertThat(result.report().read()).isEqualTo("1 manifest file (production)");
    assertThat(repository.in("qa").refusal()).contains("the inputs have production, staging");
  }

  @Test
  void namespacesAreEnvironmentsIfTheyRunTheSameApplications() throws Exception {
    String file =
        repository.write(
            "all.yaml",
            workload("web", "shop-staging", "web", 1)
                + workload("web", "shop-prod", "web", 3)
                + workload("auth", "sso", "auth", 2));

    assertThat(repository.read(file).services()).containsExactly("web*3", "auth*2");
    assertThat(repository.in("staging").read().services()).containsExactly("web*1", "auth*2");
  }

  @Test
  void theDirectoriesOfOneSystemStayTogetherWithoutItsFixtures() throws Exception {
    repository.write("k8s/web/all.yaml", app("web", 2));
    repository.write("k8s/dev-portal/all.yaml", app("dev-portal", 2));
    repository.write("k8s/live-chat/all.yaml", app("live-chat", 2));
    repository.write("tests/fixtures/all.yaml", app("fake", 1));

    InitRepository.Result result = repository.read();

    assertThat(result.services()).containsExactlyInAnyOrder("web*2", "dev-portal*2", "live-chat*2");
    assertThat(result.notes())
        .contains("examples and documentation: tests")
        .doesNotContain("--env");
  }

  @Test
  void examplesAreReadIfNothingElseDeploys() throws Exception {
    repository.write("examples/all.yaml", app("web", 2));

    assertThat(repository.read().services()).containsExactly("web*2");
  }

  @Test
  void anEnvironmentKeepsTheFilesThatAllShare() throws Exception {
    repository.write("k8s/web.yaml", workload("web", "a", "web", 1));
    repository.write("k8s/web-prod.yaml", app("web", 3));
    repository.write("k8s/cache.yaml", workload("cache", "", "redis", 1));

    assertThat(repository.read().services()).containsExactly("web*3", "cache*1");
  }

  @Test
  void aChartIsNotReplacedByAMockUnlessTheUserNamesThat() throws Exception {
    String mock = repository.write("compose.yaml", MOCK);
    repository.write("chart/Chart.yaml", "name: shop\ndependencies: [{ name: service }]");
    repository.write("k8s/dev/all.yaml", app("stub", 1) + app("seed", 1));
    assertThat(repository.refusal()).contains("helm template shop chart >");
    repository.write("chart/values-prod.yaml", "replicas: 4");
    repository.write("chart/values-dev.yaml", "replicas: 1");

    assertThat(repository.refusal())
        .contains("add --render", "helm dependency build chart")
        .contains("helm template shop chart -f chart/values-prod.yaml >");
    assertThat(repository.read(mock).services()).containsExactly("mock-pay*1");
  }

  @Test
  void aChartThatRepeatsTheManifestsIsAnAlternative() throws Exception {
    repository.write("k8s/all.yaml", app("web", 2));
    repository.write("chart/Chart.yaml", "name: shop");
    repository.write("chart/templates/web.yaml", app("web", "{{ .Values.replicas }}"));

    assertThat(repository.read().notes()).containsPattern("and not \\S*chart");
  }

  @Test
  void aReleaseIsNotReplacedByTheBuiltInApplication() throws Exception {
    String rules = repository.write("rules.yml", RULES);
    String release = repository.write("release.yaml", RELEASE.formatted("wiki"));

    assertThat(repository.refusal())
        .contains(
            "HelmRelease wiki in release.yaml", "helm template wiki oci://charts.example/wiki")
        .doesNotContain("hunter2");
    assertThat(repository.refusal(rules, release)).contains("HelmRelease wiki");
  }

  @Test
  void aPartialSystemIsRefusedUnlessOnlyAnAddOnIsMissing() throws Exception {
    repository.write("web.yaml", app("web", 2));
    repository.write("certificates.yaml", RELEASE.formatted("cert-manager"));
    assertThat(repository.read().notes())
        .contains("can lack workloads", "HelmRelease cert-manager");

    repository.write("wiki.yaml", RELEASE.formatted("wiki"));
    assertThat(repository.refusal()).contains("HelmRelease wiki").doesNotContain("cert-manager");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          app.yaml         | { apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: { name: shop }, spec: { source: { path: deploy/shop } } } | argocd app manifests shop
          app.yaml         | { apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: { name: shop }, spec: { path: ./shop } }      | flux build kustomization shop --path ./shop
          helmfile.yaml    | releases: []                          | helmfile template
          values-prod.yaml | image: shop                           | values without a chart
          web.yaml         | kind: Deployment\\n{% if x %}: [      | a template or invalid
          """)
  void aDevelopmentComposeFileDoesNotStandInForWhatWasNotRead(String name, String text, String next)
      throws Exception {
    repository.write("compose.yaml", "services: { web: { build: . } }");
    repository.write(name, text.replace("\\n", "\n"));

    assertThat(repository.refusal()).contains(name, next);
  }

  @Test
  void aKustomizationIsReadOnlyIfItsChangesAreKnown() throws Exception {
    repository.write("base/kustomization.yaml", "resources: [web.yaml]");
    repository.write("base/web.yaml", app("web", 2));
    repository.write("base/unused.yaml", app("unused", 1));
    assertThat(repository.read().services()).containsExactly("web*2");

    repository.write("prod/kustomization.yaml", "resources: [../base]\nreplicas: [{ name: web }]");
    assertThat(repository.refusal()).contains("add --render", "kubectl kustomize prod >");
  }

  @Test
  void aComposeFileAddsOnlyTheCallsBetweenTheWorkloadsOfManifests() throws Exception {
    repository.write("k8s/all.yaml", app("web", 2) + app("api", 2));
    repository.write(
        "compose.yaml",
        """
        services:
          web: { build: ., environment: [API=http://api, DB=postgres://db/x], depends_on: [pay] }
          api: { build: api }
          db: { image: postgres }
          pay: { image: wiremock/wiremock }
        """);

    InitRepository.Result result = repository.read();

    assertThat(result.services()).containsExactly("web*2", "api*2");
    assertThat(result.report().draft().graph().lines())
        .containsExactly("ingress -> web", "web -> api");
  }

  @Test
  void aComposeFileWithoutTheApplicationIsRefused() throws Exception {
    repository.write(
        "compose.yaml", "services: { db: { image: postgres }, s3: { image: s3mock } }");

    assertThat(repository.refusal()).contains("compose.yaml: has only data stores");
  }

  @Test
  void composeMergesItsOverrideFileOrTheVariantOfAnEnvironment() throws Exception {
    repository.write("compose.yaml", "services: { web: { build: . }, db: { image: postgres } }");
    repository.write("docker-compose.override.yml", "services: { web: { scale: 2 } }");
    repository.write("compose.dev.yaml", "services: { debug: { build: . } }");
    assertThat(repository.read().services()).containsExactly("web*2", "postgres*1");
    assertThat(repository.in("dev").read().services())
        .containsExactlyInAnyOrder("web*1", "postgres*1", "debug*1");

    repository.write("compose.prod.yaml", "services: { web: { scale: 5 } }");
    assertThat(repository.read().services()).containsExactly("web*5", "postgres*1");

    repository.write(
        "compose.prod.yaml",
        "services: { app: { image: a, environment: [A=1] }, job: { image: a } }");
    assertThat(repository.read().services()).containsExactly("app*1", "job*1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A=1                                | web*1
          COMPOSE_PROFILES=full              | web*1 search*1
          COMPOSE_PROFILES=other, debug      | web*1 shell*1
          COMPOSE_PROFILES=*                 | web*1 search*1 shell*1
          COMPOSE_FILE=compose.yaml:more.yml | web*4
          """)
  void theEnvFileChoosesProfilesAndFiles(String variable, String services) throws Exception {
    repository.write(".env", variable);
    repository.write("more.yml", "services: { web: { scale: 4 } }");
    repository.write(
        "compose.yaml",
        """
        services:
          web: { image: web, depends_on: { search: { condition: service_started, required: false } } }
          search: { image: search, profiles: [full] }
          shell: { image: shell, profiles: [tools, debug] }
        """);

    assertThat(repository.read().services()).containsExactly(services.split(" "));
  }

  @Test
  void theDevelopmentFilesThatAnEnvFileListsAreLeftOut() throws Exception {
    repository.write(".env", "COMPOSE_FILE=compose.yaml:dev.yml");
    repository.write("compose.yaml", "services: { web: { image: web, scale: 4 } }");
    repository.write("dev.yml", "services: { web: { image: web, scale: 1 } }");

    assertThat(repository.read().services()).containsExactly("web*4");
    assertThat(repository.in("dev").read().services()).containsExactly("web*1");
  }

  @Test
  void aBaseThatTheOverlayDoesNotIncludeIsNotDeployed() throws Exception {
    for (String name : List.of("web", "old")) {
      repository.write("bases/" + name + "/app.yaml", InitRepository.app(name, 2));
      repository.write("bases/" + name + "/kustomization.yaml", "resources: [app.yaml]");
    }
    repository.write("overlays/prod/kustomization.yaml", "resources: [../../bases/web]");

    assertThat(repository.read().services()).containsExactly("web*2");
  }

  @Test
  void aDependencyWhoseProfileIsOffIsRefusedAsByCompose() throws Exception {
    repository.write(
        "compose.yaml",
        "services: { web: { image: w, depends_on: [db] }, db: { image: d, profiles: [x] } }");

    assertThat(repository.refusal()).contains("depends on db", "COMPOSE_PROFILES");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          compose.yaml | services: [a                                     | compose.yaml:1:13: invalid YAML
          compose.yaml | services: { a: { build: . }, db: }               | services.db: is empty
          web.yaml     | { apiVersion: v1, kind: ingress, spec: {} }      | must have a kind
          web.yaml     | { apiVersion: v1, kind: , metadata: {}, spec: {} } | must have a kind
          """)
  void aDamagedDeploymentIsRefused(String name, String text, String message) throws Exception {
    repository.write("rules.yml", RULES);
    repository.write(name, text);

    assertThat(repository.refusal()).contains(message);
  }

  @Test
  void aPageIsReadAfterItsHeaders() throws Exception {
    repository.write(
        "web.prom",
        "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n\r\nhttp_requests_total{code=\"200\"} 5\n");

    DraftReport report = repository.read().report();

    assertThat(report.read()).isEqualTo("1 metrics file");
    assertThat(report.draft().profile()).contains("http_requests_total");
  }

  @Test
  void manifestsAreReadBetweenTheMessagesOfHelm() throws Exception {
    String before = "WARNING: The file is group-readable. Location: x\nPulled: shop:1.0.0\n";
    String file = repository.write("all.yaml", before + app("web", 2) + "NOTES:\n1. Run: a: b\n");

    assertThat(repository.read(file).services()).containsExactly("web*2");
  }

  @Test
  void rulesThatOtherCommandsCannotReadAreCopied() throws Exception {
    Files.writeString(Path.of(repository.path("rules.yml")), RULES, StandardCharsets.UTF_16);

    DraftReport report = repository.writeProject();

    assertThat(JsonText.tree(report::writeJson).get("healthy").isNull())
        .as("rules alone are not run")
        .isTrue();
    assertThat(Path.of(repository.path("out/copied-rules.yml"))).content().contains("alert: Down");
  }

  @Test
  void aProjectInTheRepositoryGivesOnlyTheUsersOwnRules() throws Exception {
    repository.write("web.yaml", app("web", 2));
    String old = "services: { old: { image: old } }";
    repository.write("out/scenario.yaml", old);
    repository.write("out/.skew/scenario.yaml", old);
    repository.write("out/copied-rules.yml", RULES);
    String own = repository.write("out/rules.yml", RULES);

    DraftReport report = repository.writeProject();

    assertThat(report.read()).isEqualTo("1 manifest file, 1 rule file");
    assertThat(report.rules()).extracting(SourceText::name).containsExactly(own);
  }

  @Test
  void theReadinessProbeNamesTheHealthEndpointThatAnAnswerConcerns() throws Exception {
    repository.write(
        "app.yaml",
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
                  env: [{ name: DATABASE_URL, value: "postgres://db:5432/shop" }]
                  startupProbe: { httpGet: { path: /livez, port: 8080 } }
                  readinessProbe: { httpGet: { path: "/readyz?full=1", port: 8080 } }
        """);

    assertThat(repository.read().report().draft().scenario()).contains("health: { path: /readyz }");
    assertThat(repository.corrected("web.health=databases").read().report().draft().scenario())
        .contains("health: { path: /readyz, calls: [databases] }");
  }

  @ParameterizedTest
  @CsvSource({"kube-prometheus-stack, false", "kube-prometheus-stack, true", "shop, true"})
  void stagingWithoutTheApplicationDoesNotDisplaceTheRulesOfProduction(
      String chart, boolean namesCompose) throws Exception {
    String compose = repository.write("compose.yaml", "services: { web: { image: example/web } }");
    String production = repository.write("clusters/production/rules.yml", RULES);
    repository.write("clusters/staging/rules.yml", RULES.replace("Down", "Staged"));
    repository.write("clusters/staging/release.yaml", RELEASE.formatted(chart));

    InitRepository.Result result =
        namesCompose ? repository.read(repository.path(""), compose) : repository.read();

    assertThat(result.services()).containsExactly("web*1");
    assertThat(result.report().rules()).extracting(SourceText::name).containsExactly(production);
    assertThat(result.notes()).contains("and not staging", "--env staging");
  }

  @Test
  void namedWorkloadsLeaveOutStagingAlthoughNothingElseDeploys() throws Exception {
    String compose = repository.write("compose.yaml", "services: { web: { image: example/web } }");
    String production = repository.write("clusters/production/rules.yml", RULES);
    repository.write(
        "clusters/staging/rules.yaml",
        """
        apiVersion: monitoring.coreos.com/v1
        kind: PrometheusRule
        metadata: { name: staged }
        spec: { groups: [{ name: staged, rules: [{ alert: Staged, expr: up == 0 }] }] }
        """);
    repository.write(
        "clusters/staging/argo.yaml",
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: { name: monitoring }
        spec: { source: { chart: kube-prometheus-stack } }
        """);

    InitRepository.Result result = repository.read(repository.path(""), compose);

    assertThat(result.report().rules()).extracting(SourceText::name).containsExactly(production);
  }

  @Test
  void stagingIsReadIfItIsWantedOrCanHaveTheApplication() throws Exception {
    String compose = repository.write("compose.yaml", "services: { web: { image: example/web } }");
    repository.write("production/rules.yml", RULES);
    String staging = repository.write("staging/rules.yml", RULES.replace("Down", "Staged"));
    repository.write("staging/release.yaml", RELEASE.formatted("shop"));

    assertThat(repository.refusal()).contains("not read: HelmRelease shop");
    assertThat(repository.in("staging").read(repository.path(""), compose).report().rules())
        .extracting(SourceText::name)
        .containsExactly(staging);
  }
}
