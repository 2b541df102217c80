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
import java.util.stream.Stream;

/**
 * The comments that accept a regression. Each counts only for the change that adds it, so that it
 * hides no later one. The exception is {@code ignore-file}.
 */
final class Acceptance {
  private final Silences silences;
  private final ChartEdits chartEdits;
  private final List<Silences.Comment> added = new ArrayList<>();

  Acceptance(Comparison comparison, ChartEdits chartEdits) {
    this.silences = new Silences(comparison.now().wiring().repository());
    this.chartEdits = chartEdits;
    List<List<String>> earlier =
        commentsIn(comparison.before()).stream()
            .map(Acceptance::textOf)
            .collect(Collectors.toCollection(ArrayList::new));
    for (Silences.Comment each : commentsIn(comparison.now())) {
      if (!earlier.remove(textOf(each)) || each.isForFile()) {
        added.add(each);
      }
    }
  }

  /** A comment in the values of a chart is not in its output. */
  private static List<Silences.Comment> commentsIn(Answers answers) {
    String check = ChangeChecks.REGRESSION.name();
    return Stream.concat(
            new Silences(answers.wiring().repository()).allOf(check).stream(),
            Silences.commentsIn(answers.revision().chartSources()).stream()
                .filter(each -> each.check().equals(check)))
        .toList();
  }

  private static List<String> textOf(Silences.Comment comment) {
    return List.of(comment.subject(), comment.reason().text());
  }

  /** The reason of a comment at an edit, or of one that names its file or what is lost. */
  Optional<Fact> reasonFor(Optional<Edit> edit, Loss loss) {
    List<Edit> causes =
        edit.stream()
            .flatMap(each -> Stream.concat(Stream.of(each), chartEdits.behind(each).stream()))
            .toList();
    return first(
        each ->
            causes.stream().anyMatch(cause -> accepts(each, cause))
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
    return ("/" + ChartEdits.pathOf(edit)).endsWith("/" + comment.subject())
        || comment.appliesTo(edit.describe().origin())
        || (comment.subject().isEmpty() && edit.covers(place));
  }
}
