package dev.skew.rehearse.shell;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.function.Function;

/** What tools change, as lines of the fault grammar. */
public final class Acts {

  private Acts() {}

  /**
   * An act that a tool has put into words.
   *
   * @param line must be one that the grammar understands
   */
  public static Turn of(String line, Function<Outcome, Turn> then) {
    try {
      return of(FaultGrammar.parse(line), then);
    } catch (FaultSyntaxException e) {
      throw new IllegalArgumentException(line + ": " + e.getMessage(), e);
    }
  }

  /** One whose tool prints a text when it is done, or else why it is not, behind a word. */
  public static Turn of(String line, String success, String complaint) {
    return of(
        line,
        outcome ->
            outcome.isDone() ? Turn.print(success) : Turn.fail(1, complaint + outcome.said()));
  }

  public static Turn of(FaultScript script, Function<Outcome, Turn> then) {
    return act(script, false, then);
  }

  private static Turn act(FaultScript script, boolean isInjection, Function<Outcome, Turn> then) {
    boolean isAnswered =
        script.steps().stream()
            .anyMatch(step -> FaultTypes.of(step.command().fault()).isAnswered());
    return new Turn.Act(FaultGrammar.render(script), isInjection, isAnswered, then);
  }

  /** {@code chaos ...}, as scenarios have it. */
  static Turn chaos(Call call) {
    String line = ("chaos " + String.join(" ", call.words())).strip();
    if (call.words().isEmpty()) {
      return Turn.print(FaultGrammar.help(""));
    }
    if (FaultGrammar.helpFor(line).isPresent()) {
      return Turn.print(FaultGrammar.helpFor(line).get());
    }
    try {
      FaultScript script = FaultGrammar.parse(line);
      return act(
          script,
          script.needsTrainer(),
          outcome ->
              outcome.isDone()
                  ? Turn.print(outcome.said().isEmpty() ? "done" : outcome.said())
                  : Turn.fail(1, "chaos: " + outcome.said()));
    } catch (FaultSyntaxException e) {
      return Turn.fail(2, String.valueOf(e.getMessage()));
    }
  }
}
