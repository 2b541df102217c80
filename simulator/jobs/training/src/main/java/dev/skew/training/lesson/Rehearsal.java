package dev.skew.training.lesson;

import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Plays a lesson with its own commands in a separate run, to learn what each step changes. */
public final class Rehearsal {

  private final Lesson lesson;
  private final SingleUserShell sandbox;
  private LessonState state;

  private Rehearsal(Lesson lesson, SingleUserShell sandbox) {
    this.lesson = lesson;
    this.sandbox = sandbox;
    this.state = lesson.initialState();
    new LessonTools(this::tutor).addTo(sandbox.shell());
  }

  /**
   * The reference of a lesson, which holds nothing of the run.
   *
   * @param scenario the scenario, as {@link Lesson#extend} leaves it
   */
  public static Reference play(
      Lesson lesson, Scenario scenario, AlertingConfig alerting, List<Runbook> runbooks) {
    RunRequest request =
        new RunRequest(
            scenario, lesson.seed(), lesson.setup(), OptionalLong.of(Lesson.LENGTH.toNanos()));
    try (SingleUserShell sandbox =
        new SingleUserShell(request, lesson.startNanos(), runbooks, alerting, RunListener.NONE)) {
      List<List<Reference.Expected>> steps = new Rehearsal(lesson, sandbox).playSteps();
      return step -> Optional.of(steps.get(step - 1));
    }
  }

  private List<List<Reference.Expected>> playSteps() {
    List<List<Reference.Expected>> steps = new ArrayList<>();
    for (LessonStep step : lesson.steps()) {
      if (!steps.isEmpty()) {
        finishStep();
      }
      steps.add(step.run().lines().flatMap(line -> type(line).stream()).toList());
    }
    return steps;
  }

  private List<Reference.Expected> type(String line) {
    int before = sandbox.run().performedCount();
    ShellAnswer output = sandbox.type(line);
    state = tutor().afterLine(line, output);
    return tutor().run().changesFrom(before).stream()
        .filter(Change::altersSystem)
        .map(each -> new Reference.Expected(line, each))
        .toList();
  }

  private void finishStep() {
    sandbox.type(LessonTools.WAIT);
    state = state.withNextStep(tutor().run().now());
  }

  private Tutor tutor() {
    return new Tutor(lesson, state, LessonRun.of(sandbox.bastion()), Reference.NONE);
  }
}
