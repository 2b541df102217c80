package dev.skew.rehearse.scenario;

/** The fields of {@code retention}. */
final class RetentionTable {

  private static final Field<RetentionSettings, Integer> DIGESTS =
      Field.of(
          "writeDigests",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::writeDigests,
          "Past writes whose values the checkers recognize. Reads of older values are"
              + " undecided.");
  private static final Field<RetentionSettings, Integer> ACKNOWLEDGED =
      Field.of(
          "acknowledgedWrites",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::acknowledgedWrites,
          "Acknowledged writes tracked for loss. Above this limit, the loss count is a lower"
              + " bound.");
  private static final Field<RetentionSettings, Integer> SAMPLES =
      Field.of(
          "quantileSamples",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::quantileSamples,
          "Sample limit for exact quantiles. Above it, they are accurate to 0.1%.");
  private static final Field<RetentionSettings, Integer> TRANSACTIONS =
      Field.of(
          "replicatedTransactions",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::replicatedTransactions,
          "Fully replicated transactions that a MySQL binary log keeps in memory.");

  static final ObjectShape<RetentionSettings> RETENTION =
      ObjectShape.of(
              "retention",
              RetentionSettings.DEFAULT,
              "History limits of a run. Higher limits use more memory.")
          .with(DIGESTS, ACKNOWLEDGED, SAMPLES, TRANSACTIONS)
          .makeRecord();

  private RetentionTable() {}
}
