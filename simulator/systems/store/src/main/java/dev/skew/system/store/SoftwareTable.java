package dev.skew.system.store;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.StoreSettings.Beacons;
import dev.skew.rehearse.scenario.StoreSettings.Software;
import dev.skew.rehearse.scenario.Values;
import dev.skew.world.version.BeaconSettings;
import dev.skew.world.version.Release;
import dev.skew.world.version.RowHash;
import dev.skew.world.version.Version;
import java.time.Duration;
import java.util.List;

/** The fields of {@code store} for software versions. */
final class SoftwareTable {

  private static final Field<Beacons, Duration> INTERVAL =
      Field.of(
          "interval",
          Scalars.duration(Duration.ZERO, Duration.ofHours(1)),
          Beacons::interval,
          "Interval between a node's beacons; 0s disables them.");
  private static final Field<Beacons, Integer> FANOUT =
      Field.of(
          "fanout",
          Scalars.count(1, BeaconSettings.MAX_FANOUT),
          Beacons::fanout,
          "Random peers per beacon.");
  private static final Field<Beacons, Duration> ADOPT_WITHIN =
      Field.of(
          "adoptWithin",
          Scalars.duration(Duration.ZERO, Duration.ofDays(1)),
          Beacons::adoptWithin,
          "Maximum random delay before a node restarts on a newer deploy that it learned of"
              + " by gossip.");

  private static final ObjectShape<Beacons> BEACON_SETTINGS =
      ObjectShape.of(
              "beacons",
              Beacons.OFF,
              "Gossip of software versions and state hashes (default: off).")
          .with(INTERVAL, FANOUT, ADOPT_WITHIN)
          .check(SoftwareTable::checkInterval, INTERVAL, FANOUT, ADOPT_WITHIN)
          .makeRecord();

  private static final Field<Release, Version> VERSION =
      Field.required("version", Scalars.version(), Release::version, "Version number.");
  private static final Field<Release, RowHash> ROW_HASH =
      Field.of(
          "rowHash",
          Shapes.choice(List.of(RowHash.values()), RowHash::label),
          Release::rowHash,
          "Hash function for Merkle trees.");
  private static final Field<Release, Integer> ENCODING =
      Field.of(
          "encoding",
          Scalars.count(1, Release.MAX_ENCODING),
          Release::encoding,
          "Row encoding it sends. It reads this and all earlier encodings.");

  private static final ObjectShape<Release> RELEASE =
      ObjectShape.of(
              "release",
              Release.plain(new Version(1, 0, 0)),
              "A software version of the quorum store.")
          .with(VERSION, ROW_HASH, ENCODING)
          .makeRecord();

  static final Field<StoreSettings, Beacons> BEACONS =
      Field.of(
              "beacons",
              BEACON_SETTINGS,
              Software::beacons,
              "Gossip of software versions and state hashes (default: off).")
          .in(StoreSettings::software);
  static final Field<StoreSettings, List<Release>> VERSIONS =
      Field.of(
              "versions",
              Shapes.list(RELEASE, 0, 100),
              Software::releases,
              "Allowed software versions. If empty, any version is allowed and all are"
                  + " compatible.")
          .in(StoreSettings::software);

  private SoftwareTable() {}

  private static void checkInterval(Values values) {
    boolean isConfigured = values.isGiven(FANOUT) || values.isGiven(ADOPT_WITHIN);
    if (isConfigured && values.get(INTERVAL).isZero()) {
      values.reject(INTERVAL, "must be set above 0s to enable beacons, such as 1s");
    }
  }

  static Software software(Values values) {
    return new Software(values.get(BEACONS), values.get(VERSIONS));
  }
}
