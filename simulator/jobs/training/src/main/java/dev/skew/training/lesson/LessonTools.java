package dev.skew.training.lesson;

import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.DrillInputException;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Submission;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.interpreter.Shell;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The commands of a drill, as a lesson lets a learner practice them: they cost nothing, and no
 * score records them.
 *
 * @param tutor gives the tutor of the present moment
 */
public record LessonTools(Supplier<Tutor> tutor) {

  public static final String WAIT = "wait";

  private static final Duration MAX_WAIT = Duration.ofMinutes(10);

  public void addTo(Shell shell) {
    shell.install(
        "hint", "show the command for this step, and what it means", "hint", call -> hint());
    shell.install(WAIT, "let time pass until this step's effect is visible", WAIT, call -> await());
    shell.install("claim", "practice submitting a diagnosis", ClaimReader.usage(), this::claim);
    shell.install(Remark.COMMAND, Remark.DESCRIPTION, Remark.USAGE, this::statusUpdate);
    shell.markAsMessage(Remark.COMMAND);
  }

  private Turn hint() {
    LessonStep step = tutor.get().step();
    return Turn.print(
        step.run().isEmpty()
            ? "This step needs no command. A wrong answer costs nothing."
            : step.run().indent(4) + "\n" + LessonText.plain(step.explain()));
  }

  private Turn await() {
    Stage stage = tutor.get().stage();
    return stage == Stage.WAIT
        ? await(MAX_WAIT)
        : Turn.print(tutor.get().advice() + " To let time pass anyway, type sleep 30.");
  }

  private Turn await(Duration left) {
    if (tutor.get().stage() != Stage.WAIT) {
      return Turn.print("%d seconds have passed.".formatted(MAX_WAIT.minus(left).toSeconds()));
    }
    return left.isZero()
        ? Turn.fail(
            1,
            "wait: no effect after %d minutes; type hint, or go back to try the step again%s"
                .formatted(
                    MAX_WAIT.toMinutes(),
                    tutor.get().status().slip().map(each -> "\n" + each.text()).orElse("")))
        : new Turn.Sleep(LessonRun.STEP, () -> await(left.minus(LessonRun.STEP)));
  }

  private Turn claim(Call call) {
    Submission submission = submission();
    ClaimReader reader = new ClaimReader(submission.scenario());
    if (ClaimReader.isQuestion(call.words())) {
      return Turn.done(reader.answer(call.words()));
    }
    try {
      String words = String.join(" ", call.words());
      long atNanos = submission.claim(words).atNanos();
      ClaimReader exact = ClaimReader.keepingCauses(submission.scenario());
      return Turn.print(reader.receipt(exact.read("learner", atNanos, words)));
    } catch (DrillInputException e) {
      return Turn.fail(1, "claim: " + e.getMessage());
    }
  }

  private Turn statusUpdate(Call call) {
    try {
      Remark update = submission().statusUpdate(call.words());
      return Turn.print(
          update.tellsUsers() ? update.receipt() + ": " + update.words() : update.receipt());
    } catch (DrillInputException e) {
      return Turn.fail(1, Remark.COMMAND + ": " + e.getMessage());
    }
  }

  private Submission submission() {
    LessonRun run = tutor.get().run();
    return new Submission(
        run.monitoring().scenario(), "learner", run.nowNanos(), /* isLate= */ false);
  }
}
