package dev.skew.rehearse.tune;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A fault of a catalog, whose texts still have the variables of its target.
 *
 * @param kinds the kinds of {@link IncidentTarget} that it can hit. Without any, the fault is
 *     written for the built-in system, and only its incident can hit another.
 * @param at its target in the built-in system; empty if that does not run it
 * @param needs variables that a target must have, besides those in the command
 * @param mapped whether every coverage map has it: {@code true}, or a variable of the target
 * @param risk the damage that requests do not show; empty for none
 * @param added the incidents that no seed of model 3 selects, one for each kind of target
 */
public record CatalogEntry(
    PlannedFault fault,
    List<String> kinds,
    String at,
    List<String> needs,
    String mapped,
    String risk,
    List<IncidentRecipe> added) {
  /** The entry of a fault that a plan lists in code. */
  public static CatalogEntry of(PlannedFault fault) {
    return new CatalogEntry(fault, List.of(), "", List.of(), "", "", List.of());
  }

  boolean canHit(IncidentTarget target) {
    return recipeFor(target).isPresent() || kinds.contains(target.kind());
  }

  boolean isMappedAt(IncidentTarget target) {
    return mapped.equals("true") || target.values().containsKey(mapped);
  }

  boolean isAddedAt(IncidentTarget target) {
    return recipeFor(target).filter(added::contains).isPresent();
  }

  /** The fault with the values of a target, under the names of the catalog. */
  PlannedFault at(IncidentTarget target) {
    Optional<IncidentRecipe> incident =
        recipeFor(target).map(each -> kinds.isEmpty() ? each.at(target) : each.expanded(target));
    return new PlannedFault(
        fault.name(),
        target.expand(fault.description()),
        kinds.isEmpty() ? incident.orElseThrow().command() : target.expand(fault.command()),
        fault.isSustained(),
        fault.every(),
        fault.family(),
        fault.size(),
        fault.hurtsUsers(),
        fault.use(),
        incident);
  }

  private Optional<IncidentRecipe> recipeFor(IncidentTarget target) {
    return Stream.concat(fault.incident().stream(), added.stream())
        .filter(recipe -> recipe.on().equals(target.kind()))
        .findFirst();
  }
}
