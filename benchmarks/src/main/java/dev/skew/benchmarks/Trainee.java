package dev.skew.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One person in a drill, who sends the requests of the web UI and never repairs the fault. */
final class Trainee {

  /**
   * The seconds of each minute that are spent in the terminal; the rest is spent on the Services
   * dashboard.
   */
  private static final int TERMINAL_SECONDS = 40;

  private static final int COMMAND_SECONDS = 8;
  private static final int REFRESH_SECONDS = 5;
  private static final int WINDOW_SECONDS = 900;
  private static final int STEP_SECONDS = 15;

  private static final List<String> COMMANDS =
      List.of(
          "kubectl get pods",
          "amtool alert",
          "kubectl logs deployment/web --tail 50",
          "kubectl get events | tail -20",
          "kubectl describe deployment orders",
          "kubectl top pods",
          "kubectl rollout history deployment/cart");

  /** The columns that the web UI charts, by panel. */
  private static final Map<String, List<String>> CHARTS =
      Map.of(
          "services", List.of("rate", "errors", "p99"),
          "endpoints", List.of("errors"),
          "dependencies", List.of("errors", "p99"),
          "workers", List.of("busy"),
          "pools", List.of("in use", "timeouts"),
          "caches", List.of("hit ratio"),
          "queues", List.of("depth", "oldest"));

  /**
   * What a trainee experienced.
   *
   * @param worstLagSeconds how far a reading of the clock was behind when it arrived
   * @param lostSeconds the lag that remained at the end
   */
  record Result(
      double firstResponseSeconds,
      double worstLagSeconds,
      double lostSeconds,
      List<Double> commandMillis,
      List<Double> dashboardMillis,
      boolean wasPaged) {}

  private final ApiClient sandbox;
  private final List<Double> lagSeconds = new ArrayList<>();
  private final List<Double> commandMillis = new ArrayList<>();
  private final List<Double> dashboardMillis = new ArrayList<>();

  /** The wall time of virtual time zero, according to the most timely reading. */
  private double originSeconds = Double.POSITIVE_INFINITY;

  private long epochSeconds;
  private int notices;
  private boolean wasPaged;

  private Trainee(ApiClient sandbox) {
    this.sandbox = sandbox;
  }

  /** Starts a drill and plays it between two values of {@link System#nanoTime}. */
  static Result play(ApiClient person, String drill, long startNanos, long endNanos)
      throws IOException, InterruptedException {
    TimeUnit.NANOSECONDS.sleep(startNanos - System.nanoTime());
    String id = person.post("/api/course/attempts", Map.of("drill", drill)).required("id").asText();
    return new Trainee(person.below("/api/sandboxes/" + id)).play(startNanos, endNanos);
  }

  private Result play(long startNanos, long endNanos) throws IOException, InterruptedException {
    readClock();
    double firstResponseSeconds = millisSince(startNanos) / 1e3;
    CompletableFuture<Integer> events = sandbox.drain("/events");
    long openedNanos = System.nanoTime();
    for (int second = 0; System.nanoTime() < endNanos; second++) {
      refresh(second);
      TimeUnit.NANOSECONDS.sleep(
          openedNanos + TimeUnit.SECONDS.toNanos(second + 1L) - System.nanoTime());
      readClock();
    }
    if (events.isDone()) {
      throw new IOException("the event stream ended with status " + events.join());
    }
    readNotices();
    List<Double> latest = lagSeconds.subList(Math.max(0, lagSeconds.size() - 3), lagSeconds.size());
    return new Result(
        firstResponseSeconds,
        Collections.max(lagSeconds),
        Collections.min(latest),
        commandMillis,
        dashboardMillis,
        wasPaged);
  }

  private void readClock() throws IOException, InterruptedException {
    JsonNode clock = sandbox.get("");
    if (clock.has("limit") || !clock.required("state").asText().equals("running")) {
      throw new IOException("the drill is not running: " + clock);
    }
    double offsetSeconds = System.nanoTime() / 1e9 - clock.required("virtualSeconds").asDouble();
    originSeconds = Math.min(originSeconds, offsetSeconds);
    lagSeconds.add(offsetSeconds - originSeconds);
    epochSeconds = Instant.parse(clock.required("date").asText()).getEpochSecond();
  }

  private void refresh(int second) throws IOException, InterruptedException {
    if (second % 2 == 0) {
      sandbox.text("/alerts");
    }
    boolean isInTerminal = second % 60 < TERMINAL_SECONDS;
    if (second % REFRESH_SECONDS == 0) {
      sandbox.text("/timeline");
      if (isInTerminal) {
        sandbox.text("/runbooks");
      } else {
        readDashboard();
      }
    }
    if (isInTerminal) {
      readNotices();
      for (String path : List.of("/drill", "/map", "/runbooks/shop-triage")) {
        sandbox.text(path);
      }
      if (second % COMMAND_SECONDS == 0) {
        type(COMMANDS.get(commandMillis.size() % COMMANDS.size()));
      }
    }
  }

  private void readNotices() throws IOException, InterruptedException {
    for (JsonNode notice : sandbox.get("/notices?after=" + notices).required("notices")) {
      notices++;
      wasPaged |= notice.required("kind").asText().equals("page");
    }
  }

  private void type(String line) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    JsonNode reply =
        sandbox.post("/shell", Map.of("line", line, "session", "tab", "interactive", true));
    while (reply.path("running").asBoolean()) {
      reply = sandbox.post("/shell/continue", Map.of("session", "tab"));
    }
    commandMillis.add(millisSince(startNanos));
  }

  private void readDashboard() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    List<String> queries = new ArrayList<>();
    for (JsonNode panel : sandbox.get("/dashboards/services").required("panels")) {
      List<String> charted = CHARTS.getOrDefault(panel.required("id").asText(), List.of());
      JsonNode figures = panel.path("rows").path(0).path("figures");
      for (int i = 0; i < figures.size(); i++) {
        if (charted.contains(panel.path("columns").path(i).asText())
            && !figures.get(i).path("query").asText().isEmpty()) {
          queries.add(figures.get(i).get("query").asText());
        }
      }
    }
    if (queries.isEmpty()) {
      throw new IOException("the Services dashboard has no charts");
    }
    long end = epochSeconds - epochSeconds % STEP_SECONDS;
    for (String query : queries) {
      sandbox.below("/prometheus-virtual").range(query, end - WINDOW_SECONDS, end, STEP_SECONDS);
    }
    dashboardMillis.add(millisSince(startNanos));
  }

  private static double millisSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e6;
  }
}
