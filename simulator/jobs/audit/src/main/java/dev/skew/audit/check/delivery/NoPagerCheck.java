package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.observe.pager.PagingPolicy;
import java.util.List;

/** Reports the trees that give urgent alerts only to integrations that wake nobody. */
record NoPagerCheck(CheckInfo info) implements Check {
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
                info.note(
                    tree.router().file().originAt("receivers"),
                    "this routing can page nobody: urgent alerts go only to chat, email or tickets",
                    "add a pager; if your chat is your pager, say so with the comment # skew pager: RECEIVER"))
        .toList();
  }
}
