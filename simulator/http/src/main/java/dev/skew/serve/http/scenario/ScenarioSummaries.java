package dev.skew.serve.http.scenario;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.Topology.Role;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Lists the available scenarios with the metadata from their files. */
final class ScenarioSummaries {

  private final ScenarioDirectory directory;

  /** Keyed by file contents, so that an edited file is parsed again. */
  private final Map<String, Entry> cache = new ConcurrentHashMap<>();

  ScenarioSummaries(ScenarioDirectory directory) {
    this.directory = directory;
  }

  /**
   * The listed metadata of a scenario.
   *
   * @param nodes the number of nodes, without clients
   * @param problem why the scenario is invalid; empty if it is valid
   */
  private record Entry(
      String title,
      String teaches,
      String description,
      long durationNanos,
      int nodes,
      boolean isDetection,
      String problem) {
    void writeTo(JsonObject json) {
      json.put("title", title)
          .put("teaches", teaches)
          .put("description", description)
          .putSeconds("durationSeconds", durationNanos)
          .put("nodes", nodes)
          .put("detectionExercise", isDetection)
          .putUnlessEmpty("problem", problem);
    }
  }

  void writeTo(JsonObject json) {
    UnaryOperator<String> kinds = directory.kinds();
    json.putObjects(
        "scenarios",
        directory.all(),
        (out, each) -> {
          String name = each.file();
          out.put("name", name).put("kind", kinds.apply(name));
          cache.computeIfAbsent(each.text(), text -> read(name, text)).writeTo(out);
        });
  }

  private static Entry read(String name, String text) {
    try {
      Scenario scenario = ScenarioReader.read(name, text);
      return new Entry(
          ScenarioTitle.of(scenario),
          scenario.teaches(),
          scenario.description().strip(),
          scenario.duration().toNanos(),
          scenario.topology().nodes().size() - scenario.topology().ofRole(Role.CLIENT).size(),
          scenario.drill().filter(DrillPart::detection).isPresent(),
          "");
    } catch (ScenarioException e) {
      return new Entry(name, "", "", 0, 0, false, String.valueOf(e.getMessage()));
    }
  }
}
