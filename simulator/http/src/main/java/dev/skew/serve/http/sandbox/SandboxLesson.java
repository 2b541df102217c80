package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.sandbox.LessonSettings;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.training.lesson.Lesson;
import dev.skew.training.lesson.LessonRun;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.lesson.LessonTools;
import dev.skew.training.lesson.Reference;
import dev.skew.training.lesson.Rehearsals;
import dev.skew.training.lesson.Tutor;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Connects the tutor of a lesson with the run and the journal of its sandbox. */
record SandboxLesson(Call call, LessonSettings settings, Lesson lesson, Source source) {

  private static final int MAX_REFERENCES = 256;

  /** The learners of a lesson share its rehearsals. An entry has its files and a few commands. */
  private static final Map<Source, Reference> REFERENCES = new ConcurrentHashMap<>();

  /**
   * The inputs that tell one rehearsal from another. A stored sandbox keeps its files, so it can
   * differ from a new one of the same lesson.
   */
  record Source(
      String lesson,
      String scenario,
      int model,
      MonitoringFiles monitoring,
      List<SandboxDefinition.RuleText> builtInRules) {

    static Source of(SandboxDefinition plan, LessonSettings settings) {
      return new Source(
          settings.text(),
          plan.scenarioText(),
          plan.model(),
          plan.monitoring(),
          plan.builtInRules());
    }
  }

  /** Empty unless the sandbox of a request is a lesson. */
  static Optional<SandboxLesson> of(Call call) {
    SandboxDefinition plan = call.sandbox().plan();
    return Optional.ofNullable(plan.lesson())
        .map(
            settings ->
                new SandboxLesson(call, settings, settings.read(), Source.of(plan, settings)));
  }

  /** Use it on the run's thread only. */
  Tutor tutor(SandboxRun run, ResponderActivity activity) {
    List<FaultEvent> events = run.faults().stream().map(SandboxRun.TimedFaultEvent::event).toList();
    return new Tutor(
        lesson,
        Objects.requireNonNullElse(activity.lesson(), lesson.initialState()),
        new LessonRun(
            run.monitoring(),
            run.premises(),
            run.nowNanos(),
            run.isOver(),
            run.request().commands(),
            events),
        reference(run));
  }

  private Reference reference(SandboxRun run) {
    if (REFERENCES.size() >= MAX_REFERENCES) {
      REFERENCES.clear();
    }
    return REFERENCES.computeIfAbsent(
        source,
        key ->
            new Rehearsals(
                lesson,
                run.request().scenario(),
                run.setup().alerting(),
                run.checklists().runbooks()));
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
        : call.ask(
            replyTo ->
                new SandboxProtocol.ChangeLesson(
                    tutor.state(), after, tutor.run().nowNanos(), replyTo));
  }
}
