package dev.skew.alerts.ledger;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.simulation.DataLoss;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.check.LossCause;
import dev.skew.world.quorum.StoreEvent;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Counts the conflicts of one run. */
public final class ConflictCounter implements RunListener {

  private final Set<String> tickets = new HashSet<>(); // only counted
  private final Set<String> queuedKeys = new HashSet<>(); // only counted
  private long mergedWithoutTicket;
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
      queuedKeys.add(queued.key());
    } else if (event instanceof StoreEvent.ConflictMerged merged) {
      boolean wasQueued = queuedKeys.remove(merged.key());
      boolean isByOperator = merged.by() == StoreEvent.ConflictMerged.By.OPERATOR;
      mergedWithoutTicket += isByOperator && !wasQueued ? 1 : 0;
    }
  }

  /** The counts of the finished run. */
  public ConflictCounts counts(Report report) {
    return new ConflictCounts(
        conflicts,
        manualFixes(report),
        lostUpdates,
        valueOf(Measure.ACKNOWLEDGED_WRITES_LOST, report),
        lostWithoutConflict(report));
  }

  /** A keyspace without a merge policy queues nothing, yet its siblings need an operator too. */
  private double manualFixes(Report report) {
    double leftWithoutTicket = valueOf(Measure.UNRESOLVED_CONFLICTS, report) - queuedKeys.size();
    return tickets.size() + mergedWithoutTicket + Math.max(0, leftWithoutTicket);
  }

  private static double lostWithoutConflict(Report report) {
    return DataLoss.of(report).stream()
        .flatMap(loss -> loss.causes().entrySet().stream())
        .filter(each -> each.getKey() != LossCause.DISCARDED)
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private static double valueOf(Measure measure, Report report) {
    return report.measures().getOrDefault(measure.label(), 0).doubleValue();
  }
}
