package dev.skew.clustertest.example;

import dev.skew.system.pekko.adapter.WorkloadAdapter;
import dev.skew.system.pekko.api.RejectedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An application for one node without a cluster, which keeps its notes in memory. */
public final class Notes implements WorkloadAdapter<Notes.Request> {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** A read has no text. */
  public record Request(String key, Optional<String> text, ActorRef<Optional<String>> replyTo) {}

  public static Behavior<Request> create() {
    return serving(Long.MAX_VALUE);
  }

  /** Stops answering for good once the wall clock has jumped by a second. */
  public static Behavior<Request> trustingTheClock() {
    return serving(1_000);
  }

  private static long clockOffsetMillis() {
    return System.currentTimeMillis() - System.nanoTime() / 1_000_000;
  }

  private static Behavior<Request> serving(long maxJumpMillis) {
    Map<String, String> notes = new HashMap<>();
    long offsetMillis = clockOffsetMillis();
    return Behaviors.receive(
        (context, request) -> {
          if (Math.abs(clockOffsetMillis() - offsetMillis) > maxJumpMillis) {
            return Behaviors.ignore();
          }
          context.getLog().info("request for {}", request.key());
          request.text().ifPresent(text -> notes.put(request.key(), text));
          request.replyTo().tell(Optional.ofNullable(notes.get(request.key())));
          return Behaviors.same();
        });
  }

  @Override
  public CompletionStage<Optional<String>> read(ActorSystem<Request> system, String key) {
    return ask(system, key, Optional.empty());
  }

  @Override
  public CompletionStage<?> write(ActorSystem<Request> system, String key, String value) {
    return value.isEmpty()
        ? CompletableFuture.failedFuture(new RejectedException("a note needs a text"))
        : ask(system, key, Optional.of(value));
  }

  private static CompletionStage<Optional<String>> ask(
      ActorSystem<Request> system, String key, Optional<String> text) {
    return AskPattern.ask(
        system, replyTo -> new Request(key, text, replyTo), TIMEOUT, system.scheduler());
  }
}
