package dev.skew.training.lesson;

import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.rehearse.runbook.TypedText;
import dev.skew.rehearse.shell.ShellAnswer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Judges the current step of a lesson at one moment. Its caller keeps the state and the run. */
public record Tutor(Lesson lesson, LessonState state, LessonRun run) {

  /** The port of an {@code instance} label, which a learner may leave out. */
  private static final Pattern PORT = Pattern.compile("^([a-z][\\w.-]*):\\d+$");

  /**
   * The outcome of a move.
   *
   * @param state unchanged if the move was refused
   * @param feedback why it was refused; otherwise empty
   */
  public record Reply(LessonState state, String feedback) {}

  private record Assessment(Stage stage, String problem) {}

  public LessonStep step() {
    return lesson.steps().get(state.step() - 1);
  }

  public Stage stage() {
    return assess().stage;
  }

  public LessonStatus status() {
    Assessment found = assess();
    return new LessonStatus(
        Outline.of(lesson),
        lesson.steps().stream().map(LessonStep::title).toList(),
        state.step(),
        found.stage,
        page(found.stage),
        found.problem,
        state.rewinds());
  }

  /** The state after a shell line has ended. */
  public LessonState afterLine(String line, ShellAnswer output) {
    return state.lineNanos() == null && step().goal().isMetBy(line, output)
        ? state.withLine(run.nowNanos())
        : state;
  }

  public Reply reply(LessonMove move) {
    if (move.action() != LessonMove.Action.BACK && move.step() != state.step()) {
      return refuse("The lesson is at step %d now.".formatted(state.step()));
    }
    return switch (move.action()) {
      case ANSWER -> answer(move.answer());
      case NEXT -> next();
      case BACK -> back(move.step());
    };
  }

  private Reply answer(String typed) {
    Stage stage = stage();
    if (stage != Stage.ANSWER) {
      return refuse(stage.advice());
    }
    Question question = step().question().orElseThrow();
    Optional<Question.Choice> chosen = choice(typed);
    if (chosen.isEmpty() && !question.choices().isEmpty()) {
      return refuse("Answer with the letter of a choice.");
    }

    String given = chosen.map(Question.Choice::letter).orElse(typed);
    return question.answers(run).stream()
        .filter(each -> areSame(each, given))
        .findFirst()
        .map(accepted -> new Reply(state.withAnswer(accepted), ""))
        .orElseGet(
            () ->
                refuse(
                    "Not quite. "
                        + chosen
                            .map(Question.Choice::why)
                            .orElse("Look again, or ask for the command.")));
  }

  private Optional<Question.Choice> choice(String typed) {
    return step().question().stream()
        .flatMap(each -> each.choices().stream())
        .filter(each -> areSame(each.letter(), typed) || areSame(each.text(), typed))
        .findFirst();
  }

  private static boolean areSame(String one, String other) {
    return canonical(one).equals(canonical(other));
  }

  /** An answer without what a learner may vary: case, spacing, quotes, a period and a port. */
  public static String canonical(String answer) {
    String plain = TypedText.normalize(answer.replaceAll("[\"'`]", "")).replaceFirst("\\.$", "");
    return PORT.matcher(plain).replaceFirst("$1");
  }

  private Reply next() {
    Stage stage = stage();
    if (!stage.hasPassed()) {
      return refuse(stage.advice());
    }
    boolean isLast = state.step() == lesson.steps().size();
    LessonState.Start now = new LessonState.Start(run.nowNanos(), run.commands().size());
    return new Reply(isLast ? state.finished() : state.withNextStep(now), "");
  }

  private Reply back(int step) {
    return step < 1 || step > state.step()
        ? refuse("You can go back to a step from 1 to %d.".formatted(state.step()))
        : new Reply(state.backTo(step), "");
  }

  private Reply refuse(String reason) {
    return new Reply(state, reason);
  }

  private Assessment assess() {
    try {
      Stage stage = state.isFinished() ? Stage.FINISHED : stageOfStep();
      boolean needsRun = stage == Stage.ACT || stage == Stage.WAIT;
      return needsRun && run.isOver()
          ? new Assessment(
              Stage.STUCK,
              "The simulation has ended, because its time ran out or it violated an invariant.")
          : new Assessment(stage, "");
    } catch (PromqlQueryException e) {
      return new Assessment(Stage.STUCK, "A query of this lesson failed: " + e.getMessage());
    }
  }

  private Stage stageOfStep() {
    OptionalLong acted = actedNanos();
    if (acted.isEmpty()) {
      return Stage.ACT;
    }
    if (step().goal().effect().filter(each -> !run.hasShown(each, acted.getAsLong())).isPresent()) {
      return Stage.WAIT;
    }
    if (step().question().isEmpty() || !state.answer().isEmpty()) {
      return Stage.PASSED;
    }
    return step().question().get().answers(run).isEmpty() ? Stage.WAIT : Stage.ANSWER;
  }

  /** When the last action of the goal was done; the start of the step if it has none. */
  private OptionalLong actedNanos() {
    Goal goal = step().goal();
    if (goal.needsLine() && state.lineNanos() == null) {
      return OptionalLong.empty();
    }
    long typedNanos = Objects.requireNonNullElse(state.lineNanos(), state.start().atNanos());
    if (goal.did().isEmpty()) {
      return OptionalLong.of(typedNanos);
    }
    return run.performedNanos(goal.did().get(), state.start().commands()).stream()
        .map(at -> Math.max(at, typedNanos))
        .findFirst();
  }

  private LessonStatus.Page page(Stage stage) {
    LessonStep step = step();
    Optional<Question> asked =
        step.question().filter(each -> stage == Stage.ANSWER || stage.hasPassed());
    List<LessonStatus.Option> options =
        asked.stream()
            .flatMap(each -> each.choices().stream())
            .map(each -> new LessonStatus.Option(each.letter(), each.text()))
            .toList();

    return new LessonStatus.Page(
        step.text(),
        step.view(),
        step.run(),
        step.explain(),
        asked.map(Question::text).orElse(""),
        options,
        stage.hasPassed() ? conclusion() : "");
  }

  /** Repeats the accepted answer, to which the texts after it refer. */
  private String conclusion() {
    String answer =
        choice(state.answer())
            .map(each -> each.text() + "\n\n" + each.why())
            .orElseGet(() -> PORT.matcher(state.answer()).replaceFirst("$1"));
    return ((answer.isEmpty() ? "" : "Your answer: " + answer) + "\n\n" + step().then()).strip();
  }
}
