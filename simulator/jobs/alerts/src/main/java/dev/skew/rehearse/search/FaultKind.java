package dev.skew.rehearse.search;

import java.util.List;

/**
 * A candidate fault with all its strengths and targets.
 *
 * @param name the display name
 * @param command without flags, such as {@code chaos node slow}
 * @param strengths flags, weakest first
 * @param targetFlag the flag that takes a target
 * @param targets node selectors, smallest first
 */
record FaultKind(
    String name, String command, List<String> strengths, String targetFlag, List<String> targets) {

  /** The command for a timeline entry. */
  String line(int strength, int target) {
    String flags = strengths.get(strength);
    return command
        + " "
        + targetFlag
        + " "
        + targets.get(target)
        + (flags.isEmpty() ? "" : " " + flags);
  }
}
