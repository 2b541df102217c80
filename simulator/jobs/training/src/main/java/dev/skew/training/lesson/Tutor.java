package dev.skew.training.lesson;

import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.rehearse.shell.ShellAnswer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Judges the current step of a lesson at one moment. Its caller keeps the state and the run. */
public record Tutor(Lesson lesson, LessonState state, LessonRun run, Reference reference) {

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

  /** What the step needs next. */
  String advice() {
    Assessment found = assess();
    return found.stage == Stage.ACT && !found.problem.isEmpty()
        ? found.problem
        : found.stage.advice();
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
        found.stage == Stage.FINISHED ? Optional.empty() : new Slips(this, found.stage).find(),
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
      return refuse(advice());
    }
    Question question = step().question().orElseThrow();
    return question.choices().isEmpty() ? answerInWords(question, typed) : choose(question, typed);
  }

  private Reply answerInWords(Question question, String typed) {
    Answers.Verdict verdict = Answers.judge(typed, question.answers(run), question.text());
    String advice =
        verdict.isUnclear()
            ? "That can be read in several ways. Give one answer, without other words."
            : "Not quite. Look again, or ask for the command.";
    return verdict
        .accepted()
        .map(accepted -> new Reply(state.withAnswer(accepted), ""))
        .orElseGet(() -> refuse(advice));
  }

  /** A choice is given by its letter, or by words that fit no other. */
  private Reply choose(Question question, String typed) {
    String letter = Answers.canonical(typed).replaceAll("[()]", "");
    List<Question.Choice> chosen =
        lettered(letter)
            .map(List::of)
            .orElseGet(
                () ->
                    question.choices().stream()
                        .filter(each -> isGivenBy(typed, each, question))
                        .toList());
    if (chosen.size() != 1) {
      return refuse("Answer with the letter of a choice.");
    }
    Question.Choice choice = chosen.get(0);
    return choice.isRight()
        ? new Reply(state.withAnswer(choice.letter()), "")
        : refuse("Not quite. " + choice.why());
  }

  private static boolean isGivenBy(String typed, Question.Choice choice, Question question) {
    return Answers.judge(typed, List.of(choice.text()), question.text()).accepted().isPresent();
  }

  private Optional<Question.Choice> lettered(String letter) {
    return step().question().stream()
        .flatMap(each -> each.choices().stream())
        .filter(each -> each.letter().equals(letter))
        .findFirst();
  }

  private Reply next() {
    Stage stage = stage();
    if (!stage.hasPassed()) {
      return refuse(advice());
    }
    boolean isLast = state.step() == lesson.steps().size();
    return new Reply(isLast ? state.finished() : state.withNextStep(run.now()), "");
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
          : new Assessment(stage, stage == Stage.ACT ? actions().remainder() : "");
    } catch (PromqlQueryException e) {
      return new Assessment(Stage.STUCK, "A query of this lesson failed: " + e.getMessage());
    }
  }

  private Stage stageOfStep() {
    OptionalLong acted = actions().doneNanos();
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

  private StepActions actions() {
    return new StepActions(step().goal(), state, run, reference);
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
        lettered(state.answer())
            .map(each -> each.text() + "\n\n" + each.why())
            .orElseGet(() -> Answers.withoutPort(state.answer()));
    return ((answer.isEmpty() ? "" : "Your answer: " + answer) + "\n\n" + step().then()).strip();
  }
}
