package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.host.DamageReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a shell line has done to its sandbox. Its exit code does not tell: a line can fail after it
 * has made a change, or because the server has failed.
 */
final class LineEffects {

  private final List<Turn.Act> accepted = new ArrayList<>();
  private @Nullable Throwable failure;

  /** An action is stored, and the run has performed or refused it. */
  void onPerformed(Turn.Act act, Outcome outcome) {
    if (outcome.isDone()) {
      accepted.add(act);
    }
  }

  /** The process that received an action has responded. */
  void onAnswered(Turn.Act act, Outcome outcome) {
    if (!outcome.isDone()) {
      accepted.remove(act);
    }
  }

  /** The server could not store an action, or has interrupted the line. */
  void onFailure(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  /** The first failure, from which any others follow. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  boolean hasChangedCluster() {
    return accepted.stream().anyMatch(LineEffects::isChange);
  }

  /** A damage report only counts for the score, and is also recorded for a refused command. */
  private static boolean isChange(Turn.Act act) {
    try {
      return FaultGrammar.parse(act.line()).steps().stream()
          .anyMatch(step -> !(step.command().fault() instanceof DamageReport));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("the run has performed an invalid line: " + act.line(), e);
    }
  }
}
