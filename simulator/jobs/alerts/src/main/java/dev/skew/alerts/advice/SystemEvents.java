package dev.skew.alerts.advice;

import dev.skew.alerts.coverage.Components;
import dev.skew.alerts.trial.AimedEvent;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.CatalogEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The routine events of the catalogs that a team's own system does not rule out. */
final class SystemEvents {

  private final String scenario;
  private final List<Binding> bindings;
  private final Components components;
  private final Map<CatalogEvent, List<ApplicableFault>> targets = new LinkedHashMap<>();

  SystemEvents(Scenario system, List<Binding> bindings, Components components) {
    this.scenario = system.name();
    this.bindings = bindings;
    this.components = components;
    List<CatalogEvent> own =
        CatalogEvent.all().stream().filter(CatalogEvent::isOnOwnSystems).toList();
    List<ApplicableFault> all =
        ApplicableFaults.of(system, own.stream().map(CatalogEvent::entry).toList()).faults();
    for (CatalogEvent event : own) {
      targets.put(
          event,
          all.stream()
              .filter(each -> each.entry().equals(event.entry()) && each.isTimely())
              .toList());
    }
    targets.values().removeIf(List::isEmpty);
  }

  List<String> names() {
    return targets.keySet().stream().map(CatalogEvent::name).distinct().toList();
  }

  /** Each event that an alert is held to, on the component that it watches and users need most. */
  List<AimedEvent> aimedAt(AdoptedAlert alert) {
    Aiming aiming = new Aiming(alert, bindings, "");
    List<AimedEvent> aimed = new ArrayList<>();
    targets.forEach(
        (event, possible) -> {
          if (!aiming.hits(List.of(possible.get(0).fault())).isEmpty()
              && !aiming.fits(event.spares())) {
            SystemAims.of(alert, bindings, possible, components)
                .hits()
                .forEach(hit -> aimed.add(new AimedEvent(scenario, event, hit.fault(), List.of())));
          }
        });
    return aimed;
  }
}
