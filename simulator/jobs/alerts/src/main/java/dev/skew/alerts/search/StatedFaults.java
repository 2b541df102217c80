package dev.skew.alerts.search;

import dev.skew.rehearse.scenario.FaultModel;
import dev.skew.runs.input.BadInputException;
import dev.skew.world.fault.spi.FaultFamily;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Fits the candidates of a search to the fault model of its scenario.
 *
 * @param file the scenario's name in error messages
 */
record StatedFaults(String file, FaultModel model) {

  /**
   * @throws BadInputException if the model adds a family that has no candidate, or leaves no fault
   */
  List<FaultKind> applyTo(List<FaultKind> candidates) {
    for (FaultFamily family : model.also()) {
      if (candidates.stream().noneMatch(each -> each.family() == family)) {
        throw new BadInputException(
            "%s: search.also: the search has no %s fault for this system and model; remove the item"
                .formatted(file, family.label()));
      }
    }
    List<FaultKind> kinds =
        candidates.stream().filter(each -> model.includes(each.family())).toList();
    if (kinds.isEmpty()) {
      throw new BadInputException(
          file + ": search.without: no fault is left to try; remove an item");
    }
    return kinds;
  }

  /** A search without findings says nothing about the faults that it leaves out. */
  Optional<String> warning() {
    String families =
        model.without().stream().map(FaultFamily::label).collect(Collectors.joining(", "));
    return families.isEmpty()
        ? Optional.empty()
        : Optional.of("as requested, the search leaves out: " + families);
  }

  /** What no run of the search has, in words. */
  List<String> untried(boolean hasBursts) {
    return List.of(
        model.includes(FaultFamily.BYZANTINE) ? "a second Byzantine node" : "Byzantine nodes",
        "healthy deployments",
        model.includes(FaultFamily.FORCED_PROMOTION)
            ? "operator actions other than a forced promotion"
            : "operator actions",
        hasBursts
            ? "more than eight faults per run, apart from repetitions"
            : "more than four faults per run");
  }
}
