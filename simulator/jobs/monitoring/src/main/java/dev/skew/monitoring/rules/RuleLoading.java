package dev.skew.monitoring.rules;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.observe.alert.Rule;
import java.util.Optional;

/** Decides which rules a server loads. */
public interface RuleLoading {
  /** Returns empty if this kind of server has nothing to do with rules of that form. */
  Optional<Conclusion> loads(RuleUnit unit);

  /** The answer for one rule of a unit that the server may load. */
  default Conclusion loads(RuleUnit unit, Rule rule) {
    return Conclusion.YES;
  }

  /** The same rules in the same order, with the changes that an operator makes to them. */
  default RuleUnit asLoaded(RuleUnit unit) {
    return unit;
  }
}
