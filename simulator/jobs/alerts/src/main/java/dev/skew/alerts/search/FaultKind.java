package dev.skew.alerts.search;

import java.util.List;
import java.util.Optional;

/**
 * A candidate fault with all its strengths and targets.
 *
 * @param name the display name
 * @param strengths flags or the names of sizes, weakest first
 * @param targets node selectors, smallest first, or components
 * @param commands the commands, by target, then by strength
 * @param every the interval at which the command repeats; empty if it runs once
 */
record FaultKind(
    String name,
    List<String> strengths,
    List<String> targets,
    List<List<String>> commands,
    Optional<String> every) {

  FaultKind {
    if (commands.size() != targets.size()
        || commands.stream().anyMatch(row -> row.size() != strengths.size())) {
      throw new IllegalArgumentException(name + " needs a command for each target and strength");
    }
  }

  /**
   * A fault whose variants differ in flags.
   *
   * @param command the command, without flags, such as {@code chaos node slow}
   * @param targetFlag the flag that takes a target
   */
  FaultKind(
      String name,
      String command,
      List<String> strengths,
      String targetFlag,
      List<String> targets) {
    this(
        name,
        strengths,
        targets,
        targets.stream()
            .map(target -> String.join(" ", command, targetFlag, target))
            .map(aimed -> strengths.stream().map(flags -> (aimed + " " + flags).strip()).toList())
            .toList(),
        Optional.empty());
  }

  /** The command for a timeline entry. It can have the variable {@code ${duration}}. */
  String line(int strength, int target) {
    return commands.get(target).get(strength);
  }
}
