package dev.skew.serve.incident;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The scenario of a built-in incident without the recorded response. */
final class BuiltInDrill {

  private BuiltInDrill() {}

  /**
   * The first entry is the trigger, and keeps its duration: in several incidents, the lesson is
   * that the outage outlasts it.
   */
  static String of(Incident incident, String scenarioText) {
    Set<Integer> response =
        incident.response().stream().map(TimelineChange::entry).collect(Collectors.toSet());
    Map<?, ?> scenario =
        (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(scenarioText);
    List<?> timeline = list(scenario, "timeline");
    Map<Object, Object> drill = new LinkedHashMap<>(scenario);
    drill.put(
        "timeline",
        IntStream.range(0, timeline.size())
            .filter(index -> index == 0 || !response.contains(index))
            .mapToObj(timeline::get)
            .toList());
    drill.put(
        "expect",
        list(scenario, "expect").stream()
            .map(each -> ((Map<?, ?>) each).get("invariant"))
            .filter(Objects::nonNull)
            .map(name -> new TreeMap<>(Map.of("invariant", name, "verdict", "open")))
            .toList());
    drill.put("description", "A drill based on a real incident.");
    drill.remove("teaches");
    drill.put(
        "drill",
        new TreeMap<>(
            Map.of(
                "briefing",
                "You are on call. When something goes wrong, find the cause and repair it.",
                "debrief",
                incident.scenario().description().strip())));
    return new Dump(DumpSettings.builder().build()).dumpToString(drill);
  }

  private static List<?> list(Map<?, ?> scenario, String key) {
    return scenario.get(key) instanceof List<?> list ? list : List.of();
  }
}
