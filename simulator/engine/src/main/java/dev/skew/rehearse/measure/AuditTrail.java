package dev.skew.rehearse.measure;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.world.fault.nemesis.FaultAuditEntry;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the fault events in the trace, to compare them with those actually executed. */
final class AuditTrail {

  private final List<FaultAuditEntry> recorded = new ArrayList<>();

  /** The commands that only read, of which the trace has just the answer. */
  private final Set<String> reads = new HashSet<>(); // never iterated

  /**
   * The result of a comparison.
   *
   * @param started faults and commands that started
   * @param ended started faults and commands that ended
   * @param refused commands that were rejected
   * @param missing executed or requested actions that the trace lacks or records differently
   * @param spurious trace events without an executed action
   */
  record Findings(long started, long ended, long refused, long missing, long spurious) {}

  void listenTo(Trace trace) {
    trace.listen(this::onTrace, List.of(FaultEvent.class));
  }

  void onTrace(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent fault) {
      FaultAuditEntry.fromTrace(atNanos, fault).ifPresent(recorded::add);
      if (fault.command().fault().isRead()) {
        reads.add(fault.entry());
      }
    }
  }

  /**
   * Compares events by time, kind, command and nodes.
   *
   * @param executed the nemesis's own log
   * @param dueCommands the IDs of the operator commands that were due
   */
  Findings compare(List<FaultAuditEntry> executed, List<String> dueCommands) {
    Map<FaultAuditEntry, Integer> unmatched = new HashMap<>(); // iterated only to sum
    recorded.forEach(action -> unmatched.merge(action, 1, Integer::sum));
    long missing = 0;
    for (FaultAuditEntry action : executed) {
      int count = unmatched.getOrDefault(action, 0);
      missing += count == 0 ? 1 : 0;
      unmatched.put(action, Math.max(0, count - 1));
    }
    for (String id : dueCommands) {
      boolean isTraced =
          reads.contains(id) || recorded.stream().anyMatch(action -> action.entry().equals(id));
      missing += isTraced ? 0 : 1;
    }
    long spurious = unmatched.values().stream().mapToLong(Integer::longValue).sum();
    return new Findings(
        count(executed, FaultAuditEntry.Kind.INJECTED),
        count(executed, FaultAuditEntry.Kind.CLEARED),
        count(executed, FaultAuditEntry.Kind.REJECTED),
        missing,
        spurious);
  }

  private static long count(List<FaultAuditEntry> actions, FaultAuditEntry.Kind kind) {
    return actions.stream().filter(action -> action.kind() == kind).count();
  }
}
