package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.RecoveryProblem;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What {@link FaultAttribution} has charged to one fault. Times are seconds of the run. */
final class FaultRecord {

  private static final int NOT_YET = -1;

  private final DrillIncident incident;
  private final Map<String, BitSet> suspectedByRole = new HashMap<>(); // never iterated
  private final List<RecoveryProblem> problems = new ArrayList<>();
  private int nowSecond;
  private int lastSeen = NOT_YET;
  private int lastProblem = NOT_YET;
  private int lastTrouble = NOT_YET;

  FaultRecord(DrillIncident incident) {
    this.incident = incident;
  }

  DrillIncident incident() {
    return incident;
  }

  void begin(int second) {
    nowSecond = second;
    problems.clear();
  }

  /** A problem is the fault itself, or its direct result. */
  void see(RecoveryProblem problem) {
    lastSeen = nowSecond;
    charge(problem);
  }

  void charge(RecoveryProblem problem) {
    problems.add(problem);
    lastProblem = nowSecond;
    lastTrouble = nowSecond;
  }

  /**
   * Requests of a system that fail in this second, and writes that it loses, count against the
   * fault.
   *
   * @param isHurt whether the system is known to fail requests or to lose writes
   */
  void suspect(String role, boolean isHurt) {
    suspectedByRole.computeIfAbsent(role, any -> new BitSet()).set(nowSecond);
    lastTrouble = isHurt ? nowSecond : lastTrouble;
  }

  boolean isSuspected(String role, int second) {
    BitSet seconds = suspectedByRole.get(role);
    return seconds != null && seconds.get(second);
  }

  /**
   * Whether the cause may be there. Some faults show only in their effects, so nothing proves that
   * such a fault is gone but a time without effects.
   */
  boolean isPresent() {
    return lastSeen == NOT_YET ? incident.isActive() || !isSettled() : lastSeen == nowSecond;
  }

  /** Whether the fault is present, or its effects have ended too recently to be sure. */
  boolean isOpen() {
    return isPresent() || !isSettled();
  }

  private boolean isSettled() {
    return isSettledAt(nowSecond);
  }

  boolean isSettledAt(int second) {
    return lastTrouble() + RecoveryTracker.WINDOW_SECONDS <= second;
  }

  /** The last second with any effect, or else the start of the latest occurrence. */
  int lastTrouble() {
    return Math.max(lastTrouble, RecoveryTracker.second(incident.lastStartNanos()));
  }

  /** The last second with a problem of the cluster's state; negative if there was none. */
  int lastProblem() {
    return lastProblem;
  }

  /** The last second in which the fault itself was seen; negative if it never was. */
  int lastSeen() {
    return lastSeen;
  }

  /** The problems of the current second. */
  List<RecoveryProblem> problems() {
    return List.copyOf(problems);
  }

  long estimatedBytes() {
    return (long) suspectedByRole.size() * nowSecond / Byte.SIZE;
  }
}
