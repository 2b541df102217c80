package dev.skew.map.coverage;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.world.meter.Signal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A condition on a signal of an application. Teams export signals under their own metric names,
 * labels and units, so the PromQL depends on a {@link Binding}.
 *
 * @param threshold the threshold for the tests that have one; in seconds if it is a duration
 * @param by an attribute of the signal whose values are tested separately, such as {@code route}
 */
record SignalCondition(Signal signal, Test test, double threshold, Optional<String> by)
    implements Symptom.Condition {
  private static final String JOB = "job";
  private static final String STATUS = "status";
  private static final String RESULT = "result";
  private static final String SERVER_ERROR = "500";

  /** A bucket bound can stand for a threshold that differs by at most this factor. */
  private static final double BOUND_FACTOR = 3;

  enum Test {
    /** The share of the events that fail exceeds the threshold. */
    FAILED_SHARE_ABOVE,
    /** The 95th percentile of the durations exceeds the threshold. */
    P95_ABOVE,
    /** The mean of the durations exceeds the threshold. */
    MEAN_ABOVE,
    /** A gauge of an age exceeds the threshold. */
    AGE_ABOVE,
    /** The sum of a gauge exceeds the threshold. */
    SUM_ABOVE,
    /** A counter has stopped. */
    NO_EVENTS,
    /** A counter has grown. */
    ANY_EVENT,
    /** A counter has counted a failure. */
    ANY_FAILURE,
    /** All series of an instance are 0. */
    ALL_ZERO,
    /** A timestamp has passed. */
    EXPIRED
  }

  /**
   * Returns empty if the binding has another signal, or lacks a series or a label that the test
   * needs.
   */
  Optional<String> expressionFor(Binding binding, List<Binding> all) {
    boolean hasWholeSignal =
        binding.signal() == signal
            && binding.flag() == Binding.Flag.NONE
            && !binding.where().containsKey(STATUS);
    return hasWholeSignal
        ? grouping(binding).flatMap(labels -> expression(binding, labels, ownSeries(binding, all)))
        : Optional.empty();
  }

  /**
   * Selects the constant labels of a binding if its metric also carries other signals; otherwise
   * empty.
   */
  private static String ownSeries(Binding binding, List<Binding> all) {
    if (all.stream()
        .noneMatch(
            each -> each.name().equals(binding.name()) && each.signal() != binding.signal())) {
      return "";
    }
    Map<String, String> values = binding.labelsFor(Map.of()).orElse(Map.of());
    return binding.labels().entrySet().stream()
        .filter(label -> label.getValue().variables().isEmpty())
        .map(
            label ->
                LabelMatcher.equal(label.getKey(), values.getOrDefault(label.getKey(), ""))
                    .toString())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private Optional<String> expression(Binding binding, String grouping, String ownSeries) {
    String metric = hasSumAndCount(binding) ? binding.name() + "_count" : binding.name();
    String limit = FloatText.plain(threshold);
    return switch (test) {
      case FAILED_SHARE_ABOVE ->
          failedSeries(metric, binding)
              .map(
                  failed ->
                      rate(failed, grouping) + " / " + rate(metric, grouping) + " > " + limit);
      case P95_ABOVE -> percentileAbove(binding, grouping);
      case MEAN_ABOVE -> meanAbove(binding, grouping);
      case AGE_ABOVE -> Optional.of(metric + " > " + inUnitOf(binding, limit));
      case SUM_ABOVE -> Optional.of(sum(metric + ownSeries, grouping) + " > " + limit);
      case NO_EVENTS -> Optional.of(rate(metric, grouping) + " == 0");
      case ANY_EVENT ->
          Optional.of(sum("increase(" + metric + ownSeries + "[10m])", grouping) + " > 0");
      case ANY_FAILURE ->
          failedSeries(metric, binding)
              .map(failed -> sum("increase(" + failed + "[15m])", grouping) + " > 0");
      case ALL_ZERO -> Optional.of("max by (instance) (" + metric + ") == 0");
      case EXPIRED -> Optional.of(metric + " < " + inUnitOf(binding, "time()"));
    };
  }

  /**
   * Takes the bucket bound nearest to the threshold, because a percentile inside a bucket is
   * interpolated. It never exceeds the largest bound, so that one is of no use.
   */
  private Optional<String> percentileAbove(Binding binding, String grouping) {
    double wanted = threshold * unitsPerSecond(binding);
    double largest = binding.buckets().stream().max(Double::compare).orElse(0.0);
    Optional<Double> limit =
        binding.buckets().stream()
            .filter(
                bound ->
                    bound < largest
                        && bound >= wanted / BOUND_FACTOR
                        && bound <= wanted * BOUND_FACTOR)
            .min(Comparator.comparingDouble(bound -> Math.max(bound / wanted, wanted / bound)));
    if (limit.isEmpty() || largest <= wanted) {
      return Optional.empty();
    }
    String buckets = rate(binding.name() + "_bucket", grouping + ", le");
    return Optional.of(
        "histogram_quantile(0.95, " + buckets + ") > " + FloatText.plain(limit.get()));
  }

  private Optional<String> meanAbove(Binding binding, String grouping) {
    if (!hasSumAndCount(binding)) {
      return Optional.empty();
    }
    String mean =
        rate(binding.name() + "_sum", grouping) + " / " + rate(binding.name() + "_count", grouping);
    return Optional.of(mean + " > " + FloatText.plain(threshold * unitsPerSecond(binding)));
  }

  /** The labels to sum by; empty if no label of the binding has the attribute {@link #by}. */
  private Optional<String> grouping(Binding binding) {
    if (by.isEmpty()) {
      return Optional.of(JOB);
    }
    return binding.labels().entrySet().stream()
        .filter(label -> label.getValue().variables().contains(by.get()))
        .map(Map.Entry::getKey)
        .findFirst()
        .map(label -> label.equals(JOB) ? JOB : JOB + ", " + label);
  }

  /** A selector for failed requests, messages or job runs; empty if no label tells them apart. */
  private Optional<String> failedSeries(String metric, Binding binding) {
    List<LabelMatcher> signs =
        signal.attributes().contains(RESULT)
            ? signsOfFailure(binding, RESULT, "success", "failure")
            : signsOfFailure(binding, STATUS, "200", SERVER_ERROR);
    // A label with the status code is preferred, and must match all server errors.
    return signs.stream()
        .filter(sign -> sign.value().equals(SERVER_ERROR))
        .findFirst()
        .map(code -> LabelMatcher.of(LabelMatcher.Kind.MATCH, code.name(), "5.."))
        .or(() -> signs.stream().findFirst())
        .map(matcher -> metric + "{" + matcher + "}");
  }

  /** The labels that a series has for the bad value of an attribute, but not for the good one. */
  private static List<LabelMatcher> signsOfFailure(
      Binding binding, String attribute, String good, String bad) {
    Map<String, String> ofSuccess = binding.labelsFor(Map.of(attribute, good)).orElse(Map.of());
    Map<String, String> ofFailure = binding.labelsFor(Map.of(attribute, bad)).orElse(Map.of());
    return ofFailure.entrySet().stream()
        .filter(label -> !label.getValue().equals(ofSuccess.get(label.getKey())))
        .map(label -> LabelMatcher.equal(label.getKey(), label.getValue()))
        .toList();
  }

  private static String rate(String selector, String grouping) {
    return sum("rate(" + selector + "[2m])", grouping);
  }

  private static String sum(String expression, String grouping) {
    return "sum by (" + grouping + ") (" + expression + ")";
  }

  private static boolean hasSumAndCount(Binding binding) {
    return binding.form() == Binding.Form.HISTOGRAM || binding.form() == Binding.Form.SUMMARY;
  }

  /** Converts an expression in seconds to the unit of a binding. */
  private static String inUnitOf(Binding binding, String seconds) {
    return binding.unit() == Binding.Unit.SECONDS
        ? seconds
        : seconds + " * " + unitsPerSecond(binding);
  }

  private static int unitsPerSecond(Binding binding) {
    return switch (binding.unit()) {
      case SECONDS -> 1;
      case MILLISECONDS -> 1_000;
    };
  }
}
