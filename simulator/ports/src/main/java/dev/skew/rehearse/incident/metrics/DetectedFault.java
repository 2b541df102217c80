package dev.skew.rehearse.incident.metrics;

import dev.skew.rehearse.incident.metrics.Finding.Kind;
import java.util.List;
import java.util.stream.Stream;

/** What a detector reports. The components are those of a {@link Finding}. */
public record DetectedFault(
    Kind kind,
    List<String> nodes,
    Episode when,
    double size,
    boolean isSizeEstimated,
    List<Kind> alternatives,
    String evidence,
    String flags) {

  public static DetectedFault of(Kind kind, List<String> nodes, Episode when, String evidence) {
    return new DetectedFault(kind, nodes, when, 0, false, List.of(), evidence, "");
  }

  public static DetectedFault of(Kind kind, RecordedServer server, Episode when, String evidence) {
    return of(kind, List.of(server.name()), when, evidence);
  }

  /** A copy with a size that the metrics give exactly. */
  public DetectedFault withSize(double seconds) {
    return new DetectedFault(kind, nodes, when, seconds, false, alternatives, evidence, flags);
  }

  /** A copy with a size that fitting may change. */
  public DetectedFault withEstimatedSize(double seconds) {
    return new DetectedFault(kind, nodes, when, seconds, true, alternatives, evidence, flags);
  }

  public DetectedFault withAlternatives(Kind... others) {
    return new DetectedFault(
        kind, nodes, when, size, isSizeEstimated, List.of(others), evidence, flags);
  }

  /** Adds a kind that the data does not rule out, if the condition holds. */
  public DetectedFault withAlternativeIf(boolean isPossible, Kind other) {
    Stream<Kind> all = Stream.concat(alternatives.stream(), Stream.of(other));
    return isPossible ? withAlternatives(all.toArray(Kind[]::new)) : this;
  }

  public DetectedFault withFlags(String other) {
    return new DetectedFault(
        kind, nodes, when, size, isSizeEstimated, alternatives, evidence, other);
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
        isSizeEstimated,
        alternatives,
        evidence,
        flags,
        start,
        end);
  }
}
