package dev.skew.serve.http.scenario;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.Topology.Role;
import dev.skew.serve.result.JsonNumbers;
import java.io.IOException;
import java.math.BigDecimal;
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
      String teaches,
      String description,
      BigDecimal durationSeconds,
      int nodes,
      boolean isDetection,
      String problem) {}

  void writeTo(JsonGenerator json) throws IOException {
    UnaryOperator<String> kinds = directory.kinds();
    json.writeArrayFieldStart("scenarios");
    for (ScenarioDirectory.ScenarioSource each : directory.all()) {
      String name = each.file();
      Entry entry = cache.computeIfAbsent(each.text(), text -> read(name, text));
      json.writeStartObject();
      json.writeStringField("name", name);
      json.writeStringField("kind", kinds.apply(name));
      json.writeStringField("teaches", entry.teaches());
      json.writeStringField("description", entry.description());
      json.writeNumberField("durationSeconds", entry.durationSeconds());
      json.writeNumberField("nodes", entry.nodes());
      json.writeBooleanField("detectionExercise", entry.isDetection());
      if (!entry.problem().isEmpty()) {
        json.writeStringField("problem", entry.problem());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static Entry read(String name, String text) {
    try {
      Scenario scenario = ScenarioReader.read(name, text);
      return new Entry(
          scenario.teaches(),
          scenario.description().strip(),
          JsonNumbers.seconds(scenario.duration().toNanos()),
          scenario.topology().nodes().size() - scenario.topology().ofRole(Role.CLIENT).size(),
          scenario.drill().filter(DrillPart::detection).isPresent(),
          "");
    } catch (ScenarioException e) {
      return new Entry("", "", BigDecimal.ZERO, 0, false, String.valueOf(e.getMessage()));
    }
  }
}
