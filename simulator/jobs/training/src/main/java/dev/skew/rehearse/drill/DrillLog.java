package dev.skew.rehearse.drill;

import java.util.List;
import java.util.Optional;

/**
 * The claims and hint requests of a drill, in time order. Actions are recorded as commands of the
 * run.
 *
 * @param injections the indexes of the trainer's commands, whose faults must also be detected
 * @param hintLevels the number of hints allowed per fault, up to {@link #ALL_HINTS}
 * @param typed the responders' shell lines, with claims and hints; only the debrief reads them
 * @param remarks status updates and refused claims, which no medal depends on
 * @param stoppedNanos when the responders skipped to the end; empty if they did not
 * @param hadHelper whether another person has acted or written in the attempt of one trainee
 */
public record DrillLog(
    List<Claim> claims,
    List<HintRequest> hints,
    List<Integer> injections,
    int hintLevels,
    List<DrillScript.ShellLine> typed,
    List<Remark> remarks,
    Optional<Long> stoppedNanos,
    boolean hadHelper) {

  /** The number of hint levels: where to look, the fault class, and the affected nodes. */
  public static final int ALL_HINTS = 3;

  /** A log without claims or hints. */
  public static final DrillLog EMPTY = new DrillLog(List.of(), List.of(), List.of(), ALL_HINTS);

  public record HintRequest(String who, long atNanos) {}

  public DrillLog {
    claims = List.copyOf(claims);
    hints = List.copyOf(hints);
    injections = List.copyOf(injections);
    typed = List.copyOf(typed);
    remarks = List.copyOf(remarks);
  }

  /** A log of a drill without a helper. */
  public DrillLog(
      List<Claim> claims,
      List<HintRequest> hints,
      List<Integer> injections,
      int hintLevels,
      List<DrillScript.ShellLine> typed,
      List<Remark> remarks,
      Optional<Long> stoppedNanos) {
    this(claims, hints, injections, hintLevels, typed, remarks, stoppedNanos, false);
  }

  /** A log without remarks. */
  public DrillLog(
      List<Claim> claims,
      List<HintRequest> hints,
      List<Integer> injections,
      int hintLevels,
      List<DrillScript.ShellLine> typed) {
    this(claims, hints, injections, hintLevels, typed, List.of(), Optional.empty());
  }

  /** A log without shell lines. */
  public DrillLog(
      List<Claim> claims, List<HintRequest> hints, List<Integer> injections, int hintLevels) {
    this(claims, hints, injections, hintLevels, List.of());
  }

  /** The log for the same run without one command, with later commands renumbered. */
  public DrillLog withoutCommand(int number) {
    return new DrillLog(
        claims,
        hints,
        injections.stream()
            .filter(each -> each != number)
            .map(each -> each > number ? each - 1 : each)
            .toList(),
        hintLevels,
        typed,
        remarks,
        stoppedNanos,
        hadHelper);
  }

  /** The same log, of an attempt in which another person has helped. */
  public DrillLog withHelper() {
    return new DrillLog(claims, hints, injections, hintLevels, typed, remarks, stoppedNanos, true);
  }

  /** The latest moment, up to this one, at which the responders could still answer. */
  long playedUntil(long nanos) {
    return Math.min(nanos, stoppedNanos.orElse(nanos));
  }
}
