package dev.skew.serve.cluster;

import org.junit.jupiter.api.io.TempDir;
import dev.skew.serve.journal.PostgresServer;
import java.time.Duration;
import dev.skew.serve.http.SmallMap;
import java.util.List;
import dev.skew.serve.http.RunningServer;
import java.util.ArrayList;
import java.util.concurrent.locks.LockSupport;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Tag;
import dev.skew.testkit.Poll;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import java.net.http.HttpResponse;
import java.nio.file.Files;

/** Three servers, each in its own process, give the report of a single one. */
@Tag("soak") @Timeout(900)
class ClusterTuningIT {
private static final String WORKER_RUNS = "skew_tuning_worker_runs_total ";

/** Each request for a status opens a connection to the database. */
private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

private final List<ClusterServer> servers = new ArrayList<>();

@Test void aMapIsSharedAndSurvivesTheLossOfAWorkerAndOfItsOwner(@TempDir Path directory) throws Exception {
JsonNode expected = onOneServer(directory.resolve("single"));
assertThat(expected.at("/map/faults").findValuesAsText("outcome")).contains("gap", "pages");
try (PostgresServer journal = PostgresServer.startIn(directory)) {
try {
ClusterServer owner = join(journal, directory);
ClusterServer worker = join(journal, directory);
ClusterServer survivor = join(journal, directory);

JsonNode shared = await(survivor, submit(owner, false));
assertThat(shared.get("result")).isEqualTo(expected);
for (ClusterServer each : servers) { assertThat(workerRuns(each)).as("runs of %s", each.uri()).isPositive(); }

assertThat(Files.readString(log(directory, 0))).doesNotContain("lost in transit");

JsonNode withoutWorker = await(survivor, submitAndKill(owner, worker, false));
assertThat(withoutWorker.get("result")).isEqualTo(expected);
assertThat(withoutWorker.path("notes").toString()).doesNotContain("resumed");

ClusterServer replacement = join(journal, directory);
JsonNode withoutOwner = await(replacement, submitAndKill(owner, owner, true));
assertThat(withoutOwner.get("result")).isEqualTo(expected);
assertThat(withoutOwner.path("notes").toString()).contains("resumed");
} finally { servers.forEach(ClusterServer::close); }
}
// An answer that does not arrive leaves the report as it is, because the owner repeats its run.
for (int i = 0; i < servers.size(); i++) {
assertThat(Files.readString(log(directory, i))).doesNotContain("Failed to serialize", "Failed to deserialize", "takes no runs", SmallMap.CREDENTIAL);
}
}

private static String request(boolean usesCache) { return SmallMap.request("all").put("cache", usesCache).toString(); }

private static JsonNode onOneServer(Path directory) {
try (RunningServer server = new RunningServer(directory, "")) {
return server.awaitJob("/api/tunings/" + server.post("/api/tunings", request(false)).get("id").asText()).get("result");
}
}

private static Path log(Path directory, int server) { return directory.resolve("server-" + server + ".log"); }

private ClusterServer join(PostgresServer journal, Path directory) throws Exception {
ClusterServer server = ClusterServer.inOwnJvm(journal, log(directory, servers.size()));
servers.add(server);
server.awaitReady();
return server;
}

private static String submit(ClusterServer server, boolean usesCache) throws Exception {
return "/api/tunings/" + server.sendWithRetry("POST", "/api/tunings", request(usesCache)).get("id").asText();
}

/** Kills a server once it has done a run of the job, and while others are left. */
private static String submitAndKill(ClusterServer owner, ClusterServer victim, boolean usesCache) throws Exception {
double before = workerRuns(victim);
String job = submit(owner, usesCache);
Poll.until(() -> workerRuns(victim) > before);
JsonNode status = owner.sendWithRetry("GET", job, "");
victim.close();
assertThat(status.get("runsDone").asInt()).isLessThan(status.get("runs").asInt());
return job;
}

private static JsonNode await(ClusterServer server, String job) throws Exception {
Poll.until(() -> {
LockSupport.parkNanos(POLL_INTERVAL.toNanos());
return server.sendWithRetry("GET", job, "").get("over").asBoolean(); });
return server.sendWithRetry("GET", job, "");
}

private static double workerRuns(ClusterServer server) throws Exception {
return server.send("GET", "/metrics", "").body().lines().filter(line -> line.startsWith(WORKER_RUNS)).mapToDouble(line -> Double.parseDouble(line.substring(WORKER_RUNS.length()))).findFirst().orElseThrow();
}
}
