package dev.skew.serve.http.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Reads the manual without a token, from a server that has one and a base path. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServedManualIT {

  private static final String HOME = "/tools/skew/manual/";

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server =
        new RunningServer(
            directory,
            "http { token = sixteen-characters, external-url = \"https://host/tools/skew/\" }");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> get(String path) {
    return server.send("GET", path, "", "");
  }

  @Test
  void everyPageAndAssetOfTheIndexIsServedBelowTheBasePath() {
    assumeThat(WebUi.resource("manual/index.html")).as("built with the manual").isPresent();
    HttpResponse<String> home = get(HOME);

    List<String> links =
        Pattern.compile("(?:href|src)=\"(/[^\"#]*)")
            .matcher(home.body())
            .results()
            .map(match -> match.group(1))
            .distinct()
            .toList();

    assertThat(home.headers().firstValue("Content-Security-Policy").orElse(""))
        .contains("default-src 'none'", "script-src 'self';");
    assertThat(home.body()).doesNotContainPattern("<script(?![^>]* src=)");
    assertThat(links).contains(HOME + "install.html", HOME + "checks/no-buckets.html");
    for (String link : links) {
      HttpResponse<String> response = get(link);
      assertThat(link).startsWith(HOME);
      assertThat(response.statusCode()).as(link).isEqualTo(200);
      assertThat(response.body().contains("/__manual__/")).as(link).isFalse();
    }
  }

  @Test
  void theAddressWithoutASlashRedirects() {
    assertThat(get("/tools/skew/manual").headers().firstValue("Location")).contains(HOME);
  }

  @Test
  void otherFilesAreNotServed() {
    for (String file : List.of("none.html", "assets", "html", "..%2fweb%2findex.html", "a%00.js")) {
      assertThat(get(HOME + file).statusCode()).as(file).isEqualTo(404);
    }
  }
}
