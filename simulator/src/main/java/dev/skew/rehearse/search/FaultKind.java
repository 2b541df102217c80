package dev.skew.rehearse.search;

import java.util.List;

/**
 * A fault that may be tried, in all its strengths and at all its places.
 *
 * @param name for people
 * @param command without flags, as {@code chaos node slow}
 * @param strengths flags, the weakest first
 * @param targetFlag that takes a target
 * @param targets where, the fewest nodes first
 */
public record FaultKind(
    String name, String command, List<String> strengths, String targetFlag, List<String> targets) {

  public FaultKind {
    strengths = List.copyOf(strengths);
    targets = List.copyOf(targets);
  }

  /** The line of a scenario's timeline. */
  public String line(int strength, int target) {
    String flags = strengths.get(strength);
    return command
        + " "
        + targetFlag
        + " "
        + targets.get(target)
        + (flags.isEmpty() ? "" : " " + flags);
  }
}
