package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.serve.journal.SilentLog;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Requests fail with 503 during a journal outage, and no acknowledged command is lost. */
@ExtendWith(SilentLog.class)
class JournalOutageIT {

  /** Starts or ends an outage. */
  @FunctionalInterface
  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  @Test
  void recoversFromAFullDisk(@TempDir Path disk) throws IOException, InterruptedException {
    boolean isMounted = run("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", disk.toString());
    if (!isMounted) {
      System.err.println("SKIPPED: no disk is filled, since only root can mount a small one");
    }
    assumeTrue(isMounted, "only root can mount a disk");
    Path ballast = disk.resolve("ballast");
    try (RunningServer server = new RunningServer(disk, "")) {
      assertNothingIsLost(server, () -> fill(ballast), () -> Files.delete(ballast));
    } finally {
      run("umount", "--lazy", disk.toString());
    }
  }

  @Test
  void recoversFromADatabaseOutage(@TempDir Path directory, @TempDir Path database)
      throws IOException, InterruptedException {
    try (PostgresServer postgres = PostgresServer.startIn(database);
        RunningServer server =
            new RunningServer(
                directory,
                "journal { kind = postgresql, url = \"%s\", user = %s, password = %s }"
                    .formatted(
                        postgres.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD))) {
      assertNothingIsLost(server, postgres::crash, postgres::start);
    }
  }

  private static void assertNothingIsLost(RunningServer server, Step startOutage, Step endOutage)
      throws IOException, InterruptedException {
    String sandbox = SandboxFixture.of(server, 10, false).path();
    server.runTo(sandbox, 5, "");
    JsonNode before = RunningServer.json(command(server, sandbox, "before"));

    String maps =
        "/api/sandboxes/"
            + server.sandboxAt("kubernetes/stuck-rollout", 1, "").get("id").asText()
            + "/kubernetes/api/v1/namespaces/default/configmaps";
    String map = "{\"metadata\": {\"name\": \"a\"}}";

    shell(server, sandbox, "x=stored");
    startOutage.run();
    shell(server, sandbox, "y=unstored");
    JsonNode diagnosis = shell(server, sandbox, "echo $x $y; kubectl get pods");
    HttpResponse<String> rejected = command(server, sandbox, "during");
    HttpResponse<String> unstored = server.send("POST", maps, map, "");
    int readiness = server.send("GET", "/readyz", "", "").statusCode();
    String metrics = server.send("GET", "/metrics", "", "").body();
    endOutage.run();

    assertThat(diagnosis.path("out").asText()).contains("stored unstored", "Running");
    assertThat(diagnosis.path("err").asText()).contains("could not be written to the journal");
    assertThat(readiness).isEqualTo(503);
    assertThat(metrics)
        .contains("\nskew_journal_writable 0\n", "skew_sandboxes_loaded")
        .doesNotContain("skew_journal_size_bytes");
    assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(503);
    assertThat(rejected.headers().firstValue("Content-Type")).hasValue("application/problem+json");
    assertThat(rejected.body()).contains("retry, using the same id for a command");
    assertThat(unstored.statusCode()).as(unstored.body()).isEqualTo(503);
    assertThat(RunningServer.json(unstored).get("reason").asText()).isEqualTo("ServiceUnavailable");
    Poll.until(() -> server.send("GET", "/readyz", "", "").statusCode() == 200);
    Poll.until(() -> command(server, sandbox, "during").statusCode() != 503);
    Poll.until(() -> server.send("GET", maps, "", "").statusCode() == 200);
    assertThat(server.send("POST", maps, map, "").statusCode()).isEqualTo(201);
    HttpResponse<String> retried = command(server, sandbox, "during");
    assertThat(retried.statusCode()).as(retried.body()).isEqualTo(200);
    assertThat(RunningServer.json(command(server, sandbox, "before"))).isEqualTo(before);
    assertThat(server.send("GET", sandbox + "/recording", "", "").body())
        .containsOnlyOnce("--nodes before")
        .containsOnlyOnce("--nodes during");
  }

  private static HttpResponse<String> command(RunningServer server, String sandbox, String id) {
    String command = "chaos node pause --nodes %s --duration 1s".formatted(id);
    return server.send(
        "POST",
        sandbox + "/commands",
        "{\"command\": \"%s\", \"id\": \"%s\"}".formatted(command, id),
        "");
  }

  private static JsonNode shell(RunningServer server, String sandbox, String line) {
    return server.post(sandbox + "/shell", JsonText.of(Map.of("line", line, "session", "s")));
  }

  /** Fills the disk. */
  private static void fill(Path ballast) throws IOException {
    try (OutputStream out = Files.newOutputStream(ballast)) {
      byte[] page = new byte[4096];
      while (true) {
        out.write(page);
      }
    } catch (IOException full) {
      assertThat(Files.size(ballast)).isPositive();
    }
  }

  private static boolean run(String... command) throws IOException, InterruptedException {
    return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }
}
