package dev.skew.rehearse.search;

import java.util.List;

/**
 * What a search has come to.
 *
 * @param runs schedules that were tried
 * @param broken how many of them broke a promise
 * @param noise alerts that fire when nothing is wrong, and were not counted as pages
 * @param blind alerts that had nothing to read in any run, and so can page nobody here
 * @param findings the most frequent first
 * @param tried everything that the search can try, in the order of the kinds
 * @param pairs of kinds that can be tried together
 * @param warnings about the routing of pages
 * @param failure why the search fails even without findings; empty if it does not
 */
public record SearchResult(
    String scenario,
    int runs,
    int broken,
    List<String> noise,
    List<SilentAlert> blind,
    List<Finding> findings,
    List<Tried> tried,
    List<TriedPair> pairs,
    List<String> warnings,
    String failure) {

  public SearchResult {
    noise = List.copyOf(noise);
    blind = List.copyOf(blind);
    findings = List.copyOf(findings);
    tried = List.copyOf(tried);
    pairs = List.copyOf(pairs);
    warnings = List.copyOf(warnings);
  }

  public boolean passed() {
    return findings.isEmpty() && failure.isEmpty();
  }
}
