package dev.skew.rehearse.shell;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.function.Function;

/** Builds the operator actions by which tools change the cluster, as lines of the fault grammar. */
public final class Acts {

  private Acts() {}

  /**
   * Performs an action and continues with its outcome.
   *
   * @param line must be valid in the fault grammar
   */
  public static Turn of(String line, Function<Outcome, Turn> then) {
    try {
      return of(FaultGrammar.parse(line), then);
    } catch (FaultSyntaxException e) {
      throw new IllegalArgumentException(line + ": " + e.getMessage(), e);
    }
  }

  /** Performs an action, then prints the success text or the prefixed reason for failure. */
  public static Turn of(String line, String success, String errorPrefix) {
    return of(
        line,
        outcome ->
            outcome.isDone() ? Turn.print(success) : Turn.fail(1, errorPrefix + outcome.said()));
  }

  public static Turn of(ChaosLine line, Function<Outcome, Turn> then) {
    return of(line.toString(), then);
  }

  public static Turn of(ChaosLine line, String success, String errorPrefix) {
    return of(line.toString(), success, errorPrefix);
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

  /** The {@code chaos} tool, with the same syntax as in scenarios. */
  static Turn chaos(Call call) {
    String line = ChaosLine.ofArguments(call.words());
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
