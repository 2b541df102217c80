package dev.skew.serve.sandbox;

import static dev.skew.kernel.Checks.check;

import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxProtocol.Idle;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the actor of a sandbox's run, and sets the entity's idle timeout. A run is
 * loaded, unloaded or failed. A failed run has no actor, and is not loaded again until the entity
 * recovers.
 */
final class RunLoader {

  /** A paused or finished run is unloaded after this long, and replayed on the next request. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  /** How long an entity without a sandbox waits for the requests in flight before it stops. */
  private static final Duration PASSIVATION_DELAY = Duration.ofSeconds(1);

  private final ActorContext<SandboxProtocol.Command> context;
  private final String id;
  private final SandboxRunFactory factory;
  private final SandboxStatus status;
  private @Nullable ActorRef<RunProtocol.Command> actor;
  private @Nullable SandboxException failure;

  RunLoader(
      ActorContext<SandboxProtocol.Command> context,
      String id,
      SandboxRunFactory factory,
      SandboxStatus status) {
    this.context = context;
    this.id = id;
    this.factory = factory;
    this.status = status;
    context.setReceiveTimeout(IDLE_TIMEOUT, Idle.IDLE);
  }

  void onRecovered(SandboxState state) {
    actor = null; // A restart after a journal failure has stopped it.
    failure = factory.problem(state).orElse(null);
    loadIfAdvancing(state);
  }

  /** A paused or finished sandbox is only loaded on first use. */
  void loadIfAdvancing(SandboxState state) {
    if (state.advances()) {
      load(state);
    }
  }

  /** The run's actor, started if necessary; null if the sandbox does not exist or has failed. */
  @Nullable ActorRef<RunProtocol.Command> load(SandboxState state) {
    boolean isLoadable = failure == null && state.plan() != null;
    check(isLoadable || actor == null, "sandbox %s has a run after its failure or deletion", id);
    if (isLoadable && actor == null) {
      context.setReceiveTimeout(IDLE_TIMEOUT, Idle.IDLE);
      actor =
          context.spawnAnonymous(
              factory.behavior(id, state, context.getSelf(), status),
              DispatcherSelector.fromConfig(SandboxRunFactory.DISPATCHER));
    }
    return actor;
  }

  /** Stops the actor, which first replies to the requests in its mailbox. */
  void unload() {
    tellIfLoaded(RunProtocol.Stop.STOP);
    actor = null;
  }

  void tellIfLoaded(RunProtocol.Command message) {
    if (actor != null) {
      actor.tell(message);
    }
  }

  /** False for an actor that has been unloaded, whose messages can still arrive. */
  boolean isCurrent(ActorRef<RunProtocol.Command> sender) {
    return sender.equals(actor);
  }

  /** Why the run cannot be loaded; null unless it has failed. */
  @Nullable SandboxException failure() {
    return failure;
  }

  /** After a temporary failure, such as a lack of memory, the next request loads the run again. */
  void onFailed(SandboxProtocol.Failed failed) {
    if (isCurrent(failed.runActor())) {
      unload();
      failure = failed.reason().kind() == Kind.UNAVAILABLE ? null : failed.reason();
      factory.alerts().onReleased(id);
    }
  }

  void onDeleted() {
    unload();
    factory.alerts().onDeleted(id);
    failure = null;
    passivateSoon();
  }

  void onEntityStopped() {
    factory.alerts().onReleased(id);
  }

  /** Shortens the idle timeout of an entity without a sandbox. */
  void passivateSoon() {
    context.setReceiveTimeout(PASSIVATION_DELAY, Idle.IDLE);
  }
}
