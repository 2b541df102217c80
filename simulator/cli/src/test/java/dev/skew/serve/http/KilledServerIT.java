package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.testkit.Poll;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a server at random times under load. {@code -Dskew.kills=100} sets the number of kills;
 * sandboxes are replaced after every ten, because recovery replays their whole history.
 */
class KilledServerIT {

  private static final String SCENARIO =
      """
      name: shared
      duration: 12h
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client, count: 1 }
      workloads:
        - { name: config, target: consensus, open: { rate: 10/s }, keys: { count: 5 }, mix: { write: 100 } }
      """;

  private static final int SANDBOXES = 4;

  private static final int KILLS_PER_SANDBOX = 10;

  private final Random random = new Random(1);

  private final List<String> sandboxes = new ArrayList<>();

  private final List<SandboxCommand> acknowledged = new CopyOnWriteArrayList<>();

  private int commands;

  /** The latest command, until it is acknowledged. */
  private Optional<SandboxCommand> pending = Optional.empty();

  private record SandboxCommand(String sandbox, String id, String line) {

    boolean isAcknowledgedBy(ServerProcess server) {
      return server
          .post("/api/sandboxes/" + sandbox + "/commands", Map.of("command", line, "id", id))
          .isPresent();
    }
  }

  @Test
  void everySandboxRecoversWithEveryCommand(@TempDir Path directory)
      throws IOException, ScenarioException, UnreadableRecordingException {
    int kills = Integer.getInteger("skew.kills", Soak.ENABLED ? 10 : 1);
    for (int kill = 0; kill < kills; kill++) {
      try (ServerProcess server = ServerProcess.start(directory)) {
        if (kill % KILLS_PER_SANDBOX == 0) {
          check(server);
          createSandboxes(server);
        }
        CompletableFuture<Void> work = CompletableFuture.runAsync(() -> sendCommands(server));
        if (kill % KILLS_PER_SANDBOX == 0) {
          // Without acknowledged commands there would be nothing to lose.
          Poll.until(() -> acknowledged.size() >= SANDBOXES);
        }
        server.run(Duration.ofMillis(random.nextInt(2000)));
        server.kill();
        work.join();
      }
    }
    try (ServerProcess server = ServerProcess.start(directory)) {
      check(server);
    }
  }

  private void createSandboxes(ServerProcess server) {
    sandboxes.clear();
    acknowledged.clear();
    for (int i = 0; i < SANDBOXES; i++) {
      JsonNode created =
          server
              .post("/api/sandboxes", Map.of("scenario", SCENARIO, "seed", i, "speed", 1 + i * 10))
              .orElseThrow();
      sandboxes.add(created.get("id").asText());
    }
  }

  /** Sends commands until one gets no response; that one is retried after the restart. */
  private void sendCommands(ServerProcess server) {
    while (sendPending(server)) {
      commands++;
      pending =
          Optional.of(
              new SandboxCommand(
                  sandboxes.get(random.nextInt(SANDBOXES)),
                  "c" + commands,
                  "chaos network delay --latency " + commands + "ms --duration 1s"));
    }
  }

  /** Sends the pending command and returns whether none remains. */
  private boolean sendPending(ServerProcess server) {
    pending
        .filter(command -> command.isAcknowledgedBy(server))
        .ifPresent(
            command -> {
              acknowledged.add(command);
              pending = Optional.empty();
            });
    return pending.isEmpty();
  }

  private void check(ServerProcess server)
      throws IOException, ScenarioException, UnreadableRecordingException {
    assertThat(sendPending(server)).isTrue();
    for (String id : sandboxes) {
      String path = "/api/sandboxes/" + id;
      assertThat(server.post(path + "/clock", Map.of("action", "pause"))).isPresent();
      JsonNode sandbox = server.get(path);
      Recording recording =
          RecordingReader.read(new StringReader(server.text(path + "/recording")));

      assertThat(recording.commands())
          .extracting(TimedCommand::line)
          .containsExactlyElementsOf(
              acknowledged.stream()
                  .filter(command -> command.sandbox().equals(id))
                  .map(SandboxCommand::line)
                  .toList());
      String hash = sandbox.get("traceHash").asText();
      if (!hash.isEmpty()) { // There is no hash before the first checkpoint.
        assertThat(replayHashes(recording))
            .containsEntry(sandbox.get("traceHashAt").asLong(), hash);
      }
      server.delete(path);
    }
  }

  /** The hash at every second of an uninterrupted replay. */
  private static Map<Long, String> replayHashes(Recording recording) throws ScenarioException {
    Map<Long, String> hashes = new LinkedHashMap<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void onCheckpoint(Checkpoint checkpoint) {
            hashes.putIfAbsent(checkpoint.atNanos() / 1_000_000_000L, checkpoint.hash());
          }
        };
    new Simulation()
        .run(
            new RunRequest(
                ScenarioReader.read("scenario", recording.scenarioText()),
                recording.seed(),
                recording.commands(),
                recording.untilNanos()),
            listener);
    return hashes;
  }
}
