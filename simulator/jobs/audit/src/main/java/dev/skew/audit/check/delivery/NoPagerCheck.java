package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.observe.pager.PagingPolicy;
import java.util.List;

/** Reports the trees that give urgent alerts only to integrations that wake nobody. */
public final class NoPagerCheck implements Check {
  public static final CheckInfo INFO =
      CheckInfo.of(
          "no-pager",
          List.of(),
          "A routing that delivers urgent alerts, but has no receiver that [counts as a pager](../alerts/rules.md#what-counts-as-a-page).");

  @Override
  public CheckInfo info() {
    return INFO;
  }

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return RoutedTree.allOf(inspection)
        .filter(
            tree ->
                tree.router().hasBase()
                    && !PagingPolicy.hasPager(tree.router().routing())
                    && tree.unpaged().findAny().isPresent())
        .map(
            tree ->
                INFO.note(
                    tree.router().file().originAt("receivers"),
                    "this routing can page nobody: urgent alerts go only to chat, email or tickets",
                    "add a pager; if your chat is your pager, say so with the comment # skew pager: RECEIVER"))
        .toList();
  }
}
