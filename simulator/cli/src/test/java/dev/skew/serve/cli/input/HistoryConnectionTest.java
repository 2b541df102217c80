package dev.skew.serve.cli.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.api.ScriptedServer;
import dev.skew.monitoring.api.ServerSettings;
import dev.skew.serve.cli.console.Console;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class HistoryConnectionTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void takesCredentialsFromFilesBeforeTheEnvironment() throws Exception {
    Map<String, String> token = Map.of("SKEW_PROMETHEUS_TOKEN", "env");
    String file = Files.writeString(directory.resolve("secret"), "pw\n").toString();

    assertThat(sentHeader("Authorization", token)).isEqualTo("Bearer env");
    assertThat(sentHeader("Authorization", token, "--bearer-token-file", file))
        .isEqualTo("Bearer pw");
    assertThat(sentHeader("Authorization", token, "--user", "ann", "--password-file", file))
        .isEqualTo("Basic YW5uOnB3");
    assertThat(
            sentHeader(
                "Authorization",
                Map.of("SKEW_PROMETHEUS_USER", "ann", "SKEW_PROMETHEUS_PASSWORD", "pw")))
        .isEqualTo("Basic YW5uOnB3");
    assertThat(sentHeader("X-Scope-OrgID", Map.of(), "--header", "X-Scope-OrgID: a|b"))
        .isEqualTo("a|b");
  }

  private static String sentHeader(
      String header, Map<String, String> environment, String... options) throws Exception {
    PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    Console console =
        new Console(InputStream.nullInputStream(), discarded, discarded, false, false, false, 0);
    try (ScriptedServer server =
        new ScriptedServer(ScriptedServer.reply(200, ScriptedServer.EMPTY))) {
      ServerSettings.read(
          CommandLine.populateCommand(new HistoryConnection(), options)
              .client("http://" + server.address(), environment, console));
      return server.requests().get(0).getRequestHeaders().getFirst(header);
    }
  }
}
