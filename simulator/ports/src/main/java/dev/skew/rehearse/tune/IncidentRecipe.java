package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.ComposeFacts;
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
 * @param inCompose the lines that replace these if the target runs in containers
 */
public record IncidentRecipe(
    String on,
    String command,
    String story,
    List<String> check,
    List<String> repair,
    Lines inCompose) {

  /** Another check and another repair, each of which is empty if the usual one will do. */
  public record Lines(List<String> check, List<String> repair) {}

  public IncidentRecipe(
      String on, String command, String story, List<String> check, List<String> repair) {
    this(on, command, story, check, repair, new Lines(List.of(), List.of()));
  }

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

  /**
   * The recipe with the names and tools of a Compose project.
   *
   * @param aimed the command, which keeps the names of the scenario
   */
  IncidentRecipe inProject(ComposeFacts compose, IncidentTarget target, String aimed) {
    IncidentTarget named = target.withNamesOf(compose);
    return new IncidentRecipe(
            on,
            aimed,
            story,
            fits(inCompose.check(), named) ? inCompose.check() : check,
            fits(inCompose.repair(), named) ? inCompose.repair() : repair)
        .expanded(named);
  }

  /** A component that no Compose file has, such as a managed database, has no containers. */
  private static boolean fits(List<String> lines, IncidentTarget target) {
    return !lines.isEmpty()
        && lines.stream().map(target::expand).noneMatch(CatalogVariables::remainIn);
  }
}
