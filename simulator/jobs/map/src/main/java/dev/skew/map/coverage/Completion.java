package dev.skew.map.coverage;

import dev.skew.kernel.Checks;
import java.util.Set;

/**
 * What a coverage map still lacks.
 *
 * @param isPartial whether runs are missing
 * @param provisional the faults that have a result, but not yet their reruns under other settings
 */
public record Completion(boolean isPartial, Set<String> provisional) {

  public static final Completion COMPLETE = new Completion(/* isPartial= */ false, Set.of());

  public Completion {
    provisional = Set.copyOf(provisional);
    Checks.check(isPartial || provisional.isEmpty(), "a complete map has no provisional result");
  }
}
