package dev.skew.benchmarks;

import dev.skew.benchmarks.Trainee.Result;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Level;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Measures a class of trainees in the application drills, on a server that has just started. */
public final class TraineesMain {

  private static final int MINUTES = 6;
  private static final int TRAINEES = 30;
  private static final long START_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The server makes up for a lag of up to a second, so a drill loses either nothing or more. */
  private static final double MAX_LOST_SECONDS = 0.5;

  private TraineesMain() {}

  /** Takes the minutes and the number of trainees. Run from the root of the checkout. */
  public static void main(String[] arguments) throws Exception {
    int minutes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : MINUTES;
    int count = arguments.length > 1 ? Integer.parseInt(arguments[1]) : TRAINEES;
    Rounds.publish("trainees", () -> measure(minutes, count));
  }

  private static Table measure(int minutes, int count)
      throws IOException, InterruptedException, ExecutionException {
    List<CourseDrill> drills = Course.standard().drills(Level.of(1));
    try (BenchmarkServer server = BenchmarkServer.start("-Xmx2g", UUID.randomUUID().toString())) {
      List<ApiClient> people = new ArrayList<>();
      for (int i = 1; i <= count; i++) {
        people.add(enroll(server.api(), "trainee-" + i));
      }
      double cpuSeconds = server.cpuSeconds();
      List<Result> results = play(people, drills, minutes);
      double cores = (server.cpuSeconds() - cpuSeconds) / (60 * minutes);

      String column = "%d trainees, %d min".formatted(count, minutes);
      Table table = summarize(results, column);
      table.putText("server CPU, mean", column, "%.2f cores", cores);
      table.putText("live heap at the end", column, "%,.0f MB", server.liveHeapBytes() / 1e6);

      if (worst(results, Result::lostSeconds) > MAX_LOST_SECONDS) {
        throw new IllegalStateException("a drill fell behind real time:\n" + table.markdown());
      }
      return table;
    }
  }

  private static ApiClient enroll(ApiClient admin, String name)
      throws IOException, InterruptedException {
    admin.send("PUT", "/api/people/" + name, Map.of("role", "trainee"));
    String token =
        admin.post("/api/people/" + name + "/tokens", Map.of()).required("token").asText();
    ApiClient person = new ApiClient(admin.base(), token);
    person.text("/api/course");
    return person;
  }

  /** Stops at the first failure. */
  private static List<Result> play(List<ApiClient> people, List<CourseDrill> drills, int minutes)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      CompletionService<Result> playing = new ExecutorCompletionService<>(threads);
      long firstNanos = System.nanoTime();
      long endNanos = firstNanos + TimeUnit.MINUTES.toNanos(minutes);
      for (int i = 0; i < people.size(); i++) {
        ApiClient person = people.get(i);
        String drill = drills.get(i % drills.size()).name();
        long startNanos = firstNanos + i * START_INTERVAL_NANOS;
        playing.submit(() -> Trainee.play(person, drill, startNanos, endNanos));
      }
      List<Result> results = new ArrayList<>();
      while (results.size() < people.size()) {
        results.add(playing.take().get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  private static Table summarize(List<Result> results, String column) {
    Table table = new Table();
    table.putText(
        "time to first response",
        column,
        "median %.1f s, worst %.1f s",
        Statistics.median(results.stream().map(Result::firstResponseSeconds).toList()),
        worst(results, Result::firstResponseSeconds));
    table.putText(
        "worst lag behind real time", column, "%.2f s", worst(results, Result::worstLagSeconds));
    table.putText("worst lag at the end", column, "%.2f s", worst(results, Result::lostSeconds));
    table.putText("shell command", column, latencies(results, Result::commandMillis));
    table.putText("dashboard with its charts", column, latencies(results, Result::dashboardMillis));
    table.putText(
        "trainees paged", column, "%d", results.stream().filter(Result::wasPaged).count());
    return table;
  }

  private static double worst(List<Result> results, ToDoubleFunction<Result> figure) {
    return results.stream().mapToDouble(figure).max().orElseThrow();
  }

  private static String latencies(List<Result> results, Function<Result, List<Double>> millis) {
    return Statistics.formatLatencies(
        results.stream().map(millis).flatMap(List::stream).mapToDouble(each -> each).toArray());
  }
}
