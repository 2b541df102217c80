package dev.skew.audit.live;

import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Presence;
import dev.skew.monitoring.evidence.Fact;
import java.util.List;
import java.util.stream.Stream;

/** Why a server has no series for a selector. */
public record Absence(Outlook outlook, Presence.Gap gap, List<Fact> evidence) {
  Absence(Outlook outlook, Presence.Cause cause, String reason, String fix, List<Fact> evidence) {
    this(outlook, new Presence.Gap(cause, Level.WARNING, reason, fix), evidence);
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
        Outlook.OPEN, gap, Stream.concat(evidence.stream(), Stream.of(excuse)).toList());
  }

  Absence perhapsUntilFailure() {
    return new Absence(
        outlook,
        new Presence.Gap(
            gap.cause(), gap.level(), gap.reason(), gap.fix(), /* mayAwaitFailure= */ true),
        evidence);
  }
}
