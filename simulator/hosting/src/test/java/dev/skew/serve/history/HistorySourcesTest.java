package dev.skew.serve.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.monitoring.api.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistorySourcesTest {

  private static HistorySources sources(String settings) {
    return HistorySources.of(ConfigFactory.parseString("history-sources.prod {" + settings + "}"));
  }

  @Test
  void aClientSendsTheCurrentTokenAndItsErrorsNameOnlyTheSource(@TempDir Path directory)
      throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "first-token\n");
    try (ScriptedServer server =
        new ScriptedServer(ScriptedServer.reply(401, "bad second-token"))) {
      HistorySources sources =
          sources(
              "url = \"http://%s\", bearer-token-file = \"%s\", header = [\"X-Scope-OrgID: a\"]"
                  .formatted(server.address(), token));
      Files.writeString(token, "second-token\n");

      assertThatThrownBy(() -> ServerSettings.read(sources.client("source", "prod")))
          .hasMessageContainingAll("prod: HTTP 401", "skew.history-sources.prod.header")
          .hasMessageNotContainingAny("second-token", server.address(), "--");
      var headers = server.requests().get(0).getRequestHeaders();
      assertThat(headers.getFirst("Authorization")).isEqualTo("Bearer second-token");
      assertThat(headers.getFirst("X-Scope-OrgID")).isEqualTo("a");
    }
  }

  @Test
  void aUrlOrPathIsRefusedWithoutBeingRepeated(@TempDir Path directory) throws IOException {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.reply(200, ""))) {
      String url = "http://ann:s3cret@" + server.address();
      HistorySources sources = sources("url = \"" + url + "\"");

      for (String location : List.of(url, server.address(), directory.toString())) {
        assertThatThrownBy(() -> sources.client("source", location))
            .hasMessageContainingAll("source: a server reads no URL or path", "(prod)", "upload")
            .hasMessageNotContaining(location);
      }
      assertThatThrownBy(() -> sources.client("source", "test"))
          .hasMessageContaining("unknown source 'test'");
      assertThat(server.requests()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          url = ""                             | url: missing
          url = s3cret                         | url: invalid URL
          token = s3cret                       | token: unknown setting
          password = s3cret                    | user: basic authentication needs both
          password = s3cret, password-file = a | password: cannot be combined
          bearer-token-file = s3cret           | bearer-token-file: cannot read the file
          header = [s3cret]                    | header: expected NAME:VALUE
          timeout = 0s                         | timeout: must be a positive
          retries = 21                         | retries: must be between
          """)
  void invalidSettingsAreReportedAtTheStart(String setting, String problem) throws IOException {
    try (ScriptedServer server = new ScriptedServer(ScriptedServer.reply(200, ""))) {
      assertThatThrownBy(() -> sources("url = \"http://" + server.address() + "\", " + setting))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("skew.history-sources.prod." + problem)
          .hasMessageNotContaining("s3cret");
    }
  }
}
