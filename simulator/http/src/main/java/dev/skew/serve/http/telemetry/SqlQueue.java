package dev.skew.serve.http.telemetry;

import dev.skew.serve.http.routing.HttpProblem;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs the SQL queries of each sandbox one at a time, so that no sandbox takes more than one thread
 * and one SQL process.
 */
public final class SqlQueue {

  static final int MAX_PENDING = 16;

  private record Lane(CompletableFuture<?> last, int pending) {}

  private final Executor blocking;
  private final Map<String, Lane> lanes = new HashMap<>();

  public SqlQueue(Executor blocking) {
    this.blocking = blocking;
  }

  public synchronized <T> CompletionStage<T> submit(String sandbox, Supplier<T> query) {
    Lane lane = lanes.getOrDefault(sandbox, new Lane(CompletableFuture.completedFuture(true), 0));
    if (lane.pending() == MAX_PENDING) {
      throw HttpProblem.tooMany(
          "the sandbox has " + MAX_PENDING + " unfinished SQL queries; wait for their results");
    }
    CompletableFuture<T> result =
        lane.last().handleAsync((previous, failure) -> query.get(), blocking);
    lanes.put(sandbox, new Lane(result, lane.pending() + 1));
    return result.whenComplete((value, failure) -> finish(sandbox));
  }

  private synchronized void finish(String sandbox) {
    lanes.computeIfPresent(
        sandbox,
        (id, lane) -> lane.pending() == 1 ? null : new Lane(lane.last(), lane.pending() - 1));
  }
}
