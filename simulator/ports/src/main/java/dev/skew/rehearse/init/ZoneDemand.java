package dev.skew.rehearse.init;

import java.util.List;
import java.util.Locale;

/**
 * What a workload asks of the zones that it runs in.
 *
 * @param allowed empty for all
 * @param least the zones that its spread needs; 1 if it is not spread
 */
public record ZoneDemand(List<String> allowed, List<String> excluded, int least) {

  public static final ZoneDemand NONE = new ZoneDemand(List.of(), List.of(), 1);

  /** The name of a zone in a scenario, which starts with a letter. */
  public static String nameOf(String label) {
    String name = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return name.matches("[a-z].*") ? name : "zone-" + name;
  }

  /** The zones that it is confined to; empty if it can use all of them, or none. */
  public List<String> among(List<String> zones) {
    List<String> usable =
        zones.stream()
            .filter(
                each -> (allowed.isEmpty() || allowed.contains(each)) && !excluded.contains(each))
            .toList();
    return usable.equals(zones) ? List.of() : usable;
  }
}
