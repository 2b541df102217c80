package dev.skew.system.host;

import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.tune.Rewrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The usual corrections of rules on machines. */
final class HostRewrites {

  private static final String IOWAIT_IS_IDLE = "waiting for the disk is idle time";
  private static final String MODE = "mode";

  private HostRewrites() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite.Replacement(IOWAIT_IS_IDLE, HostRewrites::idleRateWithIowait),
        new Rewrite.Replacement(IOWAIT_IS_IDLE, HostRewrites::busyTimeWithoutIowait),
        Rewrite.ofMetric(
            "free bytes include the blocks that are reserved for root",
            "node_filesystem_free_bytes",
            "node_filesystem_avail_bytes"),
        Rewrite.ofMetric(
            "the kernel frees the page cache when it needs the memory",
            "node_memory_MemFree_bytes",
            "node_memory_MemAvailable_bytes"));
  }

  /** The rates of the two modes are summed, because a surrounding average would halve them. */
  private static Optional<Expr> idleRateWithIowait(Expr node) {
    if (!(node instanceof Call call)
        || !List.of("rate", "irate").contains(call.function().name())
        || !(call.arguments().get(0) instanceof MatrixSelector range)) {
      return Optional.empty();
    }
    Expr.Grouping withoutMode = new Expr.Grouping(List.of(MODE), /* isWithout= */ true);
    return withIowait(range.vector(), LabelMatcher.Kind.EQUAL, LabelMatcher.Kind.MATCH)
        .map(bothModes -> ExprEdits.replaceSelectors(call, idleOnly -> bothModes))
        .map(rates -> new Aggregate(AggregateOperator.SUM, rates, null, withoutMode, node.span()));
  }

  private static Optional<Expr> busyTimeWithoutIowait(Expr node) {
    return node instanceof VectorSelector selector
        ? withIowait(selector, LabelMatcher.Kind.NOT_EQUAL, LabelMatcher.Kind.NO_MATCH)
        : Optional.empty();
  }

  /** Extends the matcher for idle CPU time to iowait; empty if the selector has no such matcher. */
  private static Optional<Expr> withIowait(
      VectorSelector selector, LabelMatcher.Kind written, LabelMatcher.Kind corrected) {
    int index = selector.matchers().indexOf(LabelMatcher.of(written, MODE, "idle"));
    if (!selector.metric().equals("node_cpu_seconds_total") || index < 0) {
      return Optional.empty();
    }
    List<LabelMatcher> matchers = new ArrayList<>(selector.matchers());
    matchers.set(index, LabelMatcher.of(corrected, MODE, "idle|iowait"));
    return Optional.of(selector.withMatchers(matchers));
  }
}
