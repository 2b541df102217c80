package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.scenario.DrillPart.Diagnosis;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.util.List;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Checks that the stakeholders and diagnoses of a drill refer to its timeline.
 *
 * @param node the YAML node of the {@code drill} section, which is at {@code place}
 */
record DrillReferences(List<TimelineEntry> timeline, Node node, Place place) {

  void check(DrillPart drill) {
    for (int i = 0; i < drill.stakeholders().size(); i++) {
      checkCause("stakeholders", i, drill.stakeholders().get(i).cause());
    }
    for (int i = 0; i < drill.diagnoses().size(); i++) {
      Diagnosis diagnosis = drill.diagnoses().get(i);
      if (diagnosis.fault().isEmpty()) {
        checkCause("diagnoses", i, diagnosis.cause());
      } else if (diagnosis.cause().isEmpty()) {
        checkFault(i, diagnosis.fault());
      } else {
        reject("diagnoses", i, "has both cause and fault; remove one");
      }
    }
  }

  private void checkCause(String list, int index, String cause) {
    List<String> causes = PlannedEntry.causes(timeline);
    if (!cause.isEmpty() && !causes.contains(cause)) {
      String remedy = causes.isEmpty() ? "; remove cause" : Suggestions.hint(cause, causes);
      reject(list, index, "no timeline entry has the cause \"%s\"%s".formatted(cause, remedy));
    }
  }

  private void checkFault(int index, String id) {
    List<String> ids =
        timeline.stream()
            .filter(each -> !each.benign() && !each.id().isEmpty())
            .map(TimelineEntry::id)
            .toList();
    if (!ids.contains(id)) {
      String remedy =
          ids.isEmpty() ? "; add the id to an entry that is not benign" : Suggestions.hint(id, ids);
      reject(
          "diagnoses", index, "no fault in the timeline has the id \"%s\"%s".formatted(id, remedy));
    }
  }

  private void reject(String list, int index, String message) {
    place.child(list).item(index).problem(YamlData.locate(node, List.of(list, index)), message);
  }
}
