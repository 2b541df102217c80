package dev.skew.observe.history;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The output of one recording rule before a run. It grows backward from the start of the run. */
final class Backfill {

  /** Evaluations are grouped in blocks of this many, counted from the start of the run. */
  private static final int BLOCK_STEPS = 32;

  /** Keeps a query within the limits on points and samples. */
  private static final int STEPS_PER_QUERY = 64 * BLOCK_STEPS;

  /** Enough for 30 days at an interval of one second. */
  private static final int MAX_STEPS = 30 * 86_400;

  /** Limits on the samples of one query and of all queries, and on those of the output. */
  private static final long MAX_QUERY_SAMPLES = 20_000_000;

  private static final long MAX_SAMPLES = 200_000_000;
  private static final long MAX_OUTPUT_SAMPLES = 8_000_000;

  /** Fails every query that needs more history, since a part would give it a wrong result. */
  private static final class TooExpensiveException extends PromqlQueryException {
    private static final long serialVersionUID = 1L;

    TooExpensiveException(String name) {
      super(
          "the history of %s is too expensive to compute; read less of it, or record fewer series"
              .formatted(name));
    }
  }

  private final Rule.Recording rule;
  private final RuleGroup group;
  private final SeriesSource source;
  private final PromqlEngine engine;
  private final Consumer<Series> onNewSeries;

  /** The timestamp of the last evaluation before the run. */
  private final long lastMillis;

  private final int maxSteps;
  private final Map<Labels, Output> outputs = new TreeMap<>();

  /** The number of evaluations so far, counted backward. */
  private int steps;

  private boolean isEvaluating;
  private boolean isExhausted;
  private long samples;
  private long querySamples;

  Backfill(
      Rule.Recording rule,
      RuleGroup group,
      SeriesSource source,
      RecordedHistory.Settings settings,
      Consumer<Series> onNewSeries) {
    long startMillis = settings.startMillis();
    long interval = group.intervalMillis();
    long wait = Math.floorMod(settings.phases().phaseMillis(group) - startMillis, interval);

    this.rule = rule;
    this.group = group;
    this.source = source;
    this.engine =
        new PromqlEngine(
            settings
                .options()
                .withLimits(
                    new PromqlOptions.Limits(
                        STEPS_PER_QUERY, Long.MAX_VALUE, () -> false, this::count)));
    this.onNewSeries = onNewSeries;
    this.lastMillis = startMillis + wait - interval - group.queryOffsetMillis();
    this.maxSteps =
        (int) Math.min(Math.floorDiv(lastMillis - settings.firstMillis(), interval) + 1, MAX_STEPS);
  }

  boolean mayMatch(List<LabelMatcher> matchers) {
    for (LabelMatcher each : matchers) {
      String known = each.name().equals(Labels.NAME) ? rule.name() : rule.labels().get(each.name());
      if (!known.isEmpty() && !each.matches(known)) {
        return false;
      }
    }
    return true;
  }

  /** Evaluates the rule back to a time. A rule that reads its own output sees none of its past. */
  void extendTo(long fromMillis) {
    long oldestMillis = lastMillis - maxSteps * group.intervalMillis();
    long needed =
        Math.max(0, lastMillis - Math.max(fromMillis, oldestMillis)) / group.intervalMillis();
    int target = (int) Math.min(maxSteps, (needed / BLOCK_STEPS + 1) * BLOCK_STEPS);
    if (isEvaluating) {
      return;
    }

    isEvaluating = true;
    try {
      while (steps < target) {
        int end = Math.min(target, steps + STEPS_PER_QUERY);
        evaluate(steps, end, target);
        steps = end;
      }
    } finally {
      isEvaluating = false;
    }
  }

  private void evaluate(int from, int to, int capacity) {
    long interval = group.intervalMillis();
    requireWithinLimits(!isExhausted);
    querySamples = 0;
    List<PromqlResult.Points> result;
    try {
      result =
          engine
              .range(rule.expression(), source, millisAt(to - 1), millisAt(from), interval)
              .series();
    } catch (TooExpensiveException e) {
      throw e;
    } catch (PromqlException e) {
      return; // A rule that fails records nothing.
    }

    requireWithinLimits(
        (long) Math.max(result.size(), outputs.size()) * capacity <= MAX_OUTPUT_SAMPLES);
    for (PromqlResult.Points points : result) {
      Map<String, String> labels = points.labels().toMap();
      labels.put(Labels.NAME, rule.name());
      labels.putAll(rule.labels().toMap());
      Output output = outputs.computeIfAbsent(Labels.of(labels), this::newOutput);
      output.reserve(capacity);
      for (int i = 0; i < points.samples().size(); i++) {
        int step = (int) ((lastMillis - points.samples().millisAt(i)) / interval);
        output.values[step] = points.samples().valueAt(i);
      }
    }
  }

  private void count(long more) {
    samples += more;
    querySamples += more;
    requireWithinLimits(samples <= MAX_SAMPLES && querySamples <= MAX_QUERY_SAMPLES);
  }

  void requireWithinLimits(boolean isWithin) {
    if (!isWithin) {
      isExhausted = true;
      throw new TooExpensiveException(rule.name());
    }
  }

  private Output newOutput(Labels labels) {
    Output output = new Output(labels);
    onNewSeries.accept(output);
    return output;
  }

  private long millisAt(int step) {
    return lastMillis - step * group.intervalMillis();
  }

  long estimatedBytes() {
    return outputs.values().stream().mapToLong(each -> 300 + 8L * each.values.length).sum();
  }

  /** One recorded series. */
  private final class Output implements Series {
    private final Labels labels;

    /** By step; the stale marker where the rule returned nothing. */
    private double[] values = {};

    /** The number of most recent steps that are known to have a value. */
    private int unbroken;

    private @Nullable RegularPast view;

    Output(Labels labels) {
      this.labels = labels;
    }

    @Override
    public Labels labels() {
      return labels;
    }

    void reserve(int capacity) {
      int length = values.length;
      if (length < capacity) {
        values = Arrays.copyOf(values, capacity);
        Arrays.fill(values, length, capacity, Samples.STALE);
      }
    }

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      extendTo(fromMillis);
      int known = isEvaluating ? 0 : Math.min(steps, values.length);
      while (unbroken < known && !Samples.isStale(values[unbroken])) {
        unbroken++;
      }
      if (known > 0 && (unbroken == known || millisAt(unbroken) < fromMillis)) {
        view().read(fromMillis, toMillis, into);
      } else {
        copy(known, fromMillis, toMillis, into);
      }
    }

    /** The unbroken steps, without a copy. */
    private RegularPast view() {
      long interval = group.intervalMillis();
      if (view == null || view.size() != unbroken) {
        view =
            new RegularPast(
                labels,
                new RegularPast.Times(millisAt(unbroken - 1), interval, unbroken),
                atMillis -> values[(int) ((lastMillis - atMillis) / interval)],
                false);
      }
      return view;
    }

    /** Copies the samples of a series with gaps, with a stale marker at the start of each. */
    private void copy(int known, long fromMillis, long toMillis, Samples into) {
      boolean isPresent = false;
      for (int step = known - 1; step >= 0 && millisAt(step) <= toMillis; step--) {
        boolean wasPresent = isPresent;
        isPresent = !Samples.isStale(values[step]);
        if ((isPresent || wasPresent) && millisAt(step) >= fromMillis) {
          into.add(millisAt(step), values[step]);
        }
      }
    }
  }
}
