package dev.skew.observe.lint;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.promql.PromqlEngine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Suggests changes to an expression, so that one suggestion repairs each place with a defect. */
final class Fixes {
  private static final Comparator<Finding> WEIGHTIEST_FIRST =
      Comparator.comparing(Finding::effect)
          .thenComparing(each -> !each.maySilence())
          .thenComparing(Finding::isNote);

  private final Expr expression;
  private final Map<String, Edit> bySuggestion = new HashMap<>(); // never iterated

  private record Edit(Expr part, Expr replacement) {
    boolean overlaps(Edit other) {
      return ExprTrees.contains(part, other.part) || ExprTrees.contains(other.part, part);
    }
  }

  Fixes(Expr expression) {
    this.expression = expression;
  }

  /** The text of the whole expression after a change to one part of it. */
  String replacing(Expr part, Expr replacement) {
    String text = PromqlEngine.format(ExprEdits.replace(expression, part, replacement));
    bySuggestion.put(text, new Edit(part, replacement));
    return text;
  }

  /** The findings of one check get the changes of all, and each reason is given once. */
  List<Finding> completed(List<Finding> findings) {
    List<Finding> completed = new ArrayList<>();
    for (Finding finding : findings) {
      List<Finding> related =
          findings.stream()
              .filter(each -> each.kind() == finding.kind())
              .filter(each -> bySuggestion.containsKey(each.suggestion()))
              .toList();
      Optional<String> fix = related.contains(finding) ? combined(related) : Optional.empty();
      if (fix.isEmpty()) {
        completed.add(finding);
      } else if (speaksForItsReason(finding, related)) {
        completed.add(finding.suggesting(fix.get()));
      }
    }
    return completed;
  }

  private static boolean speaksForItsReason(Finding finding, List<Finding> related) {
    return related.stream()
        .filter(each -> each.reason().equals(finding.reason()))
        .min(WEIGHTIEST_FIRST)
        .equals(Optional.of(finding));
  }

  /** Returns empty unless there are several changes, each to another part. */
  private Optional<String> combined(List<Finding> findings) {
    List<Edit> edits = new ArrayList<>();
    IdentityHashMap<Expr, Expr> replacements = new IdentityHashMap<>(); // never iterated
    for (Finding finding : findings) {
      Edit edit = bySuggestion.get(finding.suggestion());
      if (edit == null || edits.stream().anyMatch(edit::overlaps)) {
        return Optional.empty();
      }
      edits.add(edit);
      replacements.put(edit.part, edit.replacement);
    }
    return edits.size() < 2
        ? Optional.empty()
        : Optional.of(
            PromqlEngine.format(
                ExprEdits.rewrite(
                    expression, each -> Optional.ofNullable(replacements.get(each)))));
  }
}
