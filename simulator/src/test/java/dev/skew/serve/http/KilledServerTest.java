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
 * Kills a server at random instants while people work with it. {@code -Dskew.kills=100} makes it as
 * many times, with new sandboxes after each ten: whoever comes back lives through all it has lived.
 */
class KilledServerTest {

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

  private static final int KILLS_OF_A_SANDBOX = 10;

  private final Random random = new Random(1);

  private final List<String> sandboxes = new ArrayList<>();

  private final List<Order> acknowledged = new CopyOnWriteArrayList<>();

  private int commands;

  /** The latest command, until somebody hears that it is done. */
  private Optional<Order> open = Optional.empty();

  private record Order(String sandbox, String id, String line) {

    boolean isAcknowledgedBy(ServerProcess server) {
      return server
          .post("/api/sandboxes/" + sandbox + "/commands", Map.of("command", line, "id", id))
          .isPresent();
    }
  }

  @Test
  void everySandboxComesBackWithEveryCommand(@TempDir Path folder)
      throws IOException, ScenarioException, UnreadableRecordingException {
    int kills = Integer.getInteger("skew.kills", Soak.ENABLED ? 10 : 1);
    for (int life = 0; life < kills; life++) {
      try (ServerProcess server = ServerProcess.start(folder)) {
        if (life % KILLS_OF_A_SANDBOX == 0) {
          check(server);
          found(server);
        }
        CompletableFuture<Void> work = CompletableFuture.runAsync(() -> work(server));
        if (life % KILLS_OF_A_SANDBOX == 0) {
          // Without acknowledged commands there would be nothing to lose.
          Poll.until(() -> acknowledged.size() >= SANDBOXES);
        }
        server.run(Duration.ofMillis(random.nextInt(2000)));
        server.kill();
        work.join();
      }
    }
    try (ServerProcess server = ServerProcess.start(folder)) {
      check(server);
    }
  }

  private void found(ServerProcess server) {
    sandboxes.clear();
    acknowledged.clear();
    for (int i = 0; i < SANDBOXES; i++) {
      JsonNode made =
          server
              .post("/api/sandboxes", Map.of("scenario", SCENARIO, "seed", i, "speed", 1 + i * 10))
              .orElseThrow();
      sandboxes.add(made.get("id").asText());
    }
  }

  /**
   * One command after the other until there is no answer; that one is sent again in the next life.
   */
  private void work(ServerProcess server) {
    while (finish(server)) {
      commands++;
      open =
          Optional.of(
              new Order(
                  sandboxes.get(random.nextInt(SANDBOXES)),
                  "c" + commands,
                  "chaos network delay --latency " + commands + "ms --duration 1s"));
    }
  }

  /** Whether nothing is open any more. */
  private boolean finish(ServerProcess server) {
    open.filter(order -> order.isAcknowledgedBy(server))
        .ifPresent(
            order -> {
              acknowledged.add(order);
              open = Optional.empty();
            });
    return open.isEmpty();
  }

  private void check(ServerProcess server)
      throws IOException, ScenarioException, UnreadableRecordingException {
    assertThat(finish(server)).isTrue();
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
                  .filter(order -> order.sandbox().equals(id))
                  .map(Order::line)
                  .toList());
      String hash = sandbox.get("traceHash").asText();
      if (!hash.isEmpty()) { // it has none in its first moment
        assertThat(undisturbed(recording)).containsEntry(sandbox.get("traceHashAt").asLong(), hash);
      }
      server.delete(path);
    }
  }

  /** The hashes of every second when the journal is lived through in one piece. */
  private static Map<Long, String> undisturbed(Recording recording) throws ScenarioException {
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
