package dev.skew.serve.cli.drill;

import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStatus;
import dev.skew.training.live.Session;
import dev.skew.training.live.Training;
import java.util.Map;

/** A lesson on a server, which keeps the learner's place. */
final class RemoteLesson implements Training.OpenLesson {

  private final RemoteSandbox sandbox;
  private final boolean isResumed;
  private volatile RemoteShell shell;

  RemoteLesson(RemoteSandbox sandbox, boolean isResumed) {
    this.isResumed = isResumed;
    this.sandbox = sandbox;
    this.shell = new RemoteShell(sandbox);
  }

  @Override
  public Session shell() {
    return shell;
  }

  @Override
  public boolean isResumed() {
    return isResumed;
  }

  @Override
  public boolean keepsPlace() {
    return true;
  }

  @Override
  public LessonStatus status() {
    return LessonStatus.read(sandbox.get("/lesson"));
  }

  @Override
  public LessonStatus move(LessonMove move) {
    LessonStatus status =
        LessonStatus.read(
            sandbox.post(
                "/lesson",
                Map.of(
                    "action",
                    move.action().label(),
                    "step",
                    move.step(),
                    "answer",
                    move.answer())));
    if (move.action() == LessonMove.Action.BACK) {
      shell = new RemoteShell(sandbox);
    }
    return status;
  }

  @Override
  public void close() {}
}
