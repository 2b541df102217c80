package dev.skew.serve.http.routing;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;

/** The role of a caller in a sandbox. */
public enum CallerRole {
  /** Has the visibility and permissions of an engineer who operates the simulated cluster. */
  ON_CALL,
  /** Can also see and inject faults. */
  TRAINER;

  /**
   * Checks that this role may run a command; only the trainer may inject faults.
   *
   * @return the parsed command
   * @throws HttpProblem if the command is invalid or forbidden
   */
  public FaultScript authorize(String command) {
    FaultScript script;
    try {
      script = FaultGrammar.parse(command.strip());
    } catch (FaultSyntaxException e) {
      throw HttpProblem.badRequest(e);
    }
    if (this == ON_CALL && script.needsTrainer()) {
      throw HttpProblem.forbidden("only the trainer can inject faults: " + command);
    }
    return script;
  }
}
