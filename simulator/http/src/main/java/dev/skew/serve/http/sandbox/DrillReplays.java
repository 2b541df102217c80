package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.training.DrillJob;
import dev.skew.training.ReviewDepth;
import dev.skew.training.review.Review;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The replays behind a debrief. The members of a team and the stored debrief share those that take
 * a {@link SandboxRun}, which must be called on its thread.
 *
 * @param blocking runs the replays
 */
public record DrillReplays(BudgetedRunner runner, Executor blocking) {

  /** Admits a replay that cannot be shared, and returns the action to run at its end. */
  interface Admission {
    Admission FREE = () -> () -> {};

    Runnable acquire();
  }

  /** What can change in the drill of a sandbox. */
  private record Play(List<TimedCommand> commands, OptionalLong untilNanos, DrillLog log) {

    static Play of(SandboxDrill drill) {
      RunRequest run = drill.request().run();
      return new Play(run.commands(), run.untilNanos(), drill.log());
    }
  }

  CompletionStage<List<ShellLine>> reference(
      SandboxRun run, SandboxDrill drill, Admission admission) {
    return run.referencePath()
        .of(
            drill.request().run().seed(),
            () -> start(admission, () -> DrillJob.referencePath(drill.request())));
  }

  CompletionStage<Review> timeline(SandboxRun run, SandboxDrill drill, Admission admission) {
    return run.review()
        .of(Play.of(drill), () -> start(admission, () -> review(drill, ReviewDepth.TIMELINE)));
  }

  /** Blocks. */
  Review review(SandboxDrill drill, ReviewDepth depth) {
    return DrillJob.review(drill.request(), drill.log(), depth, runner);
  }

  private <R> CompletableFuture<R> start(Admission admission, Supplier<R> replay) {
    Runnable release = admission.acquire();
    return CompletableFuture.supplyAsync(replay, blocking)
        .whenComplete((result, failure) -> release.run());
  }
}
