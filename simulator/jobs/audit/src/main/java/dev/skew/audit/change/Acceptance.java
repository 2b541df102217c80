package dev.skew.audit.change;

import dev.skew.audit.check.comment.Silences;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The comments that accept a regression. Each counts only for the change that adds it, so that it
 * hides no later one. The exception is {@code ignore-file}.
 */
final class Acceptance {
  private final Silences silences;
  private final List<Silences.Comment> added = new ArrayList<>();

  Acceptance(Comparison comparison) {
    this.silences = new Silences(comparison.now().wiring().repository());
    List<List<String>> earlier =
        new Silences(comparison.before().wiring().repository())
            .allOf(ChangeChecks.REGRESSION.name()).stream()
                .map(Acceptance::textOf)
                .collect(Collectors.toCollection(ArrayList::new));
    for (Silences.Comment each : silences.allOf(ChangeChecks.REGRESSION.name())) {
      if (!earlier.remove(textOf(each)) || each.isForFile()) {
        added.add(each);
      }
    }
  }

  private static List<String> textOf(Silences.Comment comment) {
    return List.of(comment.subject(), comment.reason().text());
  }

  /** The reason of a comment at an edit, or of one that names its file or what is lost. */
  Optional<Fact> reasonFor(Optional<Edit> edit, Loss loss) {
    return first(
        each ->
            edit.filter(any -> accepts(each, any)).isPresent()
                || each.subject().equals(loss.subject()));
  }

  /** The reason of a comment at a rule, or of one that names the alert. */
  Optional<Fact> reasonFor(AlertName alert) {
    return first(each -> each.subject().equals(alert.name()) || each.appliesTo(alert.origin()));
  }

  /** A note is silenced like any other finding. */
  Optional<Fact> reasonForNote(AuditFinding finding) {
    return finding.level() == Level.NOTE ? silences.reasonFor(finding) : Optional.empty();
  }

  private Optional<Fact> first(Predicate<Silences.Comment> fits) {
    return added.stream().filter(fits).map(Silences.Comment::reason).findFirst();
  }

  private static boolean accepts(Silences.Comment comment, Edit edit) {
    Origin place = comment.reason().origin();
    return ("/" + edit.version().path()).endsWith("/" + comment.subject())
        || comment.appliesTo(edit.describe().origin())
        || (comment.subject().isEmpty() && edit.covers(place));
  }
}
