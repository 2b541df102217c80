package dev.skew.serve.http.sandbox;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxProtocol;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one shell request without which a line can still run. A failed write unloads the
 * sandbox, and it cannot be loaded during an outage, so they are skipped if a probe fails.
 */
final class ShellJournal {

  private static final long PROBE_VALID_NANOS = 1_000_000_000;

  private final Supplier<CompletionStage<Boolean>> probe;
  private final Call call;
  private @Nullable CompletionStage<Boolean> isWritable;
  private long probedAtWallNanos;

  ShellJournal(Supplier<CompletionStage<Boolean>> probe, Call call) {
    this.probe = probe;
    this.call = call;
  }

  /** For a request that has just written to the journal. */
  static ShellJournal unprobed(Call call) {
    return new ShellJournal(() -> CompletableFuture.completedFuture(true), call);
  }

  /** Returns the updated activity; empty if the write was skipped or has failed. */
  CompletionStage<Optional<ResponderActivity>> tryStore(
      Function<ActorRef<StatusReply<ResponderActivity>>, SandboxProtocol.Command> request) {
    if (isWritable == null || System.nanoTime() - probedAtWallNanos > PROBE_VALID_NANOS) {
      isWritable =
          probe.get().whenComplete((result, failure) -> probedAtWallNanos = System.nanoTime());
    }
    return isWritable.thenCompose(
        canWrite ->
            canWrite
                ? call.ask(request).handle((stored, failure) -> Optional.ofNullable(stored))
                : CompletableFuture.completedFuture(Optional.empty()));
  }
}
