package dev.skew.serve.http;

import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Who asks. */
enum Role {
  /** Sees what engineers of the rehearsed company would see, and does what they could do. */
  ON_CALL,
  /** Sees the truth, and decides what breaks. */
  TRAINER;

  /**
   * Who is on call mends; what breaks is for the trainer.
   *
   * @throws Problem when this is not to be done, or not to be understood
   */
  void requireMay(String command) {
    FaultScript script;
    try {
      script = FaultGrammar.parse(command.strip());
    } catch (FaultSyntaxException e) {
      throw Problem.badRequest(e);
    }
    if (this == ON_CALL && script.needsTrainer()) {
      throw new Problem(StatusCodes.FORBIDDEN, "only the trainer can inject faults: " + command);
    }
  }
}
