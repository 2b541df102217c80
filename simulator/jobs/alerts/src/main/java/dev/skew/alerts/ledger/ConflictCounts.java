package dev.skew.alerts.ledger;

/**
 * The outcomes of conflicting writes, per run or per day.
 *
 * @param conflicts all conflicts that the store detected, however they were merged
 * @param manualFixes conflicts that no policy merges, and that are left to an operator
 * @param lostUpdates writes dropped because the stored value had a later timestamp
 * @param lostWrites acknowledged writes that the run reports as lost
 * @param lostWithoutConflict the lost writes that no timestamp explains, as in a failover
 */
public record ConflictCounts(
    double conflicts,
    double manualFixes,
    double lostUpdates,
    double lostWrites,
    double lostWithoutConflict) {

  /** The number that need manual repair. A write that is also a lost update counts once. */
  public double manualRepairs() {
    return manualFixes
        + Math.max(lostUpdates, lostWrites - lostWithoutConflict)
        + lostWithoutConflict;
  }

  ConflictCounts times(double factor) {
    return new ConflictCounts(
        conflicts * factor,
        manualFixes * factor,
        lostUpdates * factor,
        lostWrites * factor,
        lostWithoutConflict * factor);
  }
}
