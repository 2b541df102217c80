package dev.skew.alerts.ledger;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.quorum.StoreEvent;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Counts the conflicts of one run. */
public final class ConflictCounter implements RunListener {

  private final Set<String> tickets = new HashSet<>(); // only counted
  private long conflicts;
  private long lostUpdates;

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of((atNanos, event) -> count(event));
  }

  private void count(TraceEvent event) {
    if (event instanceof StoreEvent.ConflictDetected conflict) {
      conflicts++;
      lostUpdates += conflict.versioning().isByTimestamp() ? 1 : 0;
    } else if (event instanceof StoreEvent.ConflictQueued queued) {
      tickets.add(queued.ticket());
    }
  }

  /** The counts of the finished run. */
  public ConflictCounts counts(Report report) {
    Number lost = report.measures().getOrDefault(Measure.ACKNOWLEDGED_WRITES_LOST.label(), 0);
    return new ConflictCounts(conflicts, tickets.size(), lostUpdates, lost.doubleValue());
  }
}
