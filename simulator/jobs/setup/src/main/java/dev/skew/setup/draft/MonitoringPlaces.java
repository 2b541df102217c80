package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.init.ZoneDemand;
import dev.skew.setup.question.Weights;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds where the deployed Prometheus and Alertmanager run.
 *
 * @param zones empty for a single one
 */
record MonitoringPlaces(Inventory inventory, Optional<Platform> platform, List<String> zones) {

  private static final String ONLY_REGION = "local";
  private static final int MAX_REPLICAS = 100;

  /**
   * The value of the key {@code monitoringServers}, without the programs whose zones are unknown.
   */
  Map<String, Object> settings(Notes notes) {
    Map<String, Object> settings = new LinkedHashMap<>();
    for (String program : List.of("prometheus", "alertmanager")) {
      List<List<String>> places =
          inventory.components().stream()
              .filter(
                  each ->
                      each.replicas() > 0
                          && each.image().matches("(.*/)?" + program + "([:@][^/]*)?"))
              .map(this::zonesOfReplicas)
              .toList();
      if (!places.isEmpty() && !places.contains(List.of())) {
        settings.put(program, places.stream().flatMap(List::stream).limit(MAX_REPLICAS).toList());
      } else if (!zones.isEmpty()) {
        notes.ask(
            Weights.ASSUMED_ZONES,
            "No input says which lost zone would take these with it",
            "add monitoringServers to " + Starter.SCENARIO_FILE,
            program);
      }
    }
    return settings;
  }

  /**
   * Returns an empty list unless the server has only one zone to run in, or is spread over all that
   * it can use.
   */
  private List<String> zonesOfReplicas(Component server) {
    if (zones.isEmpty()) {
      return Collections.nCopies(server.replicas(), ONLY_REGION);
    }
    ZoneDemand demand = Zones.demandOf(server, platform);
    if (!zones.containsAll(demand.allowed())) {
      return List.of();
    }
    List<String> usable = demand.among(zones).isEmpty() ? zones : demand.among(zones);
    boolean isKnown =
        usable.size() == 1 || (demand.least() > 1 && server.replicas() >= usable.size());
    return isKnown
        ? IntStream.range(0, server.replicas())
            .mapToObj(i -> usable.get(i % usable.size()))
            .toList()
        : List.of();
  }
}
