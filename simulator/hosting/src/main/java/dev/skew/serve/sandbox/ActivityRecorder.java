package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxProtocol.AddActivity;
import dev.skew.serve.sandbox.SandboxProtocol.AddClaimOrHint;
import dev.skew.serve.sandbox.SandboxProtocol.Finish;
import dev.skew.serve.sandbox.SandboxProtocol.ForgetPerson;
import dev.skew.serve.sandbox.SandboxProtocol.SaveShell;
import dev.skew.serve.sandbox.SandboxProtocol.TickStep;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * Stores a sandbox's {@link ResponderActivity} and its final score, and erases personal data. The
 * score is stored once and covers all claims and hints; none is accepted after it.
 */
record ActivityRecorder(RunLoader loader, SandboxEffects effects, ActorSystem<?> system) {

  Effect<SandboxEvent, SandboxState> onAddActivity(SandboxState state, AddActivity request) {
    return store(state, request.event(), request.replyTo());
  }

  Effect<SandboxEvent, SandboxState> onSaveShell(SandboxState state, SaveShell request) {
    return store(state, state.handling().shells().eventOf(request), request.replyTo());
  }

  Effect<SandboxEvent, SandboxState> onAddClaimOrHint(SandboxState state, AddClaimOrHint request) {
    if (state.score() != null) {
      return effects.reject(
          request.replyTo(), Kind.CONFLICT, "the drill has ended and its score is final");
    }
    // Concurrent callers read the clock in one order and can arrive here in another.
    ClaimOrHint entry = request.entry();
    long atNanos =
        state.handling().sayings().stream()
            .mapToLong(ClaimOrHint::atNanos)
            .reduce(entry.atNanos(), Math::max);
    ClaimOrHint inOrder = new ClaimOrHint(entry.who(), atNanos, entry.claim());
    return store(state, new SandboxEvent.Said(inOrder), request.replyTo());
  }

  /** A repeated message succeeds, and is stored once. */
  Effect<SandboxEvent, SandboxState> onChangeRoom(
      SandboxState state, SandboxProtocol.ChangeRoom request) {
    if (!request.byTrainer()
        && state.handling().team().isOvertaken(request.change(), request.knownWithdrawals())) {
      return effects.reject(
          request.replyTo(), Kind.CONFLICT, "the trainer has just withdrawn a link; try again");
    }
    Room room = state.handling().room();
    Message message = request.change().message();
    if (message != null) {
      Optional<Message> earlier = room.message(message.id());
      if (earlier.isPresent()) {
        return earlier.get().text().equals(message.text())
            ? effects.reply(request.replyTo(), state.handling())
            : effects.reject(
                request.replyTo(),
                Kind.CONFLICT,
                "a different message already has this id; use a new one");
      }
      Optional<String> refusal = room.refusal(message, request.byTrainer());
      if (refusal.isPresent()) {
        return effects.reject(request.replyTo(), Kind.CONFLICT, refusal.get());
      }
    }
    return store(state, request.change(), request.replyTo());
  }

  /** After a rewind, the next request replays the run from the commands that remain. */
  Effect<SandboxEvent, SandboxState> onChangeLesson(
      SandboxState state, SandboxProtocol.ChangeLesson request) {
    if (state.plan() == null) {
      return effects.rejectAsFailedOrUnknown(request.replyTo());
    }
    LessonState stored = state.handling().lesson();
    if (stored != null && !stored.equals(request.before())) {
      return effects.reject(
          request.replyTo(), Kind.CONFLICT, "another request has changed the lesson; try again");
    }
    if (!request.after().rewindsFrom(request.before())) {
      return store(
          state,
          new SandboxEvent.LessonChanged(request.atNanos(), request.after()),
          request.replyTo());
    }
    return effects
        .store(new SandboxEvent.LessonRewound(request.after()), request.replyTo())
        .thenRun(loader::unload)
        .thenReply(request.replyTo(), rewound -> StatusReply.success(rewound.handling()));
  }

  private Effect<SandboxEvent, SandboxState> store(
      SandboxState state, SandboxEvent event, ActorRef<StatusReply<ResponderActivity>> replyTo) {
    if (state.plan() == null || loader.failure() != null) {
      return effects.rejectAsFailedOrUnknown(replyTo);
    }
    SandboxException refusal = StorageLimits.refusal(state.handling(), event);
    if (refusal != null) {
      return effects.reject(replyTo, refusal);
    }
    return effects
        .store(event, replyTo)
        .thenReply(replyTo, stored -> StatusReply.success(stored.handling()));
  }

  /** Replies once the run's checklists have been updated. */
  Effect<SandboxEvent, SandboxState> onTickStep(SandboxState state, TickStep request) {
    return effects.withRun(state, request.replyTo(), run -> storeTick(state, request, run));
  }

  private Effect<SandboxEvent, SandboxState> storeTick(
      SandboxState state, TickStep request, ActorRef<RunProtocol.Command> run) {
    SandboxEvent ticked = new SandboxEvent.Ticked(request.tick());
    SandboxException refusal = StorageLimits.refusal(state.handling(), ticked);
    if (refusal != null) {
      return effects.reject(request.replyTo(), refusal);
    }
    return effects
        .store(ticked, request.replyTo())
        .thenRun((SandboxState stored) -> run.tell(checklistUpdate(request, stored.handling())));
  }

  private static RunProtocol.Command checklistUpdate(TickStep request, ResponderActivity reply) {
    return new RunProtocol.Query<>(
        run -> {
          run.checklists().tick(request.tick());
          return reply;
        },
        request.replyTo());
  }

  Effect<SandboxEvent, SandboxState> onFinish(SandboxState state, Finish request) {
    String storedScore = state.score();
    if (storedScore != null) {
      return effects.reply(request.replyTo(), storedScore);
    }
    if (state.plan() == null) {
      return effects.rejectAsFailedOrUnknown(request.replyTo());
    }
    if (request.entryCount() != state.handling().entryCount()) {
      return effects.reject(
          request.replyTo(), Kind.CONFLICT, "a diagnosis was submitted during scoring");
    }
    return effects
        .store(new SandboxEvent.Finished(request.score()), request.replyTo())
        .thenReply(request.replyTo(), stored -> StatusReply.success(request.score()));
  }

  Effect<SandboxEvent, SandboxState> onForgetPerson(SandboxState state, ForgetPerson request) {
    PersonalRecords records = new PersonalRecords(request.name(), state);
    SandboxState anonymized = records.anonymized();
    loader.tellIfLoaded(
        new RunProtocol.Query<>(
            run -> {
              run.review().clear();
              run.shells().update(anonymized.handling());
              return run.shells().erase(records::owns);
            },
            system.ignoreRef()));
    if (anonymized.equals(state)) {
      return effects.reply(request.replyTo(), false);
    }
    return effects
        .store(new SandboxEvent.Replaced(anonymized), request.replyTo())
        .thenRun(
            (SandboxState stored) -> {
              if (records.firstSilenceNanos().isPresent()) { // The loaded run still has the name.
                loader.unload();
                loader.loadIfAdvancing(stored);
              }
            })
        .thenReply(request.replyTo(), stored -> StatusReply.success(true));
  }
}
