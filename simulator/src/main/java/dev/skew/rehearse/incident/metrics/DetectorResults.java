package dev.skew.rehearse.incident.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The detectors' findings so far. Detectors run from causes to consequences, and each ignores the
 * symptoms that an earlier finding explains.
 */
final class DetectorResults {
  private final List<DetectedFault> faults = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<String, List<Episode>> outages = new HashMap<>();

  void add(DetectedFault fault) {
    faults.add(fault);
  }

  void note(String text) {
    notes.add(text);
  }

  /** Records a period in which a server was unresponsive, for any reason. */
  void addOutage(RecordedServer server, Episode when) {
    outages.computeIfAbsent(server.name(), name -> new ArrayList<>()).add(when);
  }

  boolean isDown(RecordedServer server, long millis, long aftermathMillis) {
    return outages.getOrDefault(server.name(), List.of()).stream()
        .anyMatch(each -> each.covers(millis, aftermathMillis));
  }

  /** The faults of the given kinds that involve one of the servers. */
  List<DetectedFault> on(List<RecordedServer> servers, Finding.Kind... kinds) {
    return faults.stream()
        .filter(each -> List.of(kinds).contains(each.kind()))
        .filter(each -> servers.stream().anyMatch(server -> each.nodes().contains(server.name())))
        .toList();
  }

  static LongPredicate during(List<DetectedFault> faults, long aftermathMillis) {
    return millis -> faults.stream().anyMatch(each -> each.when().covers(millis, aftermathMillis));
  }

  List<Finding> findings() {
    return faults.stream()
        .map(DetectedFault::toFinding)
        .sorted(Comparator.comparing(Finding::start))
        .toList();
  }

  List<String> notes() {
    return List.copyOf(notes);
  }
}
