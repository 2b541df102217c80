package dev.skew.serve.agent.author;

import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.simulation.RunListener;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the trace events of a run by kind, so that an author sees what a step can wait for. */
final class EventCounts implements RunListener {
  private final Map<String, LongSummaryStatistics> nanosByKind = new HashMap<>();

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(
        (atNanos, event) ->
            nanosByKind
                .computeIfAbsent(event.kind(), kind -> new LongSummaryStatistics())
                .accept(atNanos));
  }

  /** The times of each kind that has occurred, by its name. */
  Map<String, LongSummaryStatistics> nanosByKind() {
    return new TreeMap<>(nanosByKind);
  }
}
