package dev.skew.training.check;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.lesson.Answers;
import dev.skew.training.lesson.Change;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStep;
import dev.skew.training.lesson.LessonTools;
import dev.skew.training.lesson.Question;
import dev.skew.training.lesson.Reference;
import dev.skew.training.lesson.Stage;
import dev.skew.training.lesson.Tutor;
import dev.skew.training.live.LocalLesson;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plays a lesson with its own commands, and checks that no step passes without them. */
public final class LessonCheck {

  private static final String WRONG_ANSWER = "not this";

  private final LocalLesson play;
  private final Consumer<String> transcript;

  private LessonCheck(LocalLesson play, Consumer<String> transcript) {
    this.play = play;
    this.transcript = transcript;
  }

  /**
   * The first step that fails, and why; empty if the lesson can be finished.
   *
   * @param transcript receives each command with its output
   */
  public static Optional<String> failureOf(CourseLesson lesson, Consumer<String> transcript) {
    try (LocalLesson play = new LocalLesson(lesson, () -> {}, Reference.NONE)) {
      return new LessonCheck(play, transcript).playAll();
    }
  }

  private Optional<String> playAll() {
    for (FaultEvent event : play.tutor().run().events()) {
      if (event instanceof FaultEvent.Refused refused) {
        return Optional.of("setup: %s: %s".formatted(refused.line(), refused.reason()));
      }
    }
    while (stage() != Stage.FINISHED) {
      LessonStep step = play.tutor().step();
      Optional<String> failure = playIdle(step).or(() -> playCommands(step));
      if (failure.isPresent()) {
        return Optional.of("step %d, %s: %s".formatted(number(), step.title(), failure.get()));
      }
      play.move(LessonMove.next(number()));
    }
    return Optional.empty();
  }

  /** A step that asks for more than waiting must not pass through time alone. */
  private Optional<String> playIdle(LessonStep step) {
    boolean expectsAction =
        step.question().isEmpty() && !step.run().isEmpty() && !step.run().equals(LessonTools.WAIT);
    if (expectsAction && stage() == Stage.WAIT) {
      play.type(LessonTools.WAIT);
      if (!stage().hasPassed()) {
        play.move(LessonMove.back(number()));
      }
    }
    return stage().hasPassed()
        ? Optional.of("it passes without its command; add did or typed to done")
        : Optional.empty();
  }

  private Optional<String> playCommands(LessonStep step) {
    List<TypedCommand> typed = step.run().lines().map(this::type).toList();
    String shown = typed.stream().map(each -> each.answer().text()).collect(joining());
    if (stage() == Stage.WAIT) {
      type(LessonTools.WAIT);
    }
    Optional<String> failure =
        switch (stage()) {
          case ACT -> Optional.of("run does not meet typed, printed or did; " + outcome(shown));
          case WAIT ->
              Optional.of(
                  step.question().filter(Question.Stored.class::isInstance).isPresent()
                      ? "within 10 minutes after run, a promql query of the step returns nothing, or the node of its answer has no such key"
                      : "a promql query of the step returns nothing within 10 minutes after run");
          case STUCK -> Optional.of(play.status().feedback());
          case ANSWER -> playAnswers(step, shown);
          case PASSED, FINISHED -> Optional.empty();
        };
    return failure.map(each -> each + TypedCommand.failuresIn(typed));
  }

  /** What the commands of the step have changed and printed. */
  private String outcome(String shown) {
    Tutor tutor = play.tutor();
    String changes =
        tutor.run().changesFrom(tutor.state().start().commands()).stream()
            .filter(Change::altersSystem)
            .map(Change::line)
            .collect(joining("; "));
    return "it %s, and printed%s"
        .formatted(
            changes.isEmpty() ? "changed nothing" : "did %.300s".formatted(changes),
            shown.isBlank() ? " nothing" : ": %.300s".formatted(shown.strip()));
  }

  /** A fixed number can be reasoned. Any other answer is a name or a value to be looked up. */
  private static boolean isShown(Question question, List<String> answers, String shown) {
    return answers.stream()
        .anyMatch(
            each ->
                (question instanceof Question.Fixed && Answers.isNumber(each))
                    || Answers.canonical(shown).contains(Answers.canonical(each)));
  }

  private Optional<String> playAnswers(LessonStep step, String shown) {
    Question question = step.question().orElseThrow();
    List<String> answers = question.answers(play.tutor().run());
    String right = Answers.canonical(answers.get(0));
    if (question.choices().isEmpty()
        && !step.run().isEmpty()
        && !isShown(question, answers, shown)) {
      return Optional.of(
          "the output of run does not show the answer, %s; correct it, or use choices for an answer that is reasoned"
              .formatted(right));
    }
    Stream<String> wrongChoices =
        question.choices().stream().filter(each -> !each.isRight()).map(Question.Choice::letter);
    for (String wrong : Stream.concat(Stream.of("", WRONG_ANSWER), wrongChoices).toList()) {
      if (passesWith(wrong)) {
        return Optional.of("it accepts the wrong answer '" + wrong + "'");
      }
    }
    transcript.accept("$ answer " + right + "\n");
    return passesWith(right)
        ? Optional.empty()
        : Optional.of("it refuses the right answer '" + right + "'");
  }

  private boolean passesWith(String answer) {
    return play.move(LessonMove.answer(number(), answer)).stage().hasPassed();
  }

  private TypedCommand type(String line) {
    ShellAnswer answer = play.type(line);
    transcript.accept("$ " + line + "\n" + answer.text());
    return new TypedCommand(line, answer);
  }

  private Stage stage() {
    return play.tutor().stage();
  }

  private int number() {
    return play.tutor().state().step();
  }
}
