package dev.skew.serve.http.sandbox;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.runbook.TypedText;
import dev.skew.rehearse.shell.Foreground;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.RequestRouter;
import dev.skew.serve.http.telemetry.SqlQueue;
import dev.skew.serve.sandbox.CommandResult;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.SandboxSilences;
import dev.skew.serve.sandbox.ShellSessionId;
import dev.skew.serve.sandbox.ShellSessionState;
import dev.skew.serve.sandbox.ShellWait;
import dev.skew.serve.sandbox.StoredShells;
import dev.skew.training.progress.Notice;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Handles one request to a shell session in a sandbox. Changes are journaled like any command, and
 * waits follow the sandbox's virtual time.
 */
final class ShellSession {

  /** Longer than the timeout of any tool. */
  private static final long RESPONSE_TIMEOUT_NANOS = 60 * SimTime.MINUTE;

  /** After this much wall time, an interactive request returns the output so far. */
  private static final long SLICE_NANOS = 250_000_000;

  /** A non-interactive line is interrupted if the clock stays paused for this long. */
  private static final long PAUSE_TIMEOUT_NANOS = 1_000_000_000L;

  private static final String PAUSED =
      "skew: the clock is paused, so this line was interrupted while it waited. A change that it has already sent takes effect when the trainer resumes the clock.";
  private static final String UNSTORED =
      "skew: recent changes to this session and to runbook progress could not be written to the journal, and can be lost";
  private static final String UNLOADED =
      "skew: the session was unloaded, which interrupted this line; check what it has changed before you repeat it";

  /** A line is interrupted before its request times out, so that its output is not lost. */
  private static final long MAX_REQUEST_NANOS = 270_000_000_000L;

  /** The clock stops at the end of the run, so a loop that waits for a change would spin. */
  private static final int MAX_WAITS_AFTER_END = 50;

  private final DrillPacer pacer;
  private final DrillTools tools;
  private final SqlQueue sql;
  private final Call call;
  private final @Nullable ShellSessionId id;
  private final boolean isInteractive;
  private final long startWallNanos = System.nanoTime();
  private final LineEffects effects = new LineEffects();
  private ResponderActivity activity;
  private int waitsAfterEnd;
  private @Nullable ShellSessionState session;

  /** The messages that precede the output. */
  private ShellAnswer earlierNotes = ShellAnswer.NOTHING;

  /** False for a request that only reads the prompt, so that it does not store an empty session. */
  private boolean hasChanges;

  /**
   * The reply to a request.
   *
   * @param output the output since the previous reply
   * @param isRunning whether the command continues
   * @param notices since the previous reply
   */
  record ShellReply(
      ShellAnswer output,
      String prompt,
      boolean hasExited,
      boolean isRunning,
      List<Notice> notices,
      long nowNanos,
      boolean isOver) {

    ShellReply withNotes(ShellAnswer before, ShellAnswer after) {
      return new ShellReply(
          before.then(output).then(after).withExitCode(output.exitCode()),
          prompt,
          hasExited,
          isRunning,
          notices,
          nowNanos,
          isOver);
    }
  }

  /**
   * @param id null for a session of one line
   * @param isInteractive whether a command that waits is returned in parts
   */
  ShellSession(
      DrillPacer pacer,
      DrillTools tools,
      SqlQueue sql,
      @Nullable ShellSessionId id,
      boolean isInteractive) {
    this.pacer = pacer;
    this.tools = tools;
    this.sql = sql;
    this.call = tools.call();
    this.id = id;
    this.isInteractive = isInteractive;
    this.activity = call.sandbox().activity();
  }

  CompletionStage<ShellReply> execute(String line) {
    return tools
        .record(line.equals(Foreground.CTRL_C) ? "" : line)
        .thenCompose(
            current -> {
              activity = current;
              return call.query(run -> start(run, line));
            })
        .thenCompose(Function.identity())
        .thenCompose(this::handleTurn);
  }

  /** What the line of this request has done so far. */
  LineEffects effects() {
    return effects;
  }

  /** A line that cannot finish at once is first stored as running. */
  private CompletionStage<Turn> start(SandboxRun run, String line) {
    takeEarlierNotes(run, !line.isBlank());
    terminal(run).begin(line);
    Turn turn = terminal(run).shell().type(line);
    return turn instanceof Turn.Done
        ? CompletableFuture.completedFuture(turn)
        : save(run).thenApply(isStored -> turn);
  }

