package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.sandbox.LessonSettings;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.training.lesson.Lesson;
import dev.skew.training.lesson.LessonRun;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.lesson.LessonTools;
import dev.skew.training.lesson.Tutor;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Connects the tutor of a lesson with the run and the journal of its sandbox. */
record SandboxLesson(Sandboxes sandboxes, String id, LessonSettings settings, Lesson lesson) {

  /** Empty unless the sandbox of a request is a lesson. */
  static Optional<SandboxLesson> of(Sandboxes sandboxes, Call call) {
    return Optional.ofNullable(call.sandbox().plan().lesson())
        .map(settings -> new SandboxLesson(sandboxes, call.id(), settings, settings.read()));
  }

  /** Use it on the run's thread only. */
  Tutor tutor(SandboxRun run, ResponderActivity activity) {
    List<FaultEvent> events = run.faults().stream().map(SandboxRun.TimedFaultEvent::event).toList();
    return new Tutor(
        lesson,
        Objects.requireNonNullElse(activity.lesson(), lesson.initialState()),
        new LessonRun(
            run.monitoring(), run.nowNanos(), run.isOver(), run.request().commands(), events));
  }

  void addToolsTo(Shell shell, SandboxRun run) {
    new LessonTools(() -> tutor(run, run.shells().activity())).addTo(shell);
  }

  /** If this is not stored, the step stays open, but the output of the line is not lost. */
  CompletionStage<ResponderActivity> onLine(
      SandboxRun run, ResponderActivity activity, String line, ShellAnswer output) {
    Tutor tutor = tutor(run, activity);
    return store(tutor, tutor.afterLine(line, output), activity).exceptionally(failure -> activity);
  }

  /** Returns the activity with a state that a tutor has decided on. */
  CompletionStage<ResponderActivity> store(
      Tutor tutor, LessonState after, ResponderActivity before) {
    return after.equals(tutor.state())
        ? CompletableFuture.completedFuture(before)
        : sandboxes.ask(
            id,
            replyTo ->
                new SandboxProtocol.ChangeLesson(
                    tutor.state(), after, tutor.run().nowNanos(), replyTo));
  }
}
