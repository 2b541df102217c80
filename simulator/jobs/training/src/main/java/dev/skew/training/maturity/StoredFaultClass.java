package dev.skew.training.maturity;

import com.fasterxml.jackson.databind.util.StdConverter;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Converts between a fault class and its name in the journal, which must never change. */
final class StoredFaultClass {

  /** Released names that are not the label in upper case. */
  private static final Map<String, String> IRREGULAR =
      Map.of(
          "message-loss", "LOSS",
          "clock-skew", "CLOCK",
          "mixed-versions", "VERSIONS",
          "lying-node", "LIAR",
          "replica-lag", "LAG");

  private StoredFaultClass() {}

  private static String name(FaultClass each) {
    return IRREGULAR.getOrDefault(
        each.label(), each.label().toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  static final class ToName extends StdConverter<FaultClass, String> {
    @Override
    public String convert(FaultClass each) {
      return name(each);
    }
  }

  /** The class of a system that is no longer installed keeps only its label. */
  static final class FromName extends StdConverter<String, FaultClass> {
    @Override
    public FaultClass convert(String stored) {
      String label = stored.toLowerCase(Locale.ROOT).replace('_', '-');
      return FaultTypes.classes().stream()
          .filter(each -> name(each).equals(stored))
          .findFirst()
          .orElseGet(() -> new FaultClass(Integer.MAX_VALUE, label, "", List.of()));
    }
  }
}
