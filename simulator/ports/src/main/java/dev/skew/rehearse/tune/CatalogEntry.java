package dev.skew.rehearse.tune;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fault of a catalog, whose texts still have the variables of its target.
 *
 * @param headline the start of a sentence that says what breaks, with {@code ${place}} for the
 *     component; empty if the description will do
 * @param kinds the kinds of {@link IncidentTarget} that the fault can hit. Without any, its command
 *     names the nodes of the built-in system, and only its incident can hit another system.
 * @param builtInTarget where the built-in system runs the fault, as {@code PLACE} or {@code
 *     PLACE:PART}
 * @param needs variables that a target must have, besides those in the command
 * @param mapping present if coverage maps run the fault even when it is aimed at no alert
 * @param risk damage that does not show in requests, such as lost redundancy
 * @param stopsWork whether it also stops or fails the jobs and the messages that depend on its
 *     target, as every total loss does
 * @param settles whether the fault has a constant or regularly repeating effect once it has built
 *     up, unlike a leak
 * @param added the incidents that were added after model 3, one for each kind of target
 */
public record CatalogEntry(
    PlannedFault fault,
    Optional<String> headline,
    List<String> kinds,
    Optional<String> builtInTarget,
    List<String> needs,
    Optional<Mapping> mapping,
    Optional<String> risk,
    boolean stopsWork,
    boolean settles,
    List<IncidentRecipe> added) {

  /**
   * Puts a fault on the coverage map, for each target that has all of some variables.
   *
   * @param isTotalLoss whether nothing of its target is left to serve requests
   */
  public record Mapping(List<String> needs, boolean isTotalLoss) {}

  /** The entry of a fault that a plan lists in code. */
  public static CatalogEntry of(PlannedFault fault) {
    return new CatalogEntry(
        fault,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        /* stopsWork= */ false,
        /* settles= */ false,
        List.of());
  }

  /**
   * Whether the command names the nodes of the built-in system, instead of the variables of a
   * target.
   */
  boolean hasFixedTarget() {
    return kinds.isEmpty();
  }

  boolean canHit(IncidentTarget target) {
    return recipeFor(target).isPresent() || kinds.contains(target.kind());
  }

  boolean isMappedAt(IncidentTarget target) {
    return mapping.filter(each -> target.hasAll(each.needs)).isPresent();
  }

  boolean isAddedAt(IncidentTarget target) {
    return recipeFor(target).filter(added::contains).isPresent();
  }

  /** The fault with the values of a target, under the names of the catalog. */
  PlannedFault at(IncidentTarget target) {
    Optional<IncidentRecipe> incident =
        recipeFor(target).map(each -> hasFixedTarget() ? each.at(target) : each.expanded(target));
    return new PlannedFault(
        fault.name(),
        target.expand(fault.description()),
        hasFixedTarget() ? incident.orElseThrow().command() : target.expand(fault.command()),
        fault.isSustained(),
        fault.every(),
        fault.family(),
        fault.size(),
        fault.hurtsUsers(),
        fault.use(),
        incident);
  }

  Optional<IncidentRecipe> recipeFor(IncidentTarget target) {
    return Stream.concat(fault.incident().stream(), added.stream())
        .filter(recipe -> recipe.on().equals(target.kind()))
        .findFirst();
  }
}
