package dev.skew.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Measures a server's startup time, sandbox capacity and command latency. */
public final class ServerMain {

  private static final int STARTS = 5;
  private static final int SANDBOXES = 200;
  private static final int STREAMS = 100;
  private static final int WARM_UPS = 400;
  private static final int COMMANDS = 1_000;
  private static final int QUERIES_PER_SECOND = 20;
  private static final long QUIET_MILLIS = 30_000;

  private static final String GROUP =
      """
      name: group
      duration: 12h
      topology: { nodes: [{ role: etcd, count: 5 }] }
      """;

  private final Table table = new Table();

  private ServerMain() {}

  /** Run from the root of the checkout. */
  public static void main(String[] arguments) throws Exception {
    Rounds.publish("server", ServerMain::measure);
  }

  private static Table measure() throws IOException, InterruptedException {
    ServerMain main = new ServerMain();
    main.measureStartup();
    try (BenchmarkServer server = BenchmarkServer.start("-Xmx2g")) {
      main.measureCreation(server);
    }
    try (BenchmarkServer server = BenchmarkServer.start("-Xmx4g")) {
      main.measureCapacity(server);
    }
    try (BenchmarkServer server = BenchmarkServer.start("-Xmx512m")) {
      main.measureUnderObservers(server);
    }
    return main.table;
  }

  private void measureStartup() throws IOException, InterruptedException {
    double[] millis = new double[STARTS];
    for (int i = 0; i < STARTS; i++) {
      try (BenchmarkServer server = BenchmarkServer.start("-Xmx512m")) {
        millis[i] = server.readyMillis();
      }
    }
    report("startup", "median %,.0f ms", Statistics.median(millis));
  }

  private void measureCreation(BenchmarkServer server) throws IOException, InterruptedException {
    double[] millis = new double[50];
    for (int i = 0; i < millis.length + 10; i++) {
      long startNanos = System.nanoTime();
      server
          .api()
          .post("/api/sandboxes", Map.of("scenario", "truth-crisis", "seed", i, "speed", 0));
      millis[Math.max(0, i - 10)] = millisSince(startNanos);
    }
    report("sandbox creation", Statistics.formatLatencies(millis));
  }

  /** Checks that each of many sandboxes keeps up with real time. */
  private void measureCapacity(BenchmarkServer server) throws IOException, InterruptedException {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < SANDBOXES; i++) {
      ids.add(createSandbox(server, i, 1));
    }
    List<Double> before = virtualSeconds(server, ids);
    double cpu = server.cpuSeconds();
    long startNanos = System.nanoTime();
    TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS);
    double cores = (server.cpuSeconds() - cpu) / (millisSince(startNanos) / 1e3);
    List<Double> after = virtualSeconds(server, ids);
    double seconds = millisSince(startNanos) / 1e3;
    double slowest = Double.MAX_VALUE;
    for (int i = 0; i < ids.size(); i++) {
      slowest = Math.min(slowest, (after.get(i) - before.get(i)) / seconds);
    }
    report(
        SANDBOXES + " sandboxes of 5 nodes at 1x, 4 GB heap",
        "slowest at %.2fx, %.2f cores, %,d MB",
        slowest,
        cores,
        server.residentMegabytes());
  }

  private static List<Double> virtualSeconds(BenchmarkServer server, List<String> ids)
      throws IOException, InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (String id : ids) {
      JsonNode sandbox = server.api().get("/api/sandboxes/" + id);
      if (sandbox.has("limit")) {
        throw new IOException("a memory budget paused a sandbox: " + sandbox);
      }
      seconds.add(sandbox.path("virtualSeconds").asDouble());
    }
    return seconds;
  }

  /**
   * Measures commands under many observers, and checks that a replay without them has the same
   * trace hash.
   */
  private void measureUnderObservers(BenchmarkServer server)
      throws IOException, InterruptedException {
    String watched = createSandbox(server, 7, 10);
    for (int i = 0; i < STREAMS; i++) {
      CompletableFuture<?> unused = server.api().drain("/api/sandboxes/" + watched + "/events");
    }
    String row =
        "command latency with %d streams and %d queries/s".formatted(STREAMS, QUERIES_PER_SECOND);
    report(row, Statistics.formatLatencies(commands(server, watched)));
    report(
        "trace hash on replay without observers",
        replaysIdentically(server, watched) ? "identical" : "DIVERGED");
  }

  /** The latency of each command, under concurrent metric queries. */
  private static double[] commands(BenchmarkServer server, String id)
      throws IOException, InterruptedException {
    String query =
        "/api/sandboxes/%s/prometheus/api/v1/query?query=".formatted(id)
            + "sum%20by%20(instance)%20(rate(etcd_network_peer_sent_bytes_total%5B1m%5D))";
    ScheduledExecutorService queries = Executors.newSingleThreadScheduledExecutor();
    try {
      ScheduledFuture<?> unused =
          queries.scheduleAtFixedRate(
              () -> {
                CompletableFuture<?> unusedStatus = server.api().drain(query);
              },
              0,
              1_000 / QUERIES_PER_SECOND,
              TimeUnit.MILLISECONDS);
      double[] millis = new double[COMMANDS];
      for (int i = -WARM_UPS; i < COMMANDS; i++) {
        long startNanos = System.nanoTime();
        command(server, id, Math.abs(i));
        millis[Math.max(i, 0)] = millisSince(startNanos);
        TimeUnit.MILLISECONDS.sleep(50);
      }
      return millis;
    } finally {
      queries.shutdownNow();
    }
  }

  private static void command(BenchmarkServer server, String id, int number)
      throws IOException, InterruptedException {
    String line = "chaos network delay --latency " + (number % 9 + 1) + "ms --duration 200ms";
    server.api().post("/api/sandboxes/" + id + "/commands", Map.of("command", line));
  }

  private static boolean replaysIdentically(BenchmarkServer server, String watched)
      throws IOException, InterruptedException {
    server.api().post("/api/sandboxes/" + watched + "/clock", Map.of("action", "pause"));
    Path recording = Files.createTempFile("skew-watched", ".recording");
    Files.writeString(recording, server.api().text("/api/sandboxes/" + watched + "/recording"));
    Process replay =
        new ProcessBuilder("./skew", "replay", recording.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    boolean isSame = replay.waitFor() == 0;
    Files.delete(recording);
    return isSame;
  }

  private static String createSandbox(BenchmarkServer server, int seed, double speed)
      throws IOException, InterruptedException {
    return server
        .api()
        .post("/api/sandboxes", Map.of("scenario", GROUP, "seed", seed, "speed", speed))
        .path("id")
        .asText();
  }

  private static double millisSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e6;
  }

  private void report(String row, String format, Object... values) {
    table.putText(row, "measured", format, values);
  }
}
