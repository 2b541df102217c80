package dev.skew.serve.sandbox;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxProtocol.Cancel;
import dev.skew.serve.sandbox.SandboxProtocol.Execute;
import dev.skew.serve.sandbox.SandboxProtocol.Held;
import dev.skew.serve.sandbox.SandboxProtocol.IsOver;
import dev.skew.serve.sandbox.SandboxProtocol.LimitReached;
import dev.skew.serve.sandbox.SandboxProtocol.Progress;
import dev.skew.serve.sandbox.SandboxProtocol.Query;
import dev.skew.serve.sandbox.SandboxProtocol.SetPace;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Keeps a sandbox's run in agreement with its journal: commands and changes of pace are stored
 * before the run sees them.
 *
 * <p>A command takes three steps. The run is held and reports its virtual time, the command is
 * stored with that time, and the run executes it. Each hold of the current run ends with exactly
 * one execution, cancellation or release. A caller that gets no reply can retry with the same ID.
 */
record RunControl(RunLoader loader, SandboxEffects effects, ActorSystem<?> system) {

  Effect<SandboxEvent, SandboxState> onExecute(SandboxState state, Execute command) {
    return effects.withRun(
        state,
        command.replyTo(),
        run ->
            isStored(state, command)
                ? replyToDuplicate(state, command, run)
                : effects.forward(run, new RunProtocol.Hold(command)));
  }

  Effect<SandboxEvent, SandboxState> onCancel(SandboxState state, Cancel cancel) {
    return effects.withRun(
        state, cancel.replyTo(), run -> effects.forward(run, new RunProtocol.Hold(cancel)));
  }

  Effect<SandboxEvent, SandboxState> onHeld(SandboxState state, Held held) {
    return held.change() instanceof Cancel cancel
        ? cancel(state, cancel, held)
        : execute(state, (Execute) held.change(), held);
  }

  private Effect<SandboxEvent, SandboxState> cancel(SandboxState state, Cancel cancel, Held held) {
    ActorRef<RunProtocol.Command> run = held.runActor();
    if (!loader.isCurrent(run)) {
      return onCancel(state, cancel);
    }
    int index = state.indexOf(cancel.id());
    if (index < 0 || state.commands().get(index).command().atNanos() <= held.atNanos()) {
      run.tell(RunProtocol.Release.RELEASE);
      boolean isRepeated =
          state.canceled().stream().anyMatch(each -> each.id().equals(cancel.id()));
      return effects.reply(cancel.replyTo(), isRepeated);
    }
    return effects
        .store(new SandboxEvent.CommandCanceled(cancel.id()), cancel.replyTo())
        .thenRun(() -> run.tell(new RunProtocol.Cancel(index)))
        .thenReply(cancel.replyTo(), stored -> StatusReply.success(true));
  }

  private Effect<SandboxEvent, SandboxState> execute(
      SandboxState state, Execute command, Held held) {
    ActorRef<RunProtocol.Command> run = held.runActor();
    if (!loader.isCurrent(run)) { // The run was unloaded in the meantime.
      return onExecute(state, command);
    }
    if (isStored(state, command)) { // A concurrent duplicate was stored first.
      run.tell(RunProtocol.Release.RELEASE);
      return replyToDuplicate(state, command, run);
    }
    long atNanos = command.atNanos().orElse(held.atNanos());
    SandboxException refusal =
        atNanos < held.atNanos()
            ? tooLate(atNanos, held.atNanos())
            : StorageLimits.refusal(state, command);
    if (refusal != null) {
      run.tell(RunProtocol.Release.RELEASE);
      return effects.reject(command.replyTo(), refusal);
    }
    SandboxEvent.CommandGiven given =
        new SandboxEvent.CommandGiven(
            command.id(),
            atNanos,
            command.line(),
            command.byTrainer(),
            command.by(),
            command.typed());
    SandboxEvent event =
        atNanos > held.atNanos() ? new SandboxEvent.CommandScheduled(given) : given;
    RunProtocol.Execute execute = new RunProtocol.Execute(given.toCommand(), command.replyTo());
    return effects.store(event, command.replyTo()).thenRun(() -> run.tell(execute));
  }

  private static SandboxException tooLate(long atNanos, long nowNanos) {
    return new SandboxException(
        Kind.MALFORMED,
        "at must not be before the current time (%s s), got %s s"
            .formatted(JsonNumbers.seconds(nowNanos), JsonNumbers.seconds(atNanos)));
  }

  private static boolean isStored(SandboxState state, Execute command) {
    return state.commandWith(command.id()).isPresent();
  }

  private Effect<SandboxEvent, SandboxState> replyToDuplicate(
      SandboxState state, Execute command, ActorRef<RunProtocol.Command> run) {
    StoredCommand first = state.commandWith(command.id()).orElseThrow();
    TimedCommand stored = first.command();
    if (!stored.line().equals(command.line())
        || command.atNanos().orElse(stored.atNanos()) != stored.atNanos()) {
      // The message omits the stored command, which may reveal a fault.
      return effects.reject(
          command.replyTo(),
          Kind.CONFLICT,
          "a different command already has the id " + command.id());
    }
    int index = state.indexOf(first.id());
    if (index < 0) {
      return effects.reply(command.replyTo(), CommandResult.ofCanceled(stored));
    }
    return effects.forward(
        run,
        new RunProtocol.Query<>(loaded -> loaded.commands().resultOf(index), command.replyTo()));
  }

  Effect<SandboxEvent, SandboxState> onQuery(SandboxState state, Query<?> query) {
    return effects.withRun(
        state, query.replyTo(), run -> effects.forward(run, query.forRunActor()));
  }

  Effect<SandboxEvent, SandboxState> onIsOver(SandboxState state, IsOver request) {
    return onQuery(state, new Query<>(SandboxRun::isOver, request.replyTo()));
  }

  Effect<SandboxEvent, SandboxState> onSetPace(SandboxState state, SetPace request) {
    return effects.withRun(
        state,
        request.replyTo(),
        run -> storePace(request.change().apply(state.pace()), run, request.replyTo()));
  }

  /** The pause is stored, so that a restart does not run into the limit again. */
  Effect<SandboxEvent, SandboxState> onLimitReached(SandboxState state, LimitReached limited) {
    if (!loader.isCurrent(limited.runActor()) || state.pace().state() == Pace.State.PAUSED) {
      return effects.none();
    }
    return storePace(state.pace().paused(), limited.runActor(), system.ignoreRef());
  }

  private Effect<SandboxEvent, SandboxState> storePace(
      Pace pace, ActorRef<RunProtocol.Command> run, ActorRef<StatusReply<Pace>> replyTo) {
    return effects
        .store(new SandboxEvent.PaceSet(pace), replyTo)
        .thenRun(
            () -> {
              run.tell(new RunProtocol.SetPace(pace));
              replyTo.tell(StatusReply.success(pace));
            });
  }

  /** The stored time never decreases, even if a memory limit ends a replay early. */
  Effect<SandboxEvent, SandboxState> onProgress(SandboxState state, Progress progress) {
    if (!loader.isCurrent(progress.runActor())) {
      return effects.none();
    }
    long reachedNanos = Math.max(progress.atNanos(), state.reachedNanos());
    SandboxEvent reached = new SandboxEvent.Reached(reachedNanos, progress.checkpoint());
    boolean isAlreadyStored = state.with(reached).equals(state);
    return isAlreadyStored ? effects.none() : effects.store(reached, system.ignoreRef());
  }
}
