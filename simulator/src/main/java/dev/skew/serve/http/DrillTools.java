package dev.skew.serve.http;

import dev.skew.rehearse.course.Course;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.shell.Shell;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.serve.sandbox.Handling;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.Training;
import dev.skew.serve.sandbox.Wait;
import dev.skew.serve.sandbox.World;
import dev.skew.serve.training.Briefing;
import dev.skew.serve.training.DrillTool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The shell commands that concern the drill instead of the cluster.
 *
 * @param who the name under which claims, hints and command lines are stored
 */
record DrillTools(Sandboxes sandboxes, DrillEndpoints drill, Call call, String who) {

  void addTo(Shell shell) {
    Training training = call.sandbox().plan().training();
    for (DrillTool each : DrillTool.values()) {
      if (training != null || !each.isSelfPacedOnly()) {
        shell.delegate(each.label(), each.about(), each.usage());
      }
    }
    if (training != null && training.isStepped() && !call.isTrainer()) {
      shell.beforeTool(
          tool ->
              DrillTool.named(tool.tool()).filter(DrillTool::isSelfPacedOnly).isPresent()
                  ? Duration.ZERO
                  : Duration.ofNanos(training.stepNanos()));
    }
  }

  /** Stores a responder's line for the debrief, and returns the sandbox's current handling. */
  CompletionStage<Handling> record(String line) {
    return sandboxes
        .ask(call.id(), SandboxProtocol.Describe::new)
        .thenCompose(
            sandbox ->
                sandbox.plan().isDrill()
                        && !call.isTrainer()
                        && !line.isBlank()
                        && sandbox.handling().hasRoomForLines()
                    ? sandboxes
                        .look(call.id(), world -> typed(world, line))
                        .thenCompose(typed -> store(typed, sandbox.handling()))
                    : CompletableFuture.completedFuture(sandbox.handling()));
  }

  private Optional<Handling.Line> typed(World world, String line) {
    return world.isOver()
        ? Optional.empty()
        : Optional.of(Handling.Line.of(world.nowNanos(), who, line));
  }

  /** Diagnosis remains possible while the journal is unavailable. */
  private CompletionStage<Handling> store(Optional<Handling.Line> line, Handling before) {
    return line.isEmpty()
        ? CompletableFuture.completedFuture(before)
        : sandboxes
            .<Handling>ask(call.id(), replyTo -> new SandboxProtocol.KeepLine(line.get(), replyTo))
            .exceptionally(failure -> before);
  }

  static boolean skipsAhead(Turn.Request request) {
    return request.call().words().isEmpty()
        && DrillTool.named(request.call().tool()).filter(DrillTool::skipsAhead).isPresent();
  }

  /**
   * Begins {@code wait} or {@code finish}.
   *
   * @param knownNotices how many notices the responder has seen
   */
  static Wait skip(Turn.Request request, World world, Handling handling, int knownNotices) {
    if (request.call().tool().equals(DrillTool.FINISH.label())) {
      return new Wait(world.endNanos(), w -> false, w -> request.then().apply(ShellAnswer.NOTHING))
          .skipping(now -> Long.MAX_VALUE);
    }
    return new Wait(
            world.nowNanos() + DrillTool.LONGEST_WAIT.toNanos(),
            w -> w.notices(handling).size() > knownNotices,
            w ->
                request
                    .then()
                    .apply(
                        DrillTool.waited(w.isOver() || w.notices(handling).size() > knownNotices)))
        .skipping(now -> now + DrillTool.WAIT_STEP.toNanos());
  }

  CompletionStage<ShellAnswer> answer(Turn.Request request) {
    String tool = request.call().tool();
    DrillTool command = DrillTool.named(tool).orElse(null);
    CompletionStage<ShellAnswer> answer;
    if (command != null && request.call().words().equals(List.of("--help"))) {
      answer = now(ShellAnswer.of(command.usage()));
    } else if (command == DrillTool.CLAIM) {
      answer =
          drill
              .claim(call, who, String.join(" ", request.call().words()))
              .thenApply(claim -> ShellAnswer.of("recorded: " + claim.line()));
    } else if (command == null) {
      answer = now(ShellAnswer.failure(1, tool + ": not available in this session"));
    } else if (!request.call().words().isEmpty()) {
      answer = now(command.unexpectedArguments());
    } else if (command == DrillTool.HINT) {
      answer = drill.hint(call, who).thenApply(hint -> ShellAnswer.of(hint.text()));
    } else {
      answer = now(briefing());
    }
    return answer.exceptionally(failure -> ShellAnswer.failure(1, ShellSession.reason(failure)));
  }

  private ShellAnswer briefing() {
    Optional<Training> training = Optional.ofNullable(call.sandbox().plan().training());
    Model model = Model.of(call.sandbox().plan().model());
    return training
        .flatMap(each -> Course.of(model).find(each.drill()))
        .map(each -> ShellAnswer.of(Briefing.of(each, training.get().isSurprise()).plainText()))
        .orElseGet(() -> ShellAnswer.failure(1, "briefing: only course drills have a briefing"));
  }

  private static CompletionStage<ShellAnswer> now(ShellAnswer answer) {
    return CompletableFuture.completedFuture(answer);
  }
}
