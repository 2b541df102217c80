package dev.skew.serve.sandbox;

import dev.skew.rehearse.simulation.OwnCodeException;
import dev.skew.serve.sandbox.RunProtocol.Command;
import dev.skew.serve.sandbox.RunProtocol.Stop;
import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Contains the failure of a run: it ends only that run, and every caller gets the reason. */
final class RunFailures {

  private RunFailures() {}

  /** Starts a behavior, or continues as {@link #failed} if that throws. */
  static Behavior<Command> guarded(
      RunSetup setup, Function<ActorContext<Command>, Behavior<Command>> start) {
    return Behaviors.setup(
        context -> {
          try {
            return start.apply(context);
          } catch (RuntimeException | AssertionError | StackOverflowError e) {
            return failed(context, setup, explain(context, e));
          }
        });
  }

  /** Notifies the entity, and rejects all requests until the entity stops the actor. */
  static Behavior<Command> failed(
      ActorContext<Command> context, RunSetup setup, SandboxException reason) {
    setup.entity().tell(new SandboxProtocol.Failed(context.getSelf(), reason));
    return Behaviors.receiveMessage(
        command -> {
          command.reject(reason);
          return command == Stop.STOP ? Behaviors.stopped() : Behaviors.same();
        });
  }

  /** The reason to give to callers. An unexpected failure is also logged. */
  static SandboxException explain(ActorContext<Command> context, Throwable failure) {
    if (failure instanceof SandboxException known) {
      return known;
    }
    Optional<OwnCodeException> ownCode = OwnCodeException.findIn(failure);
    if (ownCode.isPresent()) {
      return new SandboxException(Kind.CONFLICT, String.valueOf(ownCode.get().getMessage()));
    }
    context.getLog().error("the simulation of {} failed", context.getSelf().path(), failure);
    return new SandboxException(
        Kind.BROKEN, "the sandbox stopped with an internal error: " + failure.getMessage());
  }

  /** The reply to requests that are still waiting when the actor stops. */
  static SandboxException unloaded() {
    return new SandboxException(Kind.UNAVAILABLE, "the sandbox was unloaded; retry");
  }
}
