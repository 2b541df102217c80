package dev.skew.serve.http.sandbox;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Runs the changes of each sandbox one at a time. Otherwise two requests could both pass a check,
 * such as that a name is free, before either is performed. Thread-safe.
 */
final class ChangeQueue {

  /** Completes when the last change of a sandbox has ended. */
  private final Map<String, CompletableFuture<Boolean>> tails = new ConcurrentHashMap<>();

  <T> CompletionStage<T> submit(String sandbox, Supplier<CompletionStage<T>> change) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    CompletionStage<Boolean> previous = tails.put(sandbox, ended);
    return (previous == null ? CompletableFuture.completedStage(true) : previous)
        .thenCompose(ready -> change.get())
        .whenComplete(
            (result, failure) -> {
              tails.remove(sandbox, ended);
              ended.complete(true);
            });
  }
}
