package dev.skew.rehearse.incident.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The detectors' findings so far. Detectors run from causes to consequences, and each ignores the
 * symptoms that an earlier finding explains.
 */
public final class DetectorResults {
  private final List<DetectedFault> faults = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<String, List<Episode>> outages = new HashMap<>();

  DetectorResults() {}

  public void add(DetectedFault fault) {
    faults.add(fault);
  }

  /** Withdraws an earlier finding that a detector can explain better. */
  public void remove(DetectedFault fault) {
    faults.remove(fault);
  }

  /** The faults of all systems. */
  public List<DetectedFault> all() {
    return List.copyOf(faults);
  }

  /** Reports a limitation of the data, or a symptom that is not a fault. */
  public void note(String text) {
    notes.add(text);
  }

  /** Adds a note if any server is affected. Their names replace the template's {@code %s}. */
  public void noteAffected(
      List<RecordedServer> servers, Predicate<RecordedServer> isAffected, String template) {
    List<String> names = servers.stream().filter(isAffected).map(RecordedServer::name).toList();
    if (!names.isEmpty()) {
      note(template.formatted(String.join(", ", names)));
    }
  }

  /** Records a period in which a server was unresponsive, for any reason. */
  void addOutage(RecordedServer server, Episode when) {
    outages.computeIfAbsent(server.name(), name -> new ArrayList<>()).add(when);
  }

  /** Whether a server was unresponsive at a time, or within the margin before it. */
  public boolean isDown(RecordedServer server, long millis, long aftermathMillis) {
    return outages.getOrDefault(server.name(), List.of()).stream()
        .anyMatch(each -> each.covers(millis, aftermathMillis));
  }

  /** The faults that involve one of the servers: of the given kinds, or of any if none is given. */
  public List<DetectedFault> on(List<RecordedServer> servers, Finding.Kind... kinds) {
    return faults.stream()
        .filter(each -> kinds.length == 0 || List.of(kinds).contains(each.kind()))
        .filter(each -> servers.stream().anyMatch(server -> each.nodes().contains(server.name())))
        .toList();
  }

  /** The times in one of the faults, or within the margin after it. */
  public static LongPredicate during(List<DetectedFault> faults, long aftermathMillis) {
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
