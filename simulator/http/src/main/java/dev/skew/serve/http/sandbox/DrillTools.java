package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillSession;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxEvent;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.SandboxSilences;
import dev.skew.serve.sandbox.ShellWait;
import dev.skew.training.progress.DrillTool;
import dev.skew.training.progress.WaitReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * The shell commands that concern the drill instead of the cluster.
 *
 * @param who the name under which claims, hints and command lines are stored
 */
record DrillTools(ShellJournal journal, Call call, String who) {

  /** For a request that has just written to the journal. */
  static DrillTools afterWrite(Call call, String who) {
    return new DrillTools(ShellJournal.unprobed(call), call, who);
  }

  void addTo(Shell shell) {
    AttemptSettings training = call.sandbox().plan().training();
    for (DrillTool each : DrillTool.values()) {
      if (training != null || !each.isDrillOnly()) {
        shell.delegate(each.label(), each.description(), each.usage());
      }
    }
    shell.markAsMessage(DrillTool.STATUS_UPDATE.label());
    if (training != null) {
      RoomTool.addTo(shell, training.isHosted());
    }
    if (training != null && training.isStepped() && !call.isTrainer()) {
      shell.beforeTool(
          tool ->
              DrillTool.named(tool.tool()).filter(DrillTool::isDrillOnly).isPresent()
                      || RoomTool.named(tool.tool()).isPresent()
                  ? Duration.ZERO
                  : DrillSession.pauseBefore(tool, Duration.ofNanos(training.stepNanos())));
    }
  }

  /** Stores a responder's line for the debrief, and returns the updated responder activity. */
  CompletionStage<ResponderActivity> record(String line) {
    return call.ask(SandboxProtocol.Describe::new)
        .thenCompose(
            sandbox ->
                sandbox.plan().isDrill()
                        && !call.isTrainer()
                        && !line.isBlank()
                        && sandbox.activity().hasRoomForLinesOf(who)
                    ? call.query(run -> lineIfRunning(run, line))
                        .thenCompose(typed -> store(typed, sandbox.activity()))
                    : CompletableFuture.completedFuture(sandbox.activity()));
  }

  private Optional<ResponderActivity.Line> lineIfRunning(SandboxRun run, String line) {
    return run.isOver()
        ? Optional.empty()
        : Optional.of(ResponderActivity.Line.of(run.nowNanos(), who, line));
  }

  /** Diagnosis remains possible while the journal is unavailable. */
  private CompletionStage<ResponderActivity> store(
      Optional<ResponderActivity.Line> line, ResponderActivity before) {
    return line.isEmpty()
        ? CompletableFuture.completedFuture(before)
        : journal
            .tryStore(
                replyTo ->
                    new SandboxProtocol.AddActivity(
                        new SandboxEvent.LineEntered(line.get()), replyTo))
            .thenApply(stored -> stored.orElse(before));
  }

  boolean skipsAhead(Turn.Request request) {
    boolean ownsClock = call.isTrainer() || !call.sandbox().plan().hasHost();
    return ownsClock
        && request.call().words().isEmpty()
        && DrillTool.named(request.call().tool()).filter(DrillTool::skipsAhead).isPresent();
  }

  /** Stores that the responders stop. The drill can be finished even if that fails. */
  CompletionStage<?> beforeSkip(Turn.Request request) {
    return request.call().tool().equals(DrillTool.FINISH.label())
        ? new RoomActions(call).finish()
        : CompletableFuture.completedStage(request);
  }

  /**
   * Starts {@code wait} or {@code finish}.
   *
   * @param knownNotices how many notices the responder has seen
   */
  ShellWait skip(
      Turn.Request request, SandboxRun run, ResponderActivity activity, int knownNotices) {
    if (request.call().tool().equals(DrillTool.FINISH.label())) {
      long canceledBefore = activity.room().canceledFinishes();
      Predicate<SandboxRun> isCanceled =
          w -> w.shells().activity().room().canceledFinishes() > canceledBefore;
      ShellAnswer canceled =
          ShellAnswer.failure(1, "finish: canceled, because the trainer set the clock");
      return new ShellWait(
              run.endNanos(),
              isCanceled,
              w -> request.then().apply(isCanceled.test(w) ? canceled : ShellAnswer.NOTHING))
          .skipping(now -> Long.MAX_VALUE)
          .cancelable();
    }
    long sinceNanos = run.nowNanos();
    Predicate<SandboxRun> hasNotice = w -> w.notices(activity).size() > knownNotices;
    return new ShellWait(
            sinceNanos + DrillTool.maxWait(knownNotices).toNanos(),
            hasNotice,
            w ->
                request
                    .then()
                    .apply(
                        w.isOver() || hasNotice.test(w)
                            ? ShellAnswer.NOTHING
                            : waitedSince(sinceNanos, w)))
        .skipping(now -> now + DrillTool.WAIT_STEP.toNanos());
  }