  private void takeEarlierNotes(SandboxRun run, boolean runsLine) {
    earlierNotes = terminal(run).takeNotes();
    hasChanges = runsLine || terminal(run).shell().isBusy() || !earlierNotes.chunks().isEmpty();
  }

  /** Reads the session on the run's thread, and completes with whether it is stored. */
  private CompletionStage<Boolean> save(SandboxRun run) {
    StoredShells.Session saved = hasChanges ? terminal(run).save() : null;
    List<TypedText> typed = run.checklists().typed();
    long nowNanos = run.nowNanos();
    return activity.shells().contains(saved, typed)
        ? CompletableFuture.completedFuture(true)
        : tools
            .journal()
            .tryStore(replyTo -> new SandboxProtocol.SaveShell(nowNanos, saved, typed, replyTo))
            .thenApply(
                stored -> {
                  activity = stored.orElse(activity);
                  return stored.isPresent();
                });
  }

  /** Continues the command of an earlier interactive request. */
  CompletionStage<ShellReply> resume(boolean interrupts) {
    return call.query(
            run -> {
              takeEarlierNotes(run, false);
              return terminal(run).resume();
            })
        .thenCompose(
            wait -> {
              if (wait.isEmpty()) {
                return call.query(
                        run ->
                            finish(run, ShellAnswer.NOTHING.withExitCode(earlierNotes.exitCode())))
                    .thenCompose(Function.identity());
              }
              return interrupts ? step(this::interrupt) : await(wait.get());
            });
  }

  <T> CompletionStage<T> withShell(Function<Shell, T> query) {
    return call.query(run -> query.apply(terminal(run).shell()));
  }

  private Turn interrupt(SandboxRun run) {
    return Turn.done(terminal(run).shell().cancel());
  }

  private ShellSessionState terminal(SandboxRun run) {
    if (session == null) {
      session = run.shells().open(id, activity, shell -> setUp(shell, run));
    }
    run.shells().update(activity);
    return session;
  }

