package dev.skew.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** What a server can bear: how soon it is there, how many sandboxes it has room for, who waits. */
public final class ServerMain {

  private static final int STARTS = 5;
  private static final int SANDBOXES = 200;
  private static final int STREAMS = 100;
  private static final int WARM_UPS = 400;
  private static final int COMMANDS = 1_000;
  private static final int QUERIES_A_SECOND = 20;
  private static final long QUIET_MILLIS = 30_000;

  private static final String GROUP =
      """
      name: group
      duration: 12h
      topology: { nodes: [{ role: etcd, count: 5 }] }
      """;

  private final Table table = new Table();

  private ServerMain() {}

  /** Measures and prints, from the root of the sources. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    ServerMain main = new ServerMain();
    main.starts();
    try (LoadedServer server = LoadedServer.start("-Xmx2g")) {
      main.creation(server);
    }
    try (LoadedServer server = LoadedServer.start("-Xmx2g")) {
      main.crowd(server);
    }
    try (LoadedServer server = LoadedServer.start("-Xmx512m")) {
      main.watched(server);
    }
    main.table.publish("server");
  }

  private void starts() throws IOException, InterruptedException {
    double[] millis = new double[STARTS];
    for (int i = 0; i < STARTS; i++) {
      try (LoadedServer server = LoadedServer.start("-Xmx512m")) {
        millis[i] = server.readyMillis();
      }
    }
    say("startup", "median %,.0f ms", Statistics.median(millis));
  }

  private void creation(LoadedServer server) throws IOException, InterruptedException {
    double[] millis = new double[50];
    for (int i = 0; i < millis.length + 10; i++) {
      long began = System.nanoTime();
      server.post("/api/sandboxes", Map.of("scenario", "truth-crisis", "seed", i, "speed", 0));
      millis[Math.max(0, i - 10)] = since(began);
    }
    say("sandbox creation", Statistics.waits(millis));
  }

  /** Each shall have lived as long as somebody outside has waited. */
  private void crowd(LoadedServer server) throws IOException, InterruptedException {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < SANDBOXES; i++) {
      ids.add(found(server, i, 1));
    }
    List<Double> before = instants(server, ids);
    double cpu = server.processorSeconds();
    long began = System.nanoTime();
    TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS);
    double cores = (server.processorSeconds() - cpu) / (since(began) / 1e3);
    List<Double> after = instants(server, ids);
    double seconds = since(began) / 1e3;
    double slowest = Double.MAX_VALUE;
    for (int i = 0; i < ids.size(); i++) {
      slowest = Math.min(slowest, (after.get(i) - before.get(i)) / seconds);
    }
    say(
        SANDBOXES + " sandboxes of 5 nodes at 1x",
        "slowest at %.2fx, %.2f cores, %,d MB",
        slowest,
        cores,
        server.residentMegabytes());
  }

  private static List<Double> instants(LoadedServer server, List<String> ids)
      throws IOException, InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (String id : ids) {
      seconds.add(server.get("/api/sandboxes/" + id).path("virtualSeconds").asDouble());
    }
    return seconds;
  }

  /** Commands beside many who look; without them the same commands must make the same history. */
  private void watched(LoadedServer server) throws IOException, InterruptedException {
    String watched = found(server, 7, 10);
    for (int i = 0; i < STREAMS; i++) {
      server.follow("/api/sandboxes/" + watched + "/events");
    }
    String row =
        "command latency with %d streams and %d queries/s".formatted(STREAMS, QUERIES_A_SECOND);
    say(row, Statistics.waits(commands(server, watched)));
    table.say(row, "target", "p99 at most 20 ms");
    say(
        "trace hash on replay without observers",
        isSameAlone(server, watched) ? "identical" : "DIVERGED");
  }

  /** How long each took, while others ask for what the sandbox measures. */
  private static double[] commands(LoadedServer server, String id)
      throws IOException, InterruptedException {
    String query =
        "/api/sandboxes/%s/prometheus/api/v1/query?query=".formatted(id)
            + "sum%20by%20(instance)%20(rate(etcd_network_peer_sent_bytes_total%5B1m%5D))";
    ScheduledExecutorService asking = Executors.newSingleThreadScheduledExecutor();
    try {
      ScheduledFuture<?> unused =
          asking.scheduleAtFixedRate(
              () -> server.ask(query), 0, 1_000 / QUERIES_A_SECOND, TimeUnit.MILLISECONDS);
      double[] millis = new double[COMMANDS];
      for (int i = -WARM_UPS; i < COMMANDS; i++) {
        long began = System.nanoTime();
        command(server, id, Math.abs(i));
        millis[Math.max(i, 0)] = since(began);
        TimeUnit.MILLISECONDS.sleep(50);
      }
      return millis;
    } finally {
      asking.shutdownNow();
    }
  }

  private static void command(LoadedServer server, String id, int number)
      throws IOException, InterruptedException {
    String line = "chaos network delay --latency " + (number % 9 + 1) + "ms --duration 200ms";
    server.post("/api/sandboxes/" + id + "/commands", Map.of("command", line));
  }

  private static boolean isSameAlone(LoadedServer server, String watched)
      throws IOException, InterruptedException {
    server.post("/api/sandboxes/" + watched + "/clock", Map.of("action", "pause"));
    Path recording = Files.createTempFile("skew-watched", ".recording");
    Files.writeString(recording, server.text("/api/sandboxes/" + watched + "/recording"));
    Process replay =
        new ProcessBuilder("./skew", "replay", recording.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    boolean isSame = replay.waitFor() == 0;
    Files.delete(recording);
    return isSame;
  }

  private static String found(LoadedServer server, int seed, double speed)
      throws IOException, InterruptedException {
    return server
        .post("/api/sandboxes", Map.of("scenario", GROUP, "seed", seed, "speed", speed))
        .path("id")
        .asText();
  }

  private static double since(long beganNanos) {
    return (System.nanoTime() - beganNanos) / 1e6;
  }

  private void say(String row, String format, Object... values) {
    table.say(row, "measured", format, values);
  }
}
