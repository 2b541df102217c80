package dev.skew.observe.history;

import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the output that recording rules would have had before a run. A rule is evaluated only when a
 * query reads its output, and only as far back as that query looks.
 */
public final class RecordedHistory implements SeriesSource {

  /** Keeps a long chain of rules from exhausting the stack. */
  private static final int MAX_DEPTH = 64;

  private final SeriesSource underlying;
  private final long startMillis;
  private final List<Backfill> backfills = new ArrayList<>();
  private final PastIndex index = new PastIndex();

  /** The nesting of rules that read each other. */
  private int depth;

  /**
   * How and when rules are evaluated.
   *
   * @param firstMillis when history begins, since the epoch
   * @param startMillis when the run begins
   */
  public record Settings(
      PromqlOptions options, Phases phases, long firstMillis, long startMillis) {}

  /**
   * @param underlying the scraped history, and all series of the run
   */
  public RecordedHistory(List<RuleGroup> groups, SeriesSource underlying, Settings settings) {
    this.underlying = underlying;
    this.startMillis = settings.startMillis;
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Recording recording) {
          backfills.add(new Backfill(recording, group, this, settings, index::add));
        }
      }
    }
  }

  @Override
  public List<Series> select(List<LabelMatcher> matchers, long fromMillis, long toMillis) {
    if (fromMillis >= startMillis) {
      return underlying.select(matchers, fromMillis, toMillis);
    }

    // A listing of all names or all times must not evaluate every rule over all of history.
    boolean isListing =
        fromMillis <= 0 || matchers.stream().noneMatch(each -> each.name().equals(Labels.NAME));
    depth++;
    try {
      for (Backfill each : backfills) {
        if (!isListing && each.mayMatch(matchers)) {
          each.requireWithinLimits(depth <= MAX_DEPTH);
          each.extendTo(fromMillis);
        }
      }
    } finally {
      depth--;
    }
    return index.prependTo(underlying.select(matchers, fromMillis, toMillis), matchers);
  }

  /** Estimated heap of the output so far. */
  public long estimatedBytes() {
    return backfills.stream().mapToLong(Backfill::estimatedBytes).sum();
  }
}
