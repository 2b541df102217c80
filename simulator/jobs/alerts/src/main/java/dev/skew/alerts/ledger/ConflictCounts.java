package dev.skew.alerts.ledger;

/**
 * The outcomes of conflicting writes, per run or per day.
 *
 * @param conflicts all conflicts that the store detected, however they were merged
 * @param manualFixes conflicts that no policy could merge
 * @param lostUpdates writes dropped because the stored value had a later timestamp
 * @param lostWrites acknowledged writes that are neither present nor overwritten at the end
 */
public record ConflictCounts(
    double conflicts, double manualFixes, double lostUpdates, double lostWrites) {

  /**
   * The number that need manual repair. A lost write is usually also a lost update, so the larger
   * of the two counts is used.
   */
  public double manualRepairs() {
    return manualFixes + Math.max(lostUpdates, lostWrites);
  }

  ConflictCounts times(double factor) {
    return new ConflictCounts(
        conflicts * factor, manualFixes * factor, lostUpdates * factor, lostWrites * factor);
  }
}
