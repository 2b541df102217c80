package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.function.Supplier;

/** {@code kubectl rollout status}. */
final class RolloutWatch {

  /** The pods of a workload: all, those of its template, and those that serve. */
  record Counts(long total, long updated, long ready) {}

  record Progress(boolean isDone, String line) {}

  private RolloutWatch() {}

  static Progress ofDeployment(String name, int replicas, Counts pods) {
    String waiting = "";
    if (pods.updated() < replicas) {
      waiting = pods.updated() + " out of " + replicas + " new replicas have been updated...";
    } else if (pods.total() > pods.updated()) {
      waiting = (pods.total() - pods.updated()) + " old replicas are pending termination...";
    } else if (pods.ready() < pods.updated()) {
      waiting = pods.ready() + " of " + pods.updated() + " updated replicas are available...";
    }
    return waiting.isEmpty()
        ? new Progress(/* isDone= */ true, "deployment \"" + name + "\" successfully rolled out")
        : new Progress(
            false, "Waiting for deployment \"" + name + "\" rollout to finish: " + waiting);
  }

  /**
   * @param partition the first ordinal that is updated
   */
  static Progress ofStatefulSet(int replicas, int partition, Counts pods) {
    if (pods.ready() < replicas) {
      return new Progress(
          /* isDone= */ false, "Waiting for " + (replicas - pods.ready()) + " pods to be ready...");
    }
    return pods.updated() < replicas - partition
        ? new Progress(
            /* isDone= */ false,
            "Waiting for partitioned roll out to finish: %d out of %d new pods have been updated..."
                .formatted(pods.updated(), replicas - partition))
        : new Progress(
            /* isDone= */ true,
            "partitioned roll out complete: " + pods.updated() + " new pods have been updated...");
  }

  /**
   * Prints each new line of progress.
   *
   * @param limit applies without {@code --timeout}
   */
  static Turn run(Request request, Duration limit, Supplier<Progress> progress) {
    return watch(request, progress, "", request.deadlineNanos(limit));
  }

  private static Turn watch(
      Request request, Supplier<Progress> progress, String shown, long deadlineNanos) {
    Progress now = progress.get();
    return now.isDone() || request.args().isOff("-w")
        ? Turn.print(now.line())
        : new Turn.Output(
            ShellAnswer.of(now.line().equals(shown) ? "" : now.line()),
            () ->
                request.poll(
                    deadlineNanos,
                    "error: timed out waiting for the condition",
                    () -> watch(request, progress, now.line(), deadlineNanos)));
  }
}
