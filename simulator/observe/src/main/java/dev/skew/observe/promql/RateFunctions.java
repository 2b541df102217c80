package dev.skew.observe.promql;

/** Rates, deltas and regressions over a range ({@code promql/functions.go}). */
final class RateFunctions {

  /**
   * A gap at a window edge of this many mean sample intervals means that the series starts or ends.
   */
  private static final double EXTRAPOLATION_THRESHOLD = 1.1;

  private RateFunctions() {}

  static RangeFunction rate(Mode mode) {
    return window -> extrapolated(window, mode, /* isCounter= */ true, /* isPerSecond= */ true);
  }

  static RangeFunction increase(Mode mode) {
    return window -> extrapolated(window, mode, /* isCounter= */ true, /* isPerSecond= */ false);
  }

  static RangeFunction delta(Mode mode) {
    return window -> extrapolated(window, mode, /* isCounter= */ false, /* isPerSecond= */ false);
  }

  private static double extrapolated(
      Window window, Mode mode, boolean isCounter, boolean isPerSecond) {
    int size = window.size();
    if (size < 2) {
      return Column.ABSENT;
    }
    double first = window.value(0);
    double change = window.lastValue() - first;
    if (isCounter) {
      change = window.adjustForResets(change);
    }
    double sampled = (window.lastMillis() - window.millis(0)) / 1000.0;
    double meanInterval = sampled / (size - 1);
    double zeroGap =
        isCounter && change > 0 && first >= 0
            ? sampled * (first / change)
            : Double.POSITIVE_INFINITY;
    double startGap = (window.millis(0) - window.startMillis()) / 1000.0;
    double endGap = (window.endMillis() - window.lastMillis()) / 1000.0;
    double covered =
        mode == Mode.V2
            ? sampled + extrapolation(Math.min(startGap, zeroGap), meanInterval)
            : sampled + Math.min(extrapolation(startGap, meanInterval), zeroGap);
    double factor = (covered + extrapolation(endGap, meanInterval)) / sampled;
    double seconds = (window.endMillis() - window.startMillis()) / 1000.0;
    return change * (isPerSecond ? factor / seconds : factor);
  }

  /** Extrapolates to the window edge, or by half an interval if the series starts or ends. */
  private static double extrapolation(double gap, double meanInterval) {
    return gap < meanInterval * EXTRAPOLATION_THRESHOLD ? gap : meanInterval / 2;
  }

  static double irate(Window window) {
    return instant(window, /* isRate= */ true);
  }

  static double idelta(Window window) {
    return instant(window, /* isRate= */ false);
  }

  private static double instant(Window window, boolean isRate) {
    int size = window.size();
    if (size < 2) {
      return Column.ABSENT;
    }
    double last = window.lastValue();
    double before = window.value(size - 2);
    long millis = window.lastMillis() - window.millis(size - 2);
    if (millis == 0) {
      return Column.ABSENT;
    }
    double change = isRate && last < before ? last : last - before;
    return isRate ? change / (millis / 1000.0) : change;
  }

  static double resets(Window window) {
    int resets = 0;
    for (int i = 1; i < window.size(); i++) {
      resets += window.value(i) < window.value(i - 1) ? 1 : 0;
    }
    return resets;
  }

  static double changes(Window window) {
    int changes = 0;
    for (int i = 1; i < window.size(); i++) {
      double before = window.value(i - 1);
      double now = window.value(i);
      changes += now != before && !(Double.isNaN(now) && Double.isNaN(before)) ? 1 : 0;
    }
    return changes;
  }

  static RangeFunction deriv(Mode mode) {
    return window ->
        window.size() < 2 ? Column.ABSENT : Line.through(window, window.millis(0), mode).slope;
  }

  /** The regression line's value some seconds after the evaluation. */
  static RangeFunction predictLinear(double[] seconds, Mode mode) {
    return window -> {
      if (window.size() < 2) {
        return Column.ABSENT;
      }
      Line line = Line.through(window, window.evaluatedAtMillis(), mode);
      return line.slope * seconds[window.step()] + line.intercept;
    };
  }

  /** Double exponential smoothing, named {@code holt_winters} in 2.x. */
  static RangeFunction smoothed(double[] smoothing, double[] trend) {
    return window -> {
      double level = requireFactor("smoothing", "sf", smoothing[window.step()]);
      double slope = requireFactor("trend", "tf", trend[window.step()]);
      return window.size() < 2 ? Column.ABSENT : smoothed(window, level, slope);
    };
  }

  private static double requireFactor(String factorName, String name, double value) {
    if (!(value > 0 && value < 1)) {
      throw new PromqlQueryException(
          "invalid %s factor. Expected: 0 < %s < 1, got: %s"
              .formatted(factorName, name, Numbers.formatFixed(value)));
    }
    return value;
  }

  private static double smoothed(Window window, double smoothing, double trend) {
    double before = 0;
    double level = window.value(0);
    double slope = window.value(1) - window.value(0);
    for (int i = 1; i < window.size(); i++) {
      if (i > 1) {
        slope = trend * (level - before) + (1 - trend) * slope;
      }
      double next = smoothing * window.value(i) + (1 - smoothing) * (level + slope);
      before = level;
      level = next;
    }
    return level;
  }

  /** Simple linear regression, with times relative to the intercept time. */
  private record Line(double slope, double intercept) {

    static Line through(Window window, long interceptMillis, Mode mode) {
      KahanSum sumX = new KahanSum(mode);
      KahanSum sumY = new KahanSum(mode);
      KahanSum sumXy = new KahanSum(mode);
      KahanSum sumXx = new KahanSum(mode);
      double first = window.value(0);
      boolean isConstant = true;
      for (int i = 0; i < window.size(); i++) {
        double x = (window.millis(i) - interceptMillis) / 1000.0;
        double y = window.value(i);
        isConstant = isConstant && y == first;
        sumX.add(x);
        sumY.add(y);
        sumXy.add(x * y);
        sumXx.add(x * x);
      }
      if (isConstant) {
        return Double.isInfinite(first) ? new Line(Double.NaN, Double.NaN) : new Line(0, first);
      }
      double n = window.size();
      double x = sumX.sum() + sumX.compensation();
      double y = sumY.sum() + sumY.compensation();
      double slope =
          (sumXy.sum() + sumXy.compensation() - x * y / n)
              / (sumXx.sum() + sumXx.compensation() - x * x / n);
      return new Line(slope, y / n - slope * x / n);
    }
  }
}
