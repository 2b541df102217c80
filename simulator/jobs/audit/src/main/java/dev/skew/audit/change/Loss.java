package dev.skew.audit.change;

import dev.skew.audit.finding.AlertName;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import java.util.List;

/**
 * Something that worked before a change, and is not known to work after it.
 *
 * @param effect completes "this change ..."; {@link #ALERTS} stands for the number of alerts
 * @param subject the name of the workload, the job or the alert
 * @param alerts the current alerts that it affects
 * @param parts the current parts that it concerns
 * @param evidence the facts of the current revision
 * @param earlierLines the lines of the earlier revision on which it depended
 * @param currentLines the lines of the current revision on which it depends
 */
record Loss(
    Kind kind,
    String effect,
    String subject,
    List<AlertName> alerts,
    List<Part> parts,
    List<Fact> evidence,
    List<Origin> earlierLines,
    List<Origin> currentLines) {

  static final String ALERTS = "{alerts}";

  /** Whether the files show the loss, from the gravest kind to the mildest. */
  enum Kind {
    REGRESSION,
    UNDECIDED,
    /** The alert still notifies, but much later. */
    DELAY
  }

  /** Whether another comparison with the same earlier revision has found this loss too. */
  boolean isLike(Loss other) {
    return kind == other.kind
        && subject.equals(other.subject)
        && earlierLines.equals(other.earlierLines);
  }

  Loss withAlerts(List<AlertName> others) {
    return new Loss(kind, effect, subject, others, parts, evidence, earlierLines, currentLines);
  }
}
