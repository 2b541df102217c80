package dev.skew.serve.http.draft;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.project.Project;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DraftEndpointsIT {
  private static final SourceText COMPOSE =
      new SourceText(
          "shop/compose.yaml",
          """
          services:
            web: {image: web, ports: ["80:80"], environment: {STOCK_URL: "http://stock"}}
            stock: {image: stock}
          """);
  private static final String RULES =
      "groups: [{name: shop, rules: [{alert: ShopDown, expr: up == 0}]}]\n";

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void filesReachEachOtherByTheirRelativePaths() {
    JsonNode draft =
        draft(
            List.of(),
            new SourceText(
                "shop/deploy/compose.yaml",
                """
                include: [../stock/./part.yaml]
                services:
                  web: {image: web, ports: ["80:80"], environment: {API_URL: "http://${API}"}}
                """),
            new SourceText("shop/deploy/.env", "API=stock\n"),
            new SourceText("shop/stock/part.yaml", "services: {stock: {image: stock}}\n"));

    assertThat(edge(draft, "web", "stock").get("evidence").asText()).contains("API_URL");
  }

  @Test
  void aPathNeverLeadsToAFileOfTheServer(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a.yaml"), "services: {local: {image: a}}\n");

    for (String path : List.of(file.toString(), "../".repeat(20) + file)) {
      String text = "include: [\"%s\"]\n%s".formatted(path, COMPOSE.text());
      assertThat(draft(List.of(), new SourceText("compose.yaml", text)).toString())
          .contains("a.yaml")
          .doesNotContain("\"local\"");
    }
  }

  @Test
  void aCorrectionChangesTheGraph() {
    JsonNode draft = draft(List.of("web:stock=none", "web:stock = optional"), COMPOSE);

    assertThat(draft.get("corrections").toString()).isEqualTo("[\"web:stock=optional\"]");
    assertThat(edge(draft, "web", "stock").get("optional").asBoolean()).isTrue();
  }

  @Test
  void aMetricsPageGivesItsNames() {
    String page = "# TYPE http_requests_total counter\nhttp_requests_total{code=\"200\"} 5\n";

    JsonNode draft = draft(List.of(), COMPOSE, new SourceText("shop/web.prom", page));

    assertThat(draft.get("read").asText()).contains("1 metrics file");
    assertThat(draft.get("profile").asText()).contains("http_requests_total");
  }

  @Test
  void theArchiveIsAProjectWithoutCredentials(@TempDir Path directory) throws IOException {
    String secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\n";
    JsonNode draft =
        draft(
            List.of("users=5/s"),
            COMPOSE,
            new SourceText("a/my rules.yml", RULES + secret + "stringData: {key: hunter2}\n"),
            new SourceText("b/my rules.yml", RULES.replace("shop", "b").replace("Shop", "Other")),
            new SourceText(
                "routes.yml",
                """
                route: {receiver: team}
                receivers: [{name: team, pagerduty_configs: [{routing_key: hunter2}]}]
                """));

    assertThat(unzip(draft, directory) + draft).doesNotContain("hunter2");
    assertThat(directory.resolve("corrections.txt")).hasContent("users=5/s");
    Project project = Project.find(directory).orElseThrow();
    assertThat(project.profile()).isPresent();
    assertThat(project.routing()).isPresent();
    Terminal.Answer check = Terminal.real().in(directory).type("check");
    assertThat(check.out() + check.err()).contains("1-my-rules.yml", "2-my-rules.yml");
    assertThat(check.exitCode()).as(check.err()).isLessThan(2);
  }

  @Test
  void aTeamsOwnSeveritiesGetAnAssumedRouting(@TempDir Path directory) throws IOException {
    String rules =
        "groups: [{name: a, rules: [{alert: Down, expr: up == 0, labels: {severity: my-team}}]}]";
    unzip(draft(List.of(), COMPOSE, new SourceText("rules.yml", rules)), directory);

    assertThat(directory.resolve("alertmanager.yml")).content().contains("severity=~\"my-team\"");
  }

  @Test
  void theCommandLineContinuesFromTheArchive(@TempDir Path directory) throws IOException {
    Path project = directory.resolve("project");
    unzip(draft(List.of("web:stock=optional"), COMPOSE), project);
    Path compose = Files.writeString(directory.resolve("compose.yaml"), COMPOSE.text());

    Terminal.Answer init =
        Terminal.real().type("init", project.toString(), "--from", compose.toString());

    assertThat(init.out()).as(init.err()).contains("web -> stock?");
  }

  @Test
  void aChartIsRefusedWithItsCommandUntilItsOutputIsAdded() {
    SourceText chart =
        new SourceText("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    SourceText template =
        new SourceText("chart/templates/web.yaml", deployment("{{ .Release.Name }}"));

    assertRefused("helm template", chart, template);
    JsonNode draft =
        draft(List.of(), chart, template, new SourceText("manifests.yaml", deployment("web")));
    assertThat(edge(draft, "ingress", "web").get("share").asDouble()).isEqualTo(1);
  }

  @Test
  void productionIsReadUnlessAnotherEnvironmentIsChosen() {
    List<SourceText> files =
        List.of(
            new SourceText("shop-dev/production/app.yaml", deployment("live")),
            new SourceText("shop-dev/staging/app.yaml", deployment("trial")));

    JsonNode usual = server.post("/api/drafts", JsonText.of(Map.of("files", files)));
    JsonNode staging =
        server.post("/api/drafts", JsonText.of(Map.of("files", files, "environment", "staging")));

    assertThat(usual.get("parts").toString()).contains("live").doesNotContain("trial");
    assertThat(usual.at("/questions/0/remedy").asText()).startsWith("--env staging");
    assertThat(staging.get("parts").toString()).contains("trial").doesNotContain("live");
  }

  @Test
  void invalidUploadsAreRefusedWithTheReason() {
    assertRefused("1 to 5000 files");
    assertRefused(
        413, "1 to 5000 files", Collections.nCopies(5001, COMPOSE).toArray(SourceText[]::new));
    assertRefused("two files have this name", COMPOSE, new SourceText("shop/./compose.yaml", ""));
    assertRefused("within the upload", new SourceText("../compose.yaml", ""));
    assertRefused("within the upload", new SourceText("/compose.yaml", ""));
    assertRefused("printable", new SourceText("a\nb", ""));
    assertRefused(413, "8 MiB", new SourceText("a.yaml", " ".repeat(9 << 20)));
    assertRefused("no manifests", new SourceText("notes.txt", "hello"));
    assertThat(draft(List.of("web=toaster"), COMPOSE).at("/problems/0").asText())
        .contains("'web=toaster' is invalid");
  }

  @Test
  void aSystemWithoutUsersHasNoDrill() {
    String system = "name: own\nduration: 1m\ntopology: {nodes: [{role: etcd}]}\n";

    JsonNode problem = server.post("/api/drafts/drill", JsonText.of(Map.of("scenario", system)));

    assertThat(problem.get("detail").asText()).contains("cannot generate", "add workloads");
  }

  private static String deployment(String name) {
    return """
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: %s
        spec:
          selector: {matchLabels: {app: a}}
          template:
            metadata: {labels: {app: a}}
            spec: {containers: [{name: a, image: shop/a, ports: [{containerPort: 80}]}]}
        """
        .formatted(name);
  }

  private JsonNode draft(List<String> corrections, SourceText... files) {
    return server.post(
        "/api/drafts", JsonText.of(Map.of("files", List.of(files), "corrections", corrections)));
  }

  private void assertRefused(String reason, SourceText... files) {
    assertRefused(400, reason, files);
  }

  private void assertRefused(int status, String reason, SourceText... files) {
    JsonNode problem = draft(List.of(), files);
    assertThat(problem.path("status").asInt()).isEqualTo(status);
    assertThat(problem.toString()).contains(reason);
  }

  private static JsonNode edge(JsonNode draft, String from, String to) {
    return draft
        .path("edges")
        .valueStream()
        .filter(each -> each.get("from").asText().equals(from))
        .filter(each -> each.get("to").asText().equals(to))
        .findFirst()
        .orElseThrow(() -> new AssertionError(draft.toString()));
  }

  /** Returns the texts of all files. */
  private static String unzip(JsonNode draft, Path directory) throws IOException {
    StringBuilder texts = new StringBuilder();
    byte[] bytes = Base64.getDecoder().decode(draft.get("project").asText());
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.copy(zip, file);
        texts.append(Files.readString(file));
      }
    }
    return texts.toString();
  }
}
