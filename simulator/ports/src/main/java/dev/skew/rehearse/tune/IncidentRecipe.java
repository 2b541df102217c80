package dev.skew.rehearse.tune;

import java.util.List;

/**
 * How a fault of a plan becomes an incident in another scenario. In its texts, {@code ${key}} is a
 * value of the target.
 *
 * @param on the kind of {@link IncidentTarget} that it hits
 * @param command the command; by default that of the plan, in which the target replaces the values
 *     of flags
 * @param story what happened, for the debrief
 * @param check lines of the on-call shell that show the cause
 * @param repair lines of the on-call shell that end it
 */
public record IncidentRecipe(
    String on, String command, String story, List<String> check, List<String> repair) {

  public IncidentRecipe {
    check = List.copyOf(check);
    repair = List.copyOf(repair);
  }

  /** The recipe with the names of a target. */
  public IncidentRecipe at(IncidentTarget target) {
    return new IncidentRecipe(on, target.aim(command), story, check, repair).expanded(target);
  }

  /**
   * The recipe with the names of a target, for a command that has variables instead of the names of
   * a built-in system.
   */
  IncidentRecipe expanded(IncidentTarget target) {
    return new IncidentRecipe(
        on,
        target.expand(command),
        target.expand(story),
        check.stream().map(target::expand).toList(),
        repair.stream().map(target::expand).toList());
  }
}
