package dev.skew.incidents.document;

import dev.skew.rehearse.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Rewrites the text of a scenario for a drill. */
public final class DrillScenarios {

  private static final String BRIEFING =
      "You are on call. When something goes wrong, find the cause and repair it.";

  private static final String UNCHECKED =
      "The replay behind this drill had not been checked against the record.";

  private DrillScenarios() {}

  /**
   * The drill of a drafted incident, which must have one.
   *
   * @param check how its latest replay compares with the record, for the debrief
   */
  public static String of(IncidentDocument incident, Edits edits, Optional<String> check) {
    return withDebrief(
        edits.withModel(incident.drill()), check.orElse(UNCHECKED), incident.assumptions());
  }

  /**
   * A built-in incident without the recorded response. The first entry is the trigger, and keeps
   * its duration: in several incidents, the lesson is that the outage outlasts it.
   */
  static String withoutResponse(String text, Scenario incident, List<TimelineChange> changes) {
    Set<Integer> response = changes.stream().map(TimelineChange::entry).collect(Collectors.toSet());
    Map<Object, Object> drill = load(text);
    List<?> timeline = list(drill, "timeline");
    var kept = IntStream.range(0, timeline.size()).filter(i -> i == 0 || !response.contains(i));
    drill.put("timeline", kept.mapToObj(timeline::get).toList());
    var names = invariants(drill).stream().map(each -> ((Map<?, ?>) each).get("invariant"));
    drill.put("expect", names.map(it -> parse("{invariant: " + it + ", verdict: open}")).toList());
    drill.put("description", "A drill based on a real incident.");
    drill.remove("teaches");
    String debrief = incident.description().strip();
    drill.put("drill", new TreeMap<>(Map.of("briefing", BRIEFING, "debrief", debrief)));
    return dump(drill);
  }

  /** Adds a sentence and the assumptions to the debrief, which the trainee sees only afterwards. */
  private static String withDebrief(String text, String sentence, List<String> assumptions) {
    Map<Object, Object> scenario = load(text);
    Map<?, ?> given = scenario.get("drill") instanceof Map<?, ?> map ? map : Map.of();
    Map<Object, Object> drill = new LinkedHashMap<>(given);
    drill.merge("debrief", sentence, (debrief, added) -> debrief + "\n\n" + added);
    scenario.put("drill", drill);
    scenario.putIfAbsent("assumptions", assumptions);
    return dump(scenario);
  }

  public static List<?> invariants(Map<?, ?> scenario) {
    return list(scenario, "expect").stream()
        .filter(each -> ((Map<?, ?>) each).containsKey("invariant"))
        .toList();
  }

  public static Map<Object, Object> load(String text) {
    return new LinkedHashMap<>((Map<?, ?>) parse(text));
  }

  public static Object parse(String text) {
    return new Load(LoadSettings.builder().build()).loadFromString(text);
  }

  public static String dump(Map<?, ?> scenario) {
    return new Dump(DumpSettings.builder().build()).dumpToString(scenario);
  }

  private static List<?> list(Map<?, ?> scenario, String key) {
    return scenario.get(key) instanceof List<?> list ? list : List.of();
  }
}
