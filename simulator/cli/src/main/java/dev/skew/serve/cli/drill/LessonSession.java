package dev.skew.serve.cli.drill;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStatus;
import dev.skew.training.lesson.LessonText;
import dev.skew.training.lesson.Stage;
import dev.skew.training.live.Session;
import dev.skew.training.live.Training;
import dev.skew.training.progress.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A lesson as {@code skew learn} plays it: the shell, and commands in place of the lesson's
 * buttons.
 */
final class LessonSession implements Session {

  static final String COMMANDS =
      """
        answer TEXT  answer the question of a step
        next         go to the next step
        hint         show the command for this step, and what it means
        wait         let time pass until the step's effect is visible
        back [STEP]  rewind the system to the start of this step, or of an earlier one
        step         show the step again
      """;

  private final Training.OpenLesson lesson;
  private LessonStatus shown;

  LessonSession(Training.OpenLesson lesson) {
    this.lesson = lesson;
    this.shown = lesson.status();
  }

  String currentStep() {
    return LessonText.step(shown);
  }

  int step() {
    return shown.step();
  }

  boolean isFinished() {
    return shown.stage() == Stage.FINISHED;
  }

  @Override
  public int run(String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    try {
      Optional<String> reply = runOwn(line);
      int exitCode = reply.isPresent() ? 0 : lesson.shell().run(line, output, isInterrupted);
      output.accept(ShellAnswer.of(reply.orElseGet(this::afterCommand)));
      return exitCode;
    } catch (BadInputException unreachable) {
      output.accept(ShellAnswer.failure(1, String.valueOf(unreachable.getMessage())));
      return 1;
    }
  }

  /** Empty if the line is for the shell. */
  private Optional<String> runOwn(String line) {
    String[] words = line.strip().split("\\s+", 2);
    String argument = words.length > 1 ? words[1] : "";
    return switch (words[0]) {
      case "answer" -> Optional.of(move(LessonMove.answer(shown.step(), argument)));
      case "next" -> Optional.of(move(LessonMove.next(shown.step())));
      case "back" -> Optional.of(back(argument));
      case "step" -> Optional.of(currentStep());
      default -> Optional.empty();
    };
  }

  private String back(String step) {
    if (!step.matches("\\d{0,3}")) {
      return "back: give the number of a step, as in back 1";
    }
    return move(LessonMove.back(step.isEmpty() ? shown.step() : Integer.parseInt(step)));
  }

  private String move(LessonMove move) {
    LessonStatus status = lesson.move(move);
    return LessonText.plain(status.feedback()) + news(status);
  }

  private String afterCommand() {
    LessonStatus status = lesson.status();
    boolean isPartlyDone =
        status.stage() == Stage.ACT && !status.feedback().equals(shown.feedback());
    return (isPartlyDone ? LessonText.plain(status.feedback()) : "") + news(status);
  }

  /** What has changed since the learner last saw the lesson. */
  private String news(LessonStatus status) {
    LessonStatus before = shown;
    shown = status;
    if (status.step() != before.step() || status.rewinds() != before.rewinds()) {
      return currentStep();
    }
    return (status.slip().equals(before.slip()) ? "" : LessonText.slip(status))
        + (status.stage() == before.stage() ? "" : LessonText.stage(status));
  }

  /** An apostrophe in an answer opens no quote. */
  @Override
  public boolean isUnfinished(String text) {
    return !text.strip().startsWith("answer ") && lesson.shell().isUnfinished(text);
  }

  @Override
  public String prompt() {
    return lesson.shell().prompt();
  }

  @Override
  public boolean hasExited() {
    return isFinished() || lesson.shell().hasExited();
  }

  @Override
  public boolean hasEnded() {
    return isFinished();
  }

  @Override
  public Completion complete(String line, int cursor) {
    return lesson.shell().complete(line, cursor);
  }

  @Override
  public List<Notice> poll() {
    return lesson.shell().poll();
  }
}
