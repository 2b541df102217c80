package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.jspecify.annotations.Nullable;

/**
 * Builds the effects of a {@link SandboxEntity}, so that each caller gets a reply even if the
 * journal or the run has failed.
 */
final class SandboxEffects {

  private final EffectFactories<SandboxEvent, SandboxState> factories;
  private final String id;
  private final RunLoader loader;
  private final MoveWaiters waiters;

  /** The caller of the latest write. An entity has at most one write in progress. */
  private @Nullable ActorRef<? extends StatusReply<?>> writer;

  SandboxEffects(
      EffectFactories<SandboxEvent, SandboxState> factories,
      String id,
      RunLoader loader,
      MoveWaiters waiters) {
    this.factories = factories;
    this.id = id;
    this.loader = loader;
    this.waiters = waiters;
  }

  /**
   * Persists an event, and remembers the caller to notify if that fails. Many events end a move of
   * the clock, so its callers are answered here.
   */
  EffectBuilder<SandboxEvent, SandboxState> store(
      SandboxEvent event, ActorRef<? extends StatusReply<?>> replyTo) {
    return storeAll(List.of(event), replyTo);
  }

  /** Stores either all of several events or none of them. */
  EffectBuilder<SandboxEvent, SandboxState> storeAll(
      List<SandboxEvent> events, ActorRef<? extends StatusReply<?>> replyTo) {
    writer = replyTo;
    return factories.persist(events).thenRun(waiters::settle);
  }

  void onPersistFailed() {
    String reason =
        "the journal is not writable and the outcome is unknown; retry, using the same id for a"
            + " command";
    SandboxException failure = new SandboxException(Kind.UNSTORED, reason);
    failure.sendTo(Objects.requireNonNull(writer));
    waiters.rejectAll(failure);
  }

  /** Loads the run and continues with its actor, or tells the caller why there is no run. */
  Effect<SandboxEvent, SandboxState> withRun(
      SandboxState state,
      ActorRef<? extends StatusReply<?>> replyTo,
      Function<ActorRef<RunProtocol.Command>, Effect<SandboxEvent, SandboxState>> next) {
    ActorRef<RunProtocol.Command> run = loader.load(state);
    return run == null ? rejectAsFailedOrUnknown(replyTo) : next.apply(run);
  }

  /** Passes a request to the run, and stores nothing. */
  Effect<SandboxEvent, SandboxState> forward(
      ActorRef<RunProtocol.Command> run, RunProtocol.Command request) {
    run.tell(request);
    return none();
  }

  <T> Effect<SandboxEvent, SandboxState> reply(ActorRef<StatusReply<T>> replyTo, T value) {
    return factories.reply(replyTo, StatusReply.success(value));
  }

  Effect<SandboxEvent, SandboxState> rejectAsFailedOrUnknown(
      ActorRef<? extends StatusReply<?>> replyTo) {
    SandboxException failure = loader.failure();
    if (failure != null) {
      return reject(replyTo, failure);
    }
    loader.passivateSoon();
    return reject(replyTo, Kind.UNKNOWN, "unknown sandbox " + id);
  }

  Effect<SandboxEvent, SandboxState> reject(
      ActorRef<? extends StatusReply<?>> replyTo, Kind kind, String reason) {
    return reject(replyTo, new SandboxException(kind, reason));
  }

  Effect<SandboxEvent, SandboxState> reject(
      ActorRef<? extends StatusReply<?>> replyTo, SandboxException reason) {
    reason.sendTo(replyTo);
    return none();
  }

  Effect<SandboxEvent, SandboxState> none() {
    return factories.none();
  }
}
