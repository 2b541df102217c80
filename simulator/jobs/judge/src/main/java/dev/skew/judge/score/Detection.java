package dev.skew.judge.score;

import dev.skew.judge.statistics.Interval;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The time to detect a fault.
 *
 * @param delaySeconds the times from its start to the first alarm, ascending; infinite if there was
 *     none
 * @param undetectedSeconds how long it was detectable but undetected, in seed order
 * @param alarms the total that it raised
 */
public record Detection(List<Double> delaySeconds, List<Double> undetectedSeconds, int alarms) {

  /** The detection of some episodes, of which those with a delay were detected. */
  public static Detection of(List<Double> delays, int episodes) {
    List<Double> all = new ArrayList<>(delays);
    all.addAll(Collections.nCopies(episodes - delays.size(), Double.POSITIVE_INFINITY));
    return new Detection(all.stream().sorted().toList(), List.of(), delays.size());
  }

  public int detectedCount() {
    int count = 0;
    for (double each : delaySeconds) {
      count += Double.isFinite(each) ? 1 : 0;
    }
    return count;
  }

  public int total() {
    return delaySeconds.size();
  }

  public double meanUndetectedSeconds() {
    return undetectedSeconds.stream().mapToDouble(Double::doubleValue).average().orElse(0);
  }

  public Interval recall() {
    return Interval.ofProportion(detectedCount(), total());
  }

  /** The nearest-rank percentile, with undetected faults as the slowest. */
  public double delay(int percent) {
    return percentile(delaySeconds, percent);
  }

  /** The median delay of the detections, of which there must be one. */
  public double medianSeconds() {
    return delaySeconds.get((detectedCount() - 1) / 2);
  }

  /** The number of repeated alarms per detection. */
  public double flaps() {
    return detectedCount() == 0 ? 0 : (double) (alarms - detectedCount()) / detectedCount();
  }

  /** The nearest-rank percentile of ascending values; NaN if there are none. */
  public static double percentile(List<Double> sorted, int percent) {
    int rank = (percent * sorted.size() + 99) / 100;
    return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(1, rank) - 1);
  }
}
