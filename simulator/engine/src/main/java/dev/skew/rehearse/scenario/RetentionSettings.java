package dev.skew.rehearse.scenario;

/**
 * How much history a run keeps for its checkers and measures.
 *
 * @param writeDigests the minimum number of past writes whose values a system's checkers recognize
 * @param acknowledgedWrites the number of acknowledged writes per system that are tracked for loss
 * @param quantileSamples the number of samples up to which a quantile is exact
 * @param replicatedTransactions the number of fully replicated transactions that a binary log keeps
 */
public record RetentionSettings(
    int writeDigests, int acknowledgedWrites, int quantileSamples, int replicatedTransactions) {

  /** A limit that no heap can reach. */
  public static final int UNLIMITED = 1_000_000_000;

  public static final RetentionSettings DEFAULT =
      new RetentionSettings(300_000, 500_000, 250_000, 20_000);
}
