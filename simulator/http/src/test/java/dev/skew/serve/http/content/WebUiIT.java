package dev.skew.serve.http.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.skew.serve.http.RunningServer;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WebUiIT {

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> get(String path) {
    return server.send("GET", path, "", "");
  }

  @Test
  void everyRouteServesADocumentWithASameOriginPolicy() {
    for (String path :
        List.of("/", "/scenarios", "/editor", "/team", "/sandboxes/k3v9m2x7qa/truth?at=5")) {
      HttpResponse<String> response = get(path);

      assertThat(response.statusCode()).as(path).isEqualTo(200);
      assertThat(response.body()).startsWith("<!doctype html>").doesNotContain("%NONCE%");
      assertThat(response.headers().firstValue("Content-Security-Policy").orElse(""))
          .contains("default-src 'none'", "script-src 'self';")
          .doesNotContain("unsafe", "*");
    }
  }

  @Test
  void referencedAssetsExistAndAreImmutable() {
    String document = get("/").body();
    assumeThat(document).as("built with the web UI").contains("id=\"root\"");

    List<String> files =
        Pattern.compile("/assets/[^\"]+")
            .matcher(document)
            .results()
            .map(MatchResult::group)
            .toList();

    assertThat(files).isNotEmpty();
    for (String file : files) {
      HttpResponse<String> response = get(file);
      assertThat(response.statusCode()).as(file).isEqualTo(200);
      assertThat(response.headers().firstValue("Cache-Control").orElse("")).contains("immutable");
    }
  }

  @Test
  void theApiReferenceLoadsItsAssetsByRelativeUrlsUnderAStrictPolicy() {
    HttpResponse<String> page = get("/docs");

    List<String> files =
        Pattern.compile("\"(docs/[^\"]+)\"")
            .matcher(page.body())
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
        .contains("default-src 'none'", "script-src 'self';", "connect-src 'self';")
        .doesNotContain("unsafe", "*");
    assertThat(files).hasSize(3);
    for (String file : files) {
      HttpResponse<String> response = get("/" + file);
      assertThat(response.statusCode()).as(file).isEqualTo(200);
      assertThat(response.headers().firstValue("Content-Type").orElse(""))
          .startsWith(file.endsWith(".css") ? "text/css" : "text/javascript");
    }
  }

  @Test
  void everyLinkOfEveryDocumentStaysBelowTheBasePath(@TempDir Path directory) {
    String setting =
        "http { token = sixteen-characters, external-url = \"https://host/tools/skew/\" }";
    try (RunningServer proxied = new RunningServer(directory, setting)) {
      for (String route :
          List.of(
              "",
              "people",
              "sandboxes/k3v9m2x7qa/drill",
              "docs",
              "operations",
              "operations/clocks")) {
        URI page = URI.create("/tools/skew/" + route);
        String html = proxied.send("GET", page.getPath(), "", "").body();

        List<String> links =
            Pattern.compile("(?:href|src)=\"(?!data:)([^\"]+)")
                .matcher(html)
                .results()
                .map(match -> page.resolve(match.group(1)).getPath())
                .distinct()
                .toList();

        assertThat(html).doesNotContain("name=\"base-path\" content=\"\"");
        assertThat(links).as(route).isNotEmpty();
        for (String link : links) {
          assertThat(link).startsWith("/tools/skew/");
          assertThat(proxied.send("GET", link, "", "").statusCode()).as(link).isEqualTo(200);
        }
      }
    }
  }

  @Test
  void thePagesThatReportsNameAreServedUnderTheSamePaths() {
    assertThat(get("/docs/checks/no-buckets.md").body())
        .contains(">no-buckets</h1>", "sum by (job, le)");
    assertThat(get("/docs/verdicts/noisy").body()).contains(">noisy</h1>", "href=\"README\"");
    assertThat(get("/docs/checks/README").body())
        .contains("href=\"no-buckets\"")
        .doesNotContain("href=\"../");
    assertThat(get("/docs/checks/noisy.md").statusCode()).isEqualTo(404);
    assertThat(get("/docs/checks/..%2foperations%2fclocks.md").statusCode()).isEqualTo(404);
  }

  @Test
  void otherClassPathResourcesAreNotServed() {
    for (String file : List.of("..%2findex.html", "..%2f..%2freference.conf", "none.js", ".js")) {
      assertThat(get("/assets/" + file).statusCode()).as(file).isEqualTo(404);
      assertThat(get("/docs/" + file).statusCode()).as(file).isEqualTo(404);
    }
  }
}