  private ShellAnswer waitedSince(long sinceNanos, SandboxRun run) {
    ResponderActivity activity = run.shells().activity();
    DrillLog log = SandboxDrill.logOf(run, call.sandbox().plan(), activity);
    return new WaitReport(
            sinceNanos,
            run.alerts(activity, run.nowNanos()),
            run.drill().stakeholders(log, run.nowNanos()).sent())
        .withoutNotice();
  }

  CompletionStage<ShellAnswer> execute(Turn.Request request, boolean isInteractive) {
    DrillActions drill = new DrillActions(call);
    String tool = request.call().tool();
    DrillTool command = DrillTool.named(tool).orElse(null);
    List<String> words = request.call().words();
    CompletionStage<ShellAnswer> result;
    if (command == DrillTool.STATUS_UPDATE) {
      result = drill.postUpdate(who, words).thenApply(posted -> ShellAnswer.of(posted.receipt()));
    } else if (command == DrillTool.CLAIM && ClaimReader.isQuestion(words)) {
      result = call.query(run -> new ClaimReader(run.request().scenario()).answer(words));
    } else if (command == DrillTool.CLAIM) {
      result =
          drill
              .claim(who, String.join(" ", words), isInteractive)
              .thenCompose(
                  claim ->
                      call.query(
                          run ->
                              ShellAnswer.of(
                                  new ClaimReader(run.request().scenario()).receipt(claim))));
    } else if (command == null) {
      result =
          RoomTool.named(tool)
              .map(each -> run(each, words))
              .orElseGet(
                  () ->
                      completed(ShellAnswer.failure(1, tool + ": not available in this session")));
    } else if (!words.isEmpty()) {
      result = completed(command.unexpectedArguments());
    } else if (command.skipsAhead()) {
      result =
          completed(
              ShellAnswer.failure(1, tool + ": only the trainer can skip ahead in a hosted drill"));
    } else if (command == DrillTool.HINT) {
      result = drill.hint(who).thenApply(hint -> ShellAnswer.of(hint.text()));
    } else {
      result = call.query(this::briefing);
    }
    return result.exceptionally(failure -> ShellAnswer.failure(1, ShellSession.reason(failure)));
  }

  /** An earlier command of the same line may have changed the room, so it is read again. */
  private CompletionStage<ShellAnswer> run(RoomTool tool, List<String> words) {
    return activity().thenCompose(current -> tool.run(words, new RoomActions(call), current));
  }

  /** The responder activity, with what has changed since the request began. */
  CompletionStage<ResponderActivity> activity() {
    return call.ask(SandboxProtocol.Describe::new).thenApply(sandbox -> sandbox.activity());
  }

  /** Makes a change of amtool, and completes with the ID of a silence that it has added. */
  CompletionStage<String> changeSilences(Turn.Request request) {
    return CompletableFuture.completedStage(SandboxSilences.changeIn(request))
        .thenApply(this::withAuthor)
        .thenCompose(call.silences()::perform);
  }

  private SilenceAction withAuthor(SilenceAction action) {
    return action instanceof SilenceAction.Add add
        ? add.withAuthor(
            call.author().nameOr(() -> Identity.unreserved("the author", add.author())))
        : action;
  }

  private ShellAnswer briefing(SandboxRun run) {
    return Optional.ofNullable(call.sandbox().plan().training())
        .map(training -> DrillStatus.briefing(training, run, false))
        .map(each -> ShellAnswer.of(each.plainText()))
        .orElseGet(() -> ShellAnswer.failure(1, "briefing: only drills have a briefing"));
  }

  private static CompletionStage<ShellAnswer> completed(ShellAnswer answer) {
    return CompletableFuture.completedFuture(answer);
  }
}