  private void setUp(Shell shell, SandboxRun run) {
    SandboxLesson.of(call)
        .ifPresentOrElse(lesson -> lesson.addToolsTo(shell, run), () -> tools.addTo(shell));
    shell.shareThread(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
  }

  /** A line must not continue in a session that the current run does not have. */
  private boolean isUnloaded(SandboxRun run) {
    return !run.shells().contains(terminal(run));
  }

  private void onInterrupted(String reason) {
    effects.onFailure(new SandboxException(SandboxException.Kind.UNAVAILABLE, reason));
  }

  private Turn abandon(SandboxRun run) {
    onInterrupted("the sandbox was unloaded during the request");
    return Turn.done(
        terminal(run).shell().output().then(ShellAnswer.failure(Jump.INTERRUPTED, UNLOADED)));
  }

  private CompletionStage<ShellReply> step(Function<SandboxRun, Turn> next) {
    return call.query(run -> isUnloaded(run) ? abandon(run) : next.apply(run))
        .thenCompose(this::handleTurn);
  }

  private CompletionStage<ShellReply> handleTurn(Turn turn) {
    if (turn instanceof Turn.Act act) {
      return perform(act);
    }
    if (turn instanceof Turn.Sleep sleep) {
      return call.query(SandboxRun::nowNanos)
          .thenApply(
              now ->
                  new ShellWait(now + sleep.time().toNanos(), w -> false, w -> sleep.then().get()))
          .thenCompose(wait -> await(stepped(wait, now -> wait.untilNanos())));
    }
    if (turn instanceof Turn.Tick tick) {
      return call.query(run -> new Tick(tick.runbook(), tick.step(), run.nowNanos()))
          .thenCompose(
              given ->
                  call.<ResponderActivity>ask(
                      replyTo -> new SandboxProtocol.TickStep(given, replyTo)))
          .thenCompose(stored -> step(run -> tick.then().get()));
    }
    if (turn instanceof Turn.Offload offload) {
      return sql.submit(call.id(), offload.work()).thenCompose(then -> step(run -> then.get()));
    }
    if (turn instanceof Turn.Request request && SandboxSilences.isChange(request)) {
      return changeSilences(request);
    }
    if (turn instanceof Turn.Request request) {
      return tools.skipsAhead(request)
          ? tools
              .beforeSkip(request)
              .thenCompose(
                  noted -> call.query(run -> tools.skip(request, run, activity, knownNotices(run))))
              .thenCompose(this::await)
          : tools
              .execute(request, isInteractive)
              .thenCompose(answer -> step(run -> request.then().apply(answer)));
    }
    return call.query(run -> finish(run, ((Turn.Done) turn).answer()))
        .thenCompose(Function.identity());
  }

  /** Replies once the changes of the line are stored. */
  private CompletionStage<ShellReply> finish(SandboxRun run, ShellAnswer answer) {
    ShellReply reply = reply(run, answer, false);
    CompletionStage<Boolean> saved =
        isUnloaded(run)
            ? CompletableFuture.completedFuture(false)
            : save(run).thenCombine(tellLesson(run, answer), (isStored, told) -> isStored);
    ShellAnswer notes = terminal(run).takeNotes();
    return saved.thenApply(
        isStored ->
            reply.withNotes(
                earlierNotes, isStored ? notes : notes.then(ShellAnswer.failure(0, UNSTORED))));
  }

  private CompletionStage<ResponderActivity> tellLesson(SandboxRun run, ShellAnswer answer) {
    String line = terminal(run).takeLine();
    return SandboxLesson.of(call)
        .map(lesson -> lesson.onLine(run, activity, line, answer))
        .orElseGet(() -> CompletableFuture.completedFuture(activity));
  }

  private CompletionStage<ShellReply> changeSilences(Turn.Request request) {
    return tools
        .changeSilences(request)
        .thenCompose(id -> tools.activity().thenAccept(now -> activity = now).thenApply(any -> id))
        .thenApply(ShellAnswer::of)
        .exceptionally(failure -> ShellAnswer.failure(1, "amtool: error: " + reason(failure)))
        .thenCompose(answer -> step(run -> request.then().apply(answer)));
  }

  /** An interactive client polls for notices; other clients receive them only in replies. */
  private int knownNotices(SandboxRun run) {
    return isInteractive ? run.notices(activity).size() : terminal(run).sentNotices();
  }

  private ShellWait stepped(ShellWait wait, LongUnaryOperator next) {
    return DrillPacer.skipsWaits(call) ? wait.skipping(next) : wait;
  }

  private ShellReply reply(SandboxRun run, ShellAnswer output, boolean isRunning) {
    ShellSessionState terminal = terminal(run);
    return new ShellReply(
        terminal.unsent(output),
        terminal.shell().prompt(),
        terminal.shell().hasExited(),
        isRunning,
        isInteractive ? List.of() : terminal.unsent(run.notices(activity)),
        run.nowNanos(),
        run.isOver());
  }

  private CompletionStage<ShellReply> perform(Turn.Act act) {
    return submit(act)
        .handle(
            (result, failure) -> {
              if (failure != null) {
                effects.onFailure(failure);
                return step(run -> act.then().apply(Outcome.refused(reason(failure))));
              }
              Outcome outcome = Outcome.of(result.outcome());
              effects.onPerformed(act, outcome);
              return act.isAnswered()
                  ? await(waitForResponse(act, result))
                  : step(run -> act.then().apply(outcome));
            })
        .thenCompose(Function.identity());
  }

  private CompletionStage<CommandResult> submit(Turn.Act act) {
    try {
      if (act.isInjection()) { // Operator tools need no authorization; only fault injection does.
        call.role().authorize(act.line());
      }
    } catch (HttpProblem problem) {
      return CompletableFuture.failedFuture(problem);
    }
    boolean isInjection = act.isInjection() && call.isTrainer();
    return call.ask(
        replyTo ->
            new SandboxProtocol.Execute(
                UUID.randomUUID().toString(),
                act.line(),
                isInjection,
                !call.isTrainer(),
                call.name(),
                typedByTrainee(),
                OptionalLong.empty(),
                replyTo));
  }

  /** Trainees see these lines, and one of the trainer can also inject a fault. */
  private String typedByTrainee() {
    return call.sandbox().plan().isDrill() && !call.isTrainer() && session != null
        ? ResponderActivity.Line.shortened(session.line())
        : "";
  }

  /** Each skip is journaled, so they double in length, from 10 ms up to a second. */
  private ShellWait waitForResponse(Turn.Act act, CommandResult result) {
    ShellWait wait =
        new ShellWait(
            result.atNanos() + RESPONSE_TIMEOUT_NANOS,
            run -> run.responseTo(result.index()).isPresent(),
            run -> {
              Outcome outcome =
                  run.responseTo(result.index())
                      .map(answer -> Outcome.of(List.of(answer)))
                      .orElseGet(() -> Outcome.of(result.outcome()));
              effects.onAnswered(act, outcome);
              return act.then().apply(outcome);
            });
    return stepped(
        wait,
        now ->
            now
                + Math.min(
                    Math.max(now - result.atNanos(), 10 * SimTime.MILLISECOND), SimTime.SECOND));
  }

  static String reason(Throwable failure) {
    return String.valueOf(RequestRouter.causeOf(failure).getMessage());
  }

  /** The next turn, a reply with the output so far, or neither. */
  private record PollResult(@Nullable Turn turn, @Nullable ShellReply partial, long nowNanos) {}

  private CompletionStage<ShellReply> await(ShellWait wait) {
    return await(wait, System.nanoTime());
  }

  private CompletionStage<ShellReply> await(ShellWait wait, long sinceWallNanos) {
    return (wait.isCancelable() ? tools.activity() : CompletableFuture.completedStage(activity))
        .thenAccept(current -> activity = current)
        .thenCompose(updated -> call.isShutOut())
        .thenCompose(
            isShutOut -> isShutOut ? step(this::interrupt) : keepWaiting(wait, sinceWallNanos));
  }

  private CompletionStage<ShellReply> keepWaiting(ShellWait wait, long sinceWallNanos) {
    return call.query(run -> poll(run, wait, sinceWallNanos))
        .thenCompose(
            polled -> {
              if (polled.turn() != null) {
                return handleTurn(polled.turn());
              }
              if (polled.partial() != null) {
                return CompletableFuture.completedFuture(polled.partial());
              }
              ShellWait next = wait.at(polled.nowNanos());
              if (next.skippingToNanos() > wait.skippingToNanos()) {
                return pacer.skipTo(call, next.skippingToNanos()).thenCompose(pace -> await(next));
              }
              return pacer.whileAdvancing(
                  call,
                  polled.nowNanos(),
                  wait.skip() != null,
                  moved -> moved ? await(wait) : await(wait, sinceWallNanos));
            });
  }

  private PollResult poll(SandboxRun run, ShellWait wait, long sinceWallNanos) {
    if (isUnloaded(run)) {
      return new PollResult(abandon(run), null, run.nowNanos());
    }
    boolean isDone = wait.isDone(run);
    boolean isPaused = !isDone && run.isPaused() && !wait.isSkipDue(run.nowNanos());
    long wallNanos = System.nanoTime();
    if ((run.isOver() && ++waitsAfterEnd > MAX_WAITS_AFTER_END)
        || wallNanos - startWallNanos > MAX_REQUEST_NANOS) {
      onInterrupted("the request timed out while it waited for virtual time to pass");
      return new PollResult(interrupt(run), null, run.nowNanos());
    }
    if (isInteractive && wallNanos - startWallNanos > SLICE_NANOS) {
      terminal(run).suspend(wait);
      terminal(run).onWaiting(isPaused);
      ShellReply partial =
          reply(run, terminal(run).shell().output(), true)
              .withNotes(earlierNotes, terminal(run).takeNotes());
      return new PollResult(null, partial, run.nowNanos());
    }
    if (isPaused && wallNanos - sinceWallNanos > PAUSE_TIMEOUT_NANOS) {
      onInterrupted("the clock is paused until the trainer resumes it");
      ShellAnswer answer =
          terminal(run).shell().cancel().then(ShellAnswer.failure(Jump.INTERRUPTED, PAUSED));
      return new PollResult(Turn.done(answer), null, run.nowNanos());
    }
    return new PollResult(isDone ? wait.then().apply(run) : null, null, run.nowNanos());
  }
}
