package dev.skew.system.store;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.StoreSettings.Byzantine;
import dev.skew.rehearse.scenario.StoreSettings.Keyspace;
import dev.skew.rehearse.scenario.Values;

/** The fields of {@code store} for Byzantine fault tolerance. */
final class ByzantineTable {

  /** The largest f with 2f + 1 within the limit of 30 replicas. */
  private static final int MAX_MASKED = 14;

  private static final Field<Byzantine, Boolean> DETECT =
      Field.of(
          "detect",
          Scalars.BOOLEAN,
          Byzantine::detect,
          "Compare replica values on reads. A replica that contradicts two others is"
              + " quarantined by majority vote.");

  private static final Field<Byzantine, Integer> MASKING =
      Field.of(
          "masking",
          Scalars.count(0, MAX_MASKED),
          Byzantine::masking,
          "Number of Byzantine replicas to tolerate per key (f). Reads require f + 1"
              + " first-hand copies. Requires replicas >= 2f + 1 and writeQuorum >= f + 1.");

  static final Field<StoreSettings, Byzantine> BYZANTINE =
      Field.of(
          "byzantine",
          ObjectShape.of("byzantine", Byzantine.DEFAULT, "Byzantine fault detection and masking.")
              .with(DETECT, MASKING)
              .check(ByzantineTable::checkDetection, DETECT, MASKING)
              .makeRecord(),
          StoreSettings::byzantine,
          "Byzantine fault detection and masking.");

  private ByzantineTable() {}

  private static void checkDetection(Values values) {
    if (values.get(MASKING) > 0 && !values.get(DETECT)) {
      values.reject(MASKING, "requires detect: true");
    }
  }

  /**
   * Checks that each keyspace meets the masking requirements (Malkhi and Reiter 1998, threshold
   * systems).
   */
  static void checkMasking(Values values) {
    int maxFaulty = values.get(BYZANTINE).masking();
    if (maxFaulty == 0) {
      return;
    }
    for (Keyspace keyspace : values.get(StoreTable.KEYSPACES)) {
      String prefix = "with masking: %d, keyspace %s requires ";
      prefix = prefix.formatted(maxFaulty, keyspace.name());
      if (keyspace.replicas() < 2 * maxFaulty + 1) {
        String replicas = "at least %d replicas (2f + 1; %d for full masking), got %d";
        values.reject(
            BYZANTINE,
            prefix + replicas.formatted(2 * maxFaulty + 1, 4 * maxFaulty + 1, keyspace.replicas()));
      } else if (keyspace.writeQuorum() < maxFaulty + 1) {
        String quorum = "a writeQuorum of at least %d (f + 1), got %d";
        values.reject(BYZANTINE, prefix + quorum.formatted(maxFaulty + 1, keyspace.writeQuorum()));
      }
      if (keyspace.sloppyQuorum()) {
        values.reject(
            BYZANTINE, prefix + "sloppyQuorum: false; fallback nodes cannot confirm a value");
      }
    }
  }
}
