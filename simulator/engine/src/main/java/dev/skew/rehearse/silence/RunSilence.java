package dev.skew.rehearse.silence;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Map;

/**
 * A silence in virtual time, as Alertmanager lists it.
 *
 * @param untilNanos when it expires or was ended
 */
public record RunSilence(
    String id,
    List<LabelMatcher> matchers,
    long fromNanos,
    long untilNanos,
    String author,
    String comment,
    Map<String, String> annotations) {

  /**
   * The silence that an action with an ID creates. It keeps the start of one that it continues.
   *
   * @param existing the silences before the action
   */
  public static RunSilence of(SilenceAction.Add add, List<RunSilence> existing, long nowNanos) {
    long startNanos = nowNanos + add.delay().toNanos();
    long fromNanos =
        existing.stream()
            .filter(each -> each.id.equals(add.id()) && each.isContinuedBy(add, nowNanos))
            .mapToLong(RunSilence::fromNanos)
            .findFirst()
            .orElse(startNanos);
    return new RunSilence(
        add.id(),
        add.matchers(),
        fromNanos,
        startNanos + add.length().toNanos(),
        add.author(),
        add.comment(),
        add.annotations());
  }

  /** Whether an update leaves its past as it is, which is when Alertmanager keeps the ID. */
  public boolean canBecome(SilenceAction.Add update, long nowNanos) {
    boolean isPending = nowNanos < fromNanos && nowNanos < untilNanos;
    return isPending ? matchers.equals(update.matchers()) : isContinuedBy(update, nowNanos);
  }

  private boolean isContinuedBy(SilenceAction.Add update, long nowNanos) {
    boolean isActive = fromNanos <= nowNanos && nowNanos < untilNanos;
    return isActive && update.delay().isZero() && matchers.equals(update.matchers());
  }

  RunSilence endedAt(long nanos) {
    return new RunSilence(
        id,
        matchers,
        Math.min(fromNanos, nanos),
        Math.min(untilNanos, nanos),
        author,
        comment,
        annotations);
  }
}
