package dev.skew.rehearse.scenario;

/** The fields of {@code retention}. */
final class RetentionTable {

  private static final Field<RetentionSettings, Integer> DIGESTS =
      Field.of(
          "writeDigests",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::writeDigests,
          "Older writes whose values the checkers recognize. A read of a value beyond them is"
              + " undecided.");
  private static final Field<RetentionSettings, Integer> ACKNOWLEDGED =
      Field.of(
          "acknowledgedWrites",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::acknowledgedWrites,
          "Acknowledged writes among which lost ones are counted. Beyond them the count is a"
              + " lower bound.");
  private static final Field<RetentionSettings, Integer> SAMPLES =
      Field.of(
          "quantileSamples",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::quantileSamples,
          "Samples up to which a quantile is exact. Beyond them it is accurate to 0.1%.");
  private static final Field<RetentionSettings, Integer> TRANSACTIONS =
      Field.of(
          "replicatedTransactions",
          Scalars.count(100, RetentionSettings.UNLIMITED),
          RetentionSettings::replicatedTransactions,
          "Transactions that a MySQL binary log keeps in memory although every server has"
              + " executed them.");

  static final ObjectShape<RetentionSettings> RETENTION =
      ObjectShape.of(
              "retention",
              RetentionSettings.DEFAULT,
              "How much history a run keeps. Higher limits need more memory.")
          .with(DIGESTS)
          .with(ACKNOWLEDGED)
          .with(SAMPLES)
          .with(TRANSACTIONS)
          .make(RetentionTable::settings);

  private RetentionTable() {}

  private static RetentionSettings settings(Values values) {
    return new RetentionSettings(
        values.get(DIGESTS),
        values.get(ACKNOWLEDGED),
        values.get(SAMPLES),
        values.get(TRANSACTIONS));
  }
}
