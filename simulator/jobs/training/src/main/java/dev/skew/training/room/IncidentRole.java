package dev.skew.training.room;

import dev.skew.kernel.text.Keyword;
import java.util.Optional;

/** A job in an incident response. It restricts no command. The journal stores the names. */
public enum IncidentRole implements Keyword {
  COMMANDER,
  OPERATOR,
  COMMUNICATOR;

  public static Optional<IncidentRole> named(String label) {
    return Keyword.find(values(), label);
  }

  /** Whether only one person has it at a time. */
  boolean isExclusive() {
    return this != OPERATOR;
  }
}
