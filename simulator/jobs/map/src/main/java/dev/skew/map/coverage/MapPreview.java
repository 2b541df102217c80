package dev.skew.map.coverage;

import java.util.Comparator;
import java.util.List;

/**
 * The results of a stage of a coverage map, while later stages run.
 *
 * @param results the total losses or, from the provisional stage on, all planned faults
 */
public record MapPreview(MapStage stage, List<FaultResult> results) {

  public MapPreview {
    results = List.copyOf(results);
  }

  /** The results that are gaps so far, from the most harmful to the least. */
  public List<FaultResult> gaps() {
    return results.stream()
        .filter(each -> each.outcome() == FaultResult.Outcome.GAP)
        .sorted(Comparator.comparing(each -> each.failure().orElseThrow(), CoverageMap.WORST_FIRST))
        .toList();
  }
}
