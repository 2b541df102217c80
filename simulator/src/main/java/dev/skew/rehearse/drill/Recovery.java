package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.AnswerLog;
import dev.skew.rehearse.measure.VitalSigns;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Problem;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntBinaryOperator;

/** Records each second whether anything is wrong, and finds when each fault was resolved. */
final class Recovery implements Onlooker {

  static final long NEVER = Long.MAX_VALUE;

  /**
   * Requests are judged over windows of this length, which is also how long a recovery must hold.
   */
  private static final int WINDOW_SECONDS = second(HiddenFault.HELD_NANOS);

  private static final int LOSS_GAP_SECONDS = 5;

  private final Incidents incidents;
  private final Inspector inspector;
  private final AnswerLog answers;
  private final HarmWatch harm;
  private final BitSet impaired = new BitSet(); // by second
  private List<Problem> problems = List.of();
  private int nowSecond;
  private boolean isStarted;

  /** The writes that only stopped servers have, and how many of them the responders put there. */
  private long stranded;

  private long strandedByActions;

  /**
   * Writes that were being lost before the first action, as with two primaries, until that stops.
   */
  private long inherited;

  private int inheritedSecond;

  Recovery(Cluster cluster, Incidents incidents) {
    this.incidents = incidents;
    this.inspector = new Inspector(cluster, incidents);
    this.answers = AnswerLog.of(cluster);
    this.harm = new HarmWatch(cluster, incidents, inspector, answers);
  }

  static int second(long nanos) {
    return Math.toIntExact(nanos / SimTime.SECOND);
  }

  void onEvent(long atNanos, FaultEvent event) {
    isStarted = true;
    if (incidents.isByResponder(event.entry()) && !event.command().fault().isTelemetryOnly()) {
      harm.onAction(atNanos, event, problems);
    }
  }

  @Override
  public long nextNanos() {
    return (nowSecond + 1) * SimTime.SECOND;
  }

  @Override
  public void look(long atNanos) {
    nowSecond = second(atNanos);
    if (isStarted) {
      problems = inspector.problems(atNanos);
      impaired.set(nowSecond, !problems.isEmpty());
      harm.onSecond(nowSecond, problems);
      followStranded(atNanos);
      followInherited();
    }
  }

  private void followStranded(long atNanos) {
    long before = stranded;
    stranded = inspector.sum(RecoveryCheck::unrecoverableWrites);
    if (stranded > before
        && harm.followsAction(atNanos)
        && incidents.all().stream()
            .allMatch(each -> each.repeatedNanos() < harm.lastActionNanos())) {
      strandedByActions += stranded - before;
    }
  }

  private void followInherited() {
    boolean isContinuing = inherited > 0 && nowSecond - inheritedSecond <= LOSS_GAP_SECONDS;
    if (isContinuing || !harm.hasActed()) {
      long lost = inspector.sum(RecoveryCheck::lostWrites);
      inheritedSecond = lost > inherited ? nowSecond : inheritedSecond;
      inherited = lost;
    }
  }

  /** How many writes the faults may have put beyond any repair. */
  long unrecoverableWrites() {
    return Math.max(inherited, stranded - strandedByActions);
  }

  Inspector inspector() {
    return inspector;
  }

  HarmWatch harm() {
    return harm;
  }

  /** What is wrong with the state of the cluster now. */
  List<Problem> problems() {
    return problems;
  }

  /** The same in words, with the requests that fail. */
  List<String> remaining() {
    List<String> all = new ArrayList<>();
    for (AnswerLog.Count each : answers.counts(nowSecond - WINDOW_SECONDS, nowSecond)) {
      if (each.answeredShare() < VitalSigns.HEALTHY_SHARE) {
        all.add(
            "%d of %d %s requests in the last %d s failed or took over 1 s"
                .formatted(each.failed(), each.total(), each.role(), WINDOW_SECONDS));
      }
    }
    problems.stream().map(Problem::text).distinct().forEach(all::add);
    return all;
  }

  /** Whether nothing has been wrong for the last so many seconds. */
  boolean isWellFor(int seconds) {
    int from = nowSecond - seconds;
    return from >= 0 && impaired.nextSetBit(from + 1) < 0 && servedSince(from, nowSecond) == from;
  }

  /** From when users were served, until the end or the next fault; or {@link #NEVER}. */
  long mitigatedNanos(Incident incident) {
    return heldSince(incident, this::servedSince);
  }

  /** From when nothing was wrong, until the end or the next fault; or {@link #NEVER}. */
  long resolvedNanos(Incident incident) {
    return heldSince(
        incident,
        (from, to) -> {
          int intact = Math.max(from, impaired.previousSetBit(to) + 1);
          return intact + WINDOW_SECONDS > to ? intact : servedSince(intact, to);
        });
  }

  /**
   * @param since the second in a span from which a condition held to the end of that span
   */
  private long heldSince(Incident incident, IntBinaryOperator since) {
    int from = second(incident.repeatedNanos());
    List<Integer> ends = new ArrayList<>();
    incidents.all().stream()
        .filter(other -> other.beganNanos() > incident.repeatedNanos())
        .forEach(other -> ends.add(second(other.beganNanos() - 1)));
    ends.add(nowSecond);
    for (int end : ends) {
      int start = since.applyAsInt(from, end);
      if (start + WINDOW_SECONDS <= end) {
        return Math.max(incident.beganNanos(), start * SimTime.SECOND);
      }
    }
    return NEVER;
  }

  /** The start of the windows up to {@code to} in which users were served without exception. */
  private int servedSince(int from, int to) {
    for (int start = to - WINDOW_SECONDS; start >= from; start--) {
      long startNanos = start * SimTime.SECOND;
      if (answers.answeredShare(startNanos, startNanos + HiddenFault.HELD_NANOS)
          < VitalSigns.HEALTHY_SHARE) {
        return start + 1;
      }
    }
    return from;
  }

  @Override
  public long estimatedBytes() {
    return answers.estimatedBytes() + impaired.size() / 4;
  }
}
