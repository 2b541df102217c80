package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.RowDecision.Part;
import dev.skew.rehearse.incident.impact.Cause;
import dev.skew.rehearse.incident.impact.Ending;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Impact;
import dev.skew.rehearse.incident.impact.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Places the faults of a cause so that the impact has its recorded times and phases. */
final class CauseSchedule {

  /**
   * A fault, and how long before the impact it begins.
   *
   * @param length empty if it ends with the impact
   */
  record Timed(Mechanism mechanism, Duration lead, Optional<Duration> length) {}

  /** A failover that ends an impact within this time is taken to be automatic. */
  private static final Duration QUICK_FAILOVER = Duration.ofMinutes(1);

  private static final Duration AFTER_FAILOVER = Duration.ofMinutes(2);

  private final Impact impact;
  private final Optional<CauseSystem> system;
  private final List<DraftEntry> entries = new ArrayList<>();

  private CauseSchedule(Impact impact, Optional<CauseSystem> system) {
    this.system = system;
    this.impact = impact;
  }

  /**
   * The first entry is that of the last fault, which hurts the users.
   *
   * @param system empty unless it is drafted for these causes
   */
  static List<DraftEntry> of(
      Impact impact, String service, List<Timed> chain, Optional<CauseSystem> system) {
    CauseSchedule schedule = new CauseSchedule(impact, system);
    long startNanos = impact.start().orElseThrow().value();
    Timed last = chain.get(chain.size() - 1);
    if (impact.shares().isEmpty()) {
      schedule.add(last, startNanos, null);
    } else {
      schedule.addPhases(last, service);
    }
    chain.subList(0, chain.size() - 1).forEach(each -> schedule.add(each, startNanos, null));
    return schedule.entries;
  }

  /**
   * Replays an impact whose size changes. The cause gives the smallest phase, and pauses while no
   * request fails. In a larger phase, the service fails further requests. If the cause is itself
   * such a failure of the service, these failures replace it.
   */
  private void addPhases(Timed cause, String service) {
    NavigableMap<Long, Double> shares = impact.shares();
    boolean isSymptom = cause.mechanism().onlyFailsRequestsOf(service);
    double causedShare = isSymptom ? 0 : impact.leastShare().orElseThrow();
    double previousShare = 0;
    for (Map.Entry<Long, Double> phase : shares.entrySet()) {
      long at = phase.getKey();
      double share = phase.getValue();
      if (!isSymptom && previousShare == 0 && share > 0) {
        // Only the first outbreak has a lead-up.
        Timed outbreak =
            entries.isEmpty() ? cause : new Timed(cause.mechanism(), Duration.ZERO, cause.length());
        add(outbreak, at, nextPause(shares, at));
      }
      if (share > causedShare) {
        addUntil(furtherFailures(service, share, causedShare), at, shares.higherKey(at));
      }
      previousShare = share;
    }
  }

  /** The start of the next phase without failures; null if there is none. */
  private static @Nullable Long nextPause(NavigableMap<Long, Double> shares, long fromNanos) {
    return shares.tailMap(fromNanos).entrySet().stream()
        .filter(each -> each.getValue() == 0)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  /** Fails enough of the requests that survive the cause to reach a share, to four decimals. */
  private Mechanism furtherFailures(String service, double share, double causedShare) {
    Severity added =
        new Severity.Errors(Math.rint(1e4 * (share - causedShare) / (1 - causedShare)) / 1e4);
    Mechanism symptom =
        ImpactCommand.of(Cause.UNKNOWN, added, false, false, Duration.ZERO)
            .at(service, service, "")
            .sizedFor(added, Duration.ZERO);
    return impact.status().map(Fact::value).map(symptom::withStatus).orElse(symptom);
  }

  private void add(Timed fault, long impactNanos, @Nullable Long until) {
    Mechanism slowed =
        fault.lead().isZero() ? fault.mechanism() : fault.mechanism().leadingUp(fault.lead());
    long atNanos = impactNanos - fault.lead().toNanos();
    if (fault.length().isEmpty()) {
      addUntil(slowed, atNanos, until);
      return;
    }
    DraftEntry.End end = new DraftEntry.End(atNanos + fault.length().get().toNanos(), false);
    addEntry(slowed, atNanos, staysAfterRepair(slowed) ? null : end);
    addRepair(slowed, end);
  }

  /**
   * Without {@code until}, the fault ends with the impact. A failure of monitoring stays, or alerts
   * would page for the errors that are still in their windows.
   */
  private void addUntil(Mechanism fault, long atNanos, @Nullable Long until) {
    DraftEntry.End end =
        until == null ? ImpactReplay.end(impact) : new DraftEntry.End(until, /* isAction= */ false);
    boolean stays = fault.breaksMonitoring() || staysAfterRepair(fault);
    addEntry(fault, atNanos, stays || end == null ? null : endOfFault(end, atNanos));
    if (end != null) {
      addRepair(fault, end);
    }
  }

  /** For example, a replaced primary stays down. */
  private static boolean staysAfterRepair(Mechanism fault) {
    return fault.repair().isPresent() && !fault.words().has("--duration", "${duration}");
  }

  private void addEntry(Mechanism fault, long atNanos, DraftEntry.@Nullable End end) {
    int row = entries.isEmpty() ? impact.start().orElseThrow().row() : -1;
    Part breakage = new Part(fault.breakage(), /* isAction= */ false, /* isAssumed= */ false);
    entries.add(new DraftEntry(nextId(), row, breakage, atNanos, end, "", fault.every()));
  }

  private void addRepair(Mechanism fault, DraftEntry.End end) {
    if (fault.repair().isPresent()) {
      Part repair = new Part(fault.repair().get(), /* isAction= */ true, /* isAssumed= */ false);
      entries.add(new DraftEntry(nextId(), -1, repair, end.atNanos(), null, ""));
    }
  }

  /**
   * The main fault outlasts an automatic failover, so that the system must recover by itself. If
   * its effect lingers, it ends early enough for the impact to end on time; that of a short fault
   * lingers less.
   */
  private DraftEntry.End endOfFault(DraftEntry.End ofImpact, long startNanos) {
    if (system.isEmpty() || !entries.isEmpty()) {
      return ofImpact;
    }
    Duration length = Duration.ofNanos(ofImpact.atNanos() - startNanos);
    boolean failedOver =
        impact.ending().filter(each -> each.value() == Ending.FAILOVER).isPresent();
    if (failedOver
        && length.compareTo(QUICK_FAILOVER) <= 0
        && system.get().causeWithoutRecovery().isPresent()) {
      return new DraftEntry.End(ofImpact.atNanos() + AFTER_FAILOVER.toNanos(), false);
    }
    Duration early =
        Duration.ofSeconds(Math.min(system.get().lingers().toSeconds(), length.toSeconds() / 4));
    return new DraftEntry.End(ofImpact.atNanos() - early.toNanos(), ofImpact.isAction());
  }

  private String nextId() {
    return ImpactReplay.ID + (entries.isEmpty() ? "" : "-" + (entries.size() + 1));
  }
}
