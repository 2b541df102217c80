package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.serve.journal.SilentLog;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What people hear, and what is left, when a server cannot write its journal for a while. */
@ExtendWith(SilentLog.class)
class JournalOutageTest {

  /** Begins or ends an outage. */
  @FunctionalInterface
  private interface Step {
    void take() throws IOException, InterruptedException;
  }

  @Test
  void aDiskIsFull(@TempDir Path disk) throws IOException, InterruptedException {
    boolean isMounted = run("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", disk.toString());
    if (!isMounted) {
      System.err.println("SKIPPED: no disk is filled, since only root can mount a small one");
    }
    assumeTrue(isMounted, "only root can mount a disk");
    Path ballast = disk.resolve("ballast");
    try (RunningServer server = new RunningServer(disk, "")) {
      nothingIsLost(server, () -> fill(ballast), () -> Files.delete(ballast));
    } finally {
      run("umount", "--lazy", disk.toString());
    }
  }

  @Test
  void theDatabaseIsAway(@TempDir Path folder, @TempDir Path database)
      throws IOException, InterruptedException {
    try (PostgresServer postgres = PostgresServer.in(database);
        RunningServer server =
            new RunningServer(
                folder,
                "journal { kind = postgresql, url = \"%s\", user = %s, password = %s }"
                    .formatted(
                        postgres.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD))) {
      nothingIsLost(server, postgres::crash, postgres::start);
    }
  }

  private static void nothingIsLost(RunningServer server, Step begin, Step end)
      throws IOException, InterruptedException {
    String sandbox = Rehearsal.of(server, 10, false).path();
    server.runTo(sandbox, 5, "");
    JsonNode before = RunningServer.json(command(server, sandbox, "before"));

    begin.take();
    HttpResponse<String> refused = command(server, sandbox, "during");
    int readiness = server.ask("GET", "/readyz", "", "").statusCode();
    end.take();

    assertThat(readiness).isEqualTo(503);
    assertThat(refused.statusCode()).as(refused.body()).isEqualTo(503);
    assertThat(refused.headers().firstValue("Content-Type")).hasValue("application/problem+json");
    assertThat(refused.body()).contains("retry, using the same id for a command");
    Poll.until(() -> server.ask("GET", "/readyz", "", "").statusCode() == 200);
    Poll.until(() -> command(server, sandbox, "during").statusCode() != 503);
    HttpResponse<String> again = command(server, sandbox, "during");
    assertThat(again.statusCode()).as(again.body()).isEqualTo(200);
    assertThat(RunningServer.json(command(server, sandbox, "before"))).isEqualTo(before);
    assertThat(server.ask("GET", sandbox + "/recording", "", "").body())
        .containsOnlyOnce("--nodes before")
        .containsOnlyOnce("--nodes during");
  }

  private static HttpResponse<String> command(RunningServer server, String sandbox, String id) {
    String command = "chaos node pause --nodes %s --duration 1s".formatted(id);
    return server.ask(
        "POST",
        sandbox + "/commands",
        "{\"command\": \"%s\", \"id\": \"%s\"}".formatted(command, id),
        "");
  }

  /** Leaves no room for another page. */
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
