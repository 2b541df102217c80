package dev.skew.rehearse.incident.metrics;

import dev.skew.rehearse.incident.metrics.Finding.Kind;
import java.util.List;

/** An intermediate finding of a detector. */
record DetectedFault(
    Kind kind,
    List<String> nodes,
    Episode when,
    double size,
    List<Kind> alternatives,
    String evidence,
    String flags) {

  static DetectedFault of(Kind kind, List<String> nodes, Episode when, String evidence) {
    return new DetectedFault(kind, nodes, when, 0, List.of(), evidence, "");
  }

  static DetectedFault of(Kind kind, RecordedServer server, Episode when, String evidence) {
    return of(kind, List.of(server.name()), when, evidence);
  }

  DetectedFault withSize(double seconds) {
    return new DetectedFault(kind, nodes, when, seconds, alternatives, evidence, flags);
  }

  DetectedFault withAlternatives(Kind... others) {
    return new DetectedFault(kind, nodes, when, size, List.of(others), evidence, flags);
  }

  DetectedFault withFlags(String other) {
    return new DetectedFault(kind, nodes, when, size, alternatives, evidence, other);
  }

  Finding toFinding() {
    Finding.Range start = Finding.Range.of(when.before(), when.first());
    Finding.Range end = when.isOpen() ? null : Finding.Range.of(when.last(), when.after());
    return new Finding(
        kind,
        nodes,
        start.at(0.5),
        end == null ? null : end.at(0.5),
        size,
        alternatives,
        evidence,
        flags,
        start,
        end);
  }
}
