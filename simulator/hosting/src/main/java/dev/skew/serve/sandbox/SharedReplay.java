package dev.skew.serve.sandbox;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The latest result of one kind of replay of a run, which all members of a team share. Use it on
 * the run's thread only.
 */
public final class SharedReplay<R> {
  private record Shared<R>(Object inputs, CompletableFuture<R> result) {}

  private @Nullable Shared<R> latest;

  /**
   * Starts a replay, unless the latest has equal inputs and has not failed.
   *
   * @param inputs what can change the result
   */
  public CompletionStage<R> of(Object inputs, Supplier<CompletableFuture<R>> replay) {
    if (latest == null
        || !inputs.equals(latest.inputs())
        || latest.result().isCompletedExceptionally()) {
      latest = new Shared<>(inputs, replay.get());
    }
    return latest.result();
  }

  void clear() {
    latest = null;
  }
}
