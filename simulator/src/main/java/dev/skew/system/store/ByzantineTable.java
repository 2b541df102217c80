package dev.skew.system.store;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.StoreSettings.Byzantine;
import dev.skew.rehearse.scenario.StoreSettings.Keyspace;
import dev.skew.rehearse.scenario.Values;

/** The fields of {@code store} that are about nodes that lie. */
final class ByzantineTable {

  /** Of thirty replicas, more could not be told from the honest. */
  private static final int MOST_MASKED = 14;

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
          Scalars.count(0, MOST_MASKED),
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

  /** What masking asks of each keyspace (Malkhi and Reiter 1998, threshold systems). */
  static void checkMasking(Values values) {
    int liars = values.get(BYZANTINE).masking();
    if (liars == 0) {
      return;
    }
    for (Keyspace keyspace : values.get(StoreTable.KEYSPACES)) {
      String needs = "with masking: %d, keyspace %s requires ";
      needs = needs.formatted(liars, keyspace.name());
      if (keyspace.replicas() < 2 * liars + 1) {
        String replicas = "at least %d replicas (2f + 1; %d for full masking), got %d";
        values.reject(
            BYZANTINE,
            needs + replicas.formatted(2 * liars + 1, 4 * liars + 1, keyspace.replicas()));
      } else if (keyspace.writeQuorum() < liars + 1) {
        String quorum = "a writeQuorum of at least %d (f + 1), got %d";
        values.reject(BYZANTINE, needs + quorum.formatted(liars + 1, keyspace.writeQuorum()));
      }
      if (keyspace.sloppyQuorum()) {
        values.reject(
            BYZANTINE, needs + "sloppyQuorum: false; fallback nodes cannot confirm a value");
      }
    }
  }
}
