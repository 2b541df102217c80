package dev.skew.audit.live;

import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Presence;
import dev.skew.monitoring.evidence.Fact;
import java.util.List;
import java.util.stream.Stream;

/**
 * Why a server has no series for a selector.
 *
 * @param mayAwaitFailure whether a program may create them only when something fails
 */
public record Absence(
    Outlook outlook,
    Presence.Cause cause,
    String reason,
    String fix,
    List<Fact> evidence,
    boolean mayAwaitFailure) {
  Absence(Outlook outlook, Presence.Cause cause, String reason, String fix, List<Fact> evidence) {
    this(outlook, cause, reason, fix, evidence, /* mayAwaitFailure= */ false);
  }

  /** Whether the series can still appear. */
  public enum Outlook {
    /** Programs create such series with the first event. */
    EXPECTED,
    /** Nothing speaks for or against it, as for a value of a gauge's label. */
    OPEN,
    /** The name is probably wrong, but some libraries hide a metric until its first use. */
    DOUBTFUL,
    /** Only a change to the rule or to the program would help. */
    NEVER
  }

  public boolean isDefect() {
    return outlook == Outlook.DOUBTFUL || outlook == Outlook.NEVER;
  }

  /** The same absence, with a reason why it may end. */
  Absence excusedBy(Fact excuse) {
    return new Absence(
        Outlook.OPEN,
        cause,
        reason,
        fix,
        Stream.concat(evidence.stream(), Stream.of(excuse)).toList(),
        mayAwaitFailure);
  }

  Absence perhapsUntilFailure() {
    return new Absence(outlook, cause, reason, fix, evidence, /* mayAwaitFailure= */ true);
  }

  public Presence.Gap gap() {
    return new Presence.Gap(cause, Level.WARNING, reason, fix, mayAwaitFailure);
  }
}
