package dev.skew.rehearse.shell;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.function.Function;

/** Builds the operator actions by which tools change the cluster, as lines of the fault grammar. */
public final class Acts {

  private static final Outcome NO_RESPONSE =
      new Outcome(
          /* isDone= */ false,
          "no response yet, and Skew waits no longer; the operation can still complete",
          /* isUnanswered= */ true);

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

  /** An action whose response has not arrived when the shell stops waiting is not done. */
  public static Turn of(FaultScript script, Function<Outcome, Turn> then) {
    return act(
        script,
        /* isInjection= */ false,
        outcome ->
            then.apply(expectsResponse(script) && outcome.isUnanswered() ? NO_RESPONSE : outcome));
  }

  private static Turn act(FaultScript script, boolean isInjection, Function<Outcome, Turn> then) {
    return new Turn.Act(FaultGrammar.render(script), isInjection, expectsResponse(script), then);
  }

  private static boolean expectsResponse(FaultScript script) {
    return script.steps().stream()
        .anyMatch(step -> FaultTypes.of(step.command().fault()).isAnswered());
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
