package dev.skew.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.SmallMap;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three servers give the report of a single one. Those that are killed have their own processes.
 */
@Tag("soak")
@Timeout(1200)
class ClusterTuningIT {
  private static final String WORKER_RUNS = "skew_tuning_worker_runs_total ";

  /** Leaves the CPUs to the servers. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final List<ClusterServer> servers = new ArrayList<>();

  @Test
  void aMapIsSharedAndSurvivesTheLossOfAWorkerAndOfItsOwner(@TempDir Path directory)
      throws Exception {

    try (PostgresServer journal = PostgresServer.startIn(directory)) {
      try {
        ClusterServer owner = add(ClusterServer.inOwnJvm(journal, directory.resolve("owner.log")));
        ClusterServer worker =
            add(ClusterServer.inOwnJvm(journal, directory.resolve("worker.log")));
        JsonNode expected = onOneServer(directory.resolve("single"));
        assertThat(expected.at("/map/faults").findValuesAsText("outcome")).contains("gap", "pages");
        ClusterServer survivor =
            add(ClusterServer.inThisJvm(journal, directory.resolve("survivor")));
        for (ClusterServer each : servers) {
          each.awaitReady();
        }
        // A server that still has to load its classes could miss all runs of a small map.
        for (ClusterServer each : List.of(owner, worker)) {
          each.sendWithRetry("POST", "/api/tuning-plans", request(false));
        }

        JsonNode shared = await(survivor, submit(owner, false));
        assertThat(shared.get("result")).isEqualTo(expected);
        for (ClusterServer each : servers) {
          assertThat(workerRuns(each)).as("runs of %s", each.uri()).isPositive();
        }
        // An answer that does not arrive leaves the report as it is, because the owner repeats its
        // run.
        assertThat(Files.readString(directory.resolve("owner.log")))
            .doesNotContain("lost in transit");

        JsonNode withoutWorker = await(survivor, submitAndKill(owner, worker, false));
        assertThat(withoutWorker.get("result")).isEqualTo(expected);
        assertThat(withoutWorker.path("notes").toString()).doesNotContain("resumed");

        ClusterServer replacement =
            add(ClusterServer.inThisJvm(journal, directory.resolve("replacement")));
        replacement.awaitReady();
        JsonNode withoutOwner = await(replacement, submitAndKill(owner, owner, true));
        assertThat(withoutOwner.get("result")).isEqualTo(expected);
        assertThat(withoutOwner.path("notes").toString()).contains("resumed");
      } finally {
        servers.forEach(ClusterServer::close);
      }
    }
  }

  private static String request(boolean usesCache) {
    return SmallMap.request("all").put("cache", usesCache).toString();
  }

  private static JsonNode onOneServer(Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      return server
          .awaitJob(
              "/api/tunings/" + server.post("/api/tunings", request(false)).get("id").asText())
          .get("result");
    }
  }

  private ClusterServer add(ClusterServer server) {
    servers.add(server);
    return server;
  }

  private static String submit(ClusterServer server, boolean usesCache) throws Exception {
    return "/api/tunings/"
        + server.sendWithRetry("POST", "/api/tunings", request(usesCache)).get("id").asText();
  }

  /** Kills a server once it has done a run of the job, and while others are left. */
  private static String submitAndKill(ClusterServer owner, ClusterServer victim, boolean usesCache)
      throws Exception {
    double before = workerRuns(victim);
    String job = submit(owner, usesCache);
    Poll.until(
        () -> {
          LockSupport.parkNanos(POLL_INTERVAL.toNanos());
          return workerRuns(victim) > before;
        });
    JsonNode status = owner.sendWithRetry("GET", job, "");
    victim.close();
    assertThat(status.get("runsDone").asInt()).isLessThan(status.get("runs").asInt());
    return job;
  }

  private static JsonNode await(ClusterServer server, String job) throws Exception {
    Poll.until(
        () -> {
          LockSupport.parkNanos(POLL_INTERVAL.toNanos());
          return server.sendWithRetry("GET", job, "").get("over").asBoolean();
        });
    return server.sendWithRetry("GET", job, "");
  }

  private static double workerRuns(ClusterServer server) throws Exception {
    return server
        .send("GET", "/metrics", "")
        .body()
        .lines()
        .filter(line -> line.startsWith(WORKER_RUNS))
        .mapToDouble(line -> Double.parseDouble(line.substring(WORKER_RUNS.length())))
        .findFirst()
        .orElseThrow();
  }
}
