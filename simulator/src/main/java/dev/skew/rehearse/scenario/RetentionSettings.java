package dev.skew.rehearse.scenario;

/**
 * How much history a run keeps for its checkers and measures.
 *
 * @param writeDigests older writes whose values the checkers of a system recognize, at least
 * @param acknowledgedWrites acknowledged writes of a system among which lost ones are counted
 * @param quantileSamples samples up to which a quantile is exact
 * @param replicatedTransactions transactions that a binary log keeps although every server has
 *     executed them
 */
public record RetentionSettings(
    int writeDigests, int acknowledgedWrites, int quantileSamples, int replicatedTransactions) {

  /** A limit that no heap can reach. */
  public static final int UNLIMITED = 1_000_000_000;

  public static final RetentionSettings DEFAULT =
      new RetentionSettings(300_000, 500_000, 250_000, 20_000);
}
