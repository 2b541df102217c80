package dev.skew.observe.history;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlTimeoutException;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The output of one recording rule before a run. It grows backward from the start of the run. */
final class Backfill {

  /** Evaluations are grouped in blocks of this many, counted from the start of the run. */
  private static final int BLOCK_STEPS = 32;

  /** Keeps a query within the limits on points and samples. */
  private static final int STEPS_PER_QUERY = 64 * BLOCK_STEPS;

  /** Enough for 30 days at an interval of one second. */
  private static final int MAX_STEPS = 30 * 86_400;

  /** Limits on the samples of one range query and of all of them, and on those of the output. */
  private static final long MAX_QUERY_SAMPLES = 20_000_000;

  private static final long MAX_SAMPLES = 200_000_000;
  private static final long MAX_OUTPUT_SAMPLES = 8_000_000;

  /** Fails a query that needs too much history, since a part would give it a wrong result. */
  static final class TooExpensiveException extends PromqlQueryException {
    private static final long serialVersionUID = 1L;

    TooExpensiveException(String name) {
      super(
          "the history of %s is too expensive to compute; read less of it, or record fewer series"
              .formatted(name));
    }
  }

  /** Aborts a range query, which is then repeated with fewer steps. */
  private static final class TooManyStepsException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Holds the output of all rules. */
  interface Owner extends SeriesSource {
    void add(Rule.Recording rule, Series output);

    /** Whether it can hold this many more samples. */
    boolean hasRoomFor(long samples);
  }

  private final Rule.Recording rule;
  private final RuleGroup group;
  private final Owner owner;
  private final PromqlOptions options;

  /** The timestamp of the last evaluation before the run. */
  private final long lastMillis;

  private final int maxSteps;
  private final Map<Labels, Output> outputs = new TreeMap<>();

  /** The number of evaluations so far, counted backward. */
  private int steps;

  /** The smallest number of evaluations that is known to exceed a limit. */
  private int refusedSteps = Integer.MAX_VALUE;

  private int stepsPerQuery = STEPS_PER_QUERY;
  private boolean isEvaluating;
  private long samples;
  private long querySamples;
  private long outputSamples;

  Backfill(Rule.Recording rule, RuleGroup group, Owner owner, RecordedHistory.Settings settings) {
    long startMillis = settings.startMillis();
    long interval = group.intervalMillis();
    long wait = Math.floorMod(settings.phases().phaseMillis(group) - startMillis, interval);

    this.rule = rule;
    this.group = group;
    this.owner = owner;
    this.options = settings.options();
    this.lastMillis = startMillis + wait - interval - group.queryOffsetMillis();
    this.maxSteps =
        (int) Math.min(Math.floorDiv(lastMillis - settings.firstMillis(), interval) + 1, MAX_STEPS);
  }

  String name() {
    return rule.name();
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
  void extendTo(long fromMillis, BooleanSupplier isTimeUp) {
    long oldestMillis = lastMillis - maxSteps * group.intervalMillis();
    long needed =
        Math.max(0, lastMillis - Math.max(fromMillis, oldestMillis)) / group.intervalMillis();
    int target = (int) Math.min(maxSteps, (needed / BLOCK_STEPS + 1) * BLOCK_STEPS);
    if (isEvaluating) {
      return;
    }

    requireWithinLimits(target < refusedSteps, target);
    isEvaluating = true;
    try {
      while (steps < target) {
        int end = Math.min(target, steps + stepsPerQuery);
        try {
          store(evaluate(end, isTimeUp), target);
          samples += querySamples;
          steps = end;
        } catch (TooManyStepsException e) {
          requireWithinLimits(end - steps > 1, end);
          stepsPerQuery = (end - steps) / 2;
        }
      }
    } finally {
      isEvaluating = false;
    }
  }

  /** Evaluates the steps from the next one up to an exclusive end. */
  private List<PromqlResult.Points> evaluate(int end, BooleanSupplier isTimeUp) {
    PromqlOptions.Limits limits =
        new PromqlOptions.Limits(
            STEPS_PER_QUERY, Long.MAX_VALUE, isTimeUp, more -> count(more, end));
    querySamples = 0;
    try {
      return new PromqlEngine(options.withLimits(limits))
          .range(
              rule.expression(), owner, millisAt(end - 1), millisAt(steps), group.intervalMillis())
          .series();
    } catch (TooExpensiveException | PromqlTimeoutException e) {
      throw e;
    } catch (PromqlException e) {
      return List.of(); // A rule that fails records nothing.
    }
  }

  private void store(List<PromqlResult.Points> result, int capacity) {
    long interval = group.intervalMillis();
    long needed = (long) Math.max(result.size(), outputs.size()) * capacity;
    requireWithinLimits(
        needed <= MAX_OUTPUT_SAMPLES && owner.hasRoomFor(needed - outputSamples), capacity);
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

  private void count(long more, int end) {
    querySamples += more;
    requireWithinLimits(samples + querySamples <= MAX_SAMPLES, end);
    if (querySamples > MAX_QUERY_SAMPLES) {
      throw new TooManyStepsException();
    }
  }

  private void requireWithinLimits(boolean isWithin, int neededSteps) {
    if (!isWithin) {
      refusedSteps = Math.min(refusedSteps, Math.max(neededSteps, steps + 1));
      throw new TooExpensiveException(rule.name());
    }
  }

  private Output newOutput(Labels labels) {
    Output output = new Output(labels);
    owner.add(rule, output);
    return output;
  }

  private long millisAt(int step) {
    return lastMillis - step * group.intervalMillis();
  }

  long outputSamples() {
    return outputSamples;
  }

  long estimatedBytes() {
    return 300L * outputs.size() + 8 * outputSamples;
  }

  /** One recorded series. */
  private final class Output implements Series {
    private final Labels labels;

    /** The value at each step; the stale marker where the rule returned nothing. */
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
        outputSamples += capacity - length;
        values = Arrays.copyOf(values, capacity);
        Arrays.fill(values, length, capacity, Samples.STALE);
      }
    }

    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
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
                /* neverFalls= */ false);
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
