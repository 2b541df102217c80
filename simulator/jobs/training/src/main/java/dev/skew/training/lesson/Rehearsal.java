package dev.skew.training.lesson;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import java.util.ArrayList;
import java.util.List;

/** Plays a lesson in a separate run, to learn what its commands or a learner's lead to. */
final class Rehearsal {

  private final Lesson lesson;
  private final SingleUserShell sandbox;
  private final Reference reference;
  private LessonState state;

  Rehearsal(Lesson lesson, SingleUserShell sandbox, LessonState state, Reference reference) {
    this.lesson = lesson;
    this.sandbox = sandbox;
    this.reference = reference;
    this.state = state;
    new LessonTools(this::tutor).addTo(sandbox.shell());
  }

  boolean passesByWaiting() {
    sandbox.type(LessonTools.WAIT);
    Stage stage = tutor().stage();
    return stage == Stage.ANSWER || stage.hasPassed();
  }

  /** Types the commands of all steps, and returns what each step changes. */
  List<List<Reference.Expected>> playSteps() {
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
    return new Tutor(lesson, state, LessonRun.of(sandbox.bastion()), reference);
  }
}
