package dev.skew.audit.check.monitor;

import dev.skew.audit.check.Inspection;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.operator.Monitor;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.rules.RuleUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A monitor or a PrometheusRule.
 *
 * @param isSelected whether any server selects it
 * @param parts its jobs or its rules
 */
record Selectable(Manifest resource, Conclusion isSelected, List<Part> parts) {

  static List<Selectable> monitorsOf(Wiring wiring) {
    record Place(Origin origin, String name) {}
    Map<Place, Selectable> byPlace = new LinkedHashMap<>();
    for (Monitor each : wiring.monitors()) {
      byPlace.merge(
          new Place(each.resource().file().origin(), each.resource().name()),
          new Selectable(each.resource(), each.isSelected(), each.parts()),
          Selectable::or);
    }
    return List.copyOf(byPlace.values());
  }

  static List<Selectable> rulesOf(Inspection inspection) {
    return inspection.units().stream()
        .filter(each -> each.unit().form() == RuleUnit.Form.RESOURCE)
        .flatMap(
            each ->
                each
                    .unit()
                    .resource()
                    .map(
                        resource ->
                            new Selectable(resource, each.isLoaded(), List.of(each.unit().part())))
                    .stream())
        .toList();
  }

  /** Whether no file states the labels that it needs. */
  boolean isUnsettled() {
    return isSelected.doubt().equals(Optional.of(Doubt.NO_SERVER))
        || isSelected.evidence().contains(OperatorSelection.HAS_SELECTED_LABELS);
  }

  private Selectable or(Selectable other) {
    return new Selectable(
        resource,
        isSelected.or(other.isSelected),
        Stream.concat(parts.stream(), other.parts.stream()).distinct().toList());
  }
}
