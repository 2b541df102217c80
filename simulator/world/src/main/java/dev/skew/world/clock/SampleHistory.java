package dev.skew.world.clock;

import java.util.ArrayList;
import java.util.List;

/**
 * The recent samples of one source and the straight line through them, as chrony keeps them. The
 * oldest samples are dropped while the residuals fail a runs test, so the line follows a change of
 * frequency. Times are in seconds; an offset is positive if the local clock is behind.
 */
final class SampleHistory {

  static final double PRECISION = 1e-6;

  private static final int MAX_SAMPLES = 64;
  private static final int MIN_SAMPLES = 6;
  private static final int MIN_SAMPLES_TO_FIT = 3;
  private static final double UNKNOWN_SKEW = 2000e-6;
  private static final double UNKNOWN_DEVIATION = 4;
  private static final double MIN_SKEW = 1e-12;

  /** The 99.95 % quantile of Student's t distribution for one to six degrees of freedom. */
  private static final double[] T_QUANTILES = {636.6, 31.6, 12.92, 8.61, 6.87, 5.96};

  private static final class Sample {
    final double time;
    final double delay;
    final double measured;
    double offset;

    Sample(double time, double offset, double delay) {
      this.time = time;
      this.delay = delay;
      this.measured = offset;
      this.offset = offset;
    }

    double distance() {
      return delay / 2 + PRECISION;
    }
  }

  /** Oldest first. Those before the retained ones take part only in the runs test. */
  private final List<Sample> samples = new ArrayList<>();

  private int retained;
  private int best;
  private int runs;

  /** The line: its offset at the newest sample, and its slope. */
  private double offset;

  private double frequency;
  private double offsetError = UNKNOWN_DEVIATION;
  private double frequencyError = UNKNOWN_SKEW;
  private double skew = UNKNOWN_SKEW;
  private double deviation = UNKNOWN_DEVIATION;

  void add(double time, double sampleOffset, double delay) {
    if (samples.size() == 2 * MAX_SAMPLES) {
      samples.remove(0);
    }
    samples.add(new Sample(time, sampleOffset, delay));
    retained = Math.min(MAX_SAMPLES, retained + 1);
    offset = sampleOffset;
    if (isFitted()) {
      double[] weights = weights();
      while (!fit(weights) && retained > MIN_SAMPLES) {
        retained--;
      }
    }
    best = 0;
    for (int age = 1; age < retained; age++) {
      if (distanceOf(age, time) < distanceOf(best, time)) {
        best = age;
      }
    }
  }

  /** Restates the samples as if the clock had always had a correction that it gets now. */
  void correct(double now, double byOffset, double byFrequency) {
    if (samples.isEmpty()) {
      return;
    }
    for (Sample sample : samples) {
      sample.offset -= byOffset + byFrequency * (sample.time - now);
    }
    offset -= byOffset + byFrequency * (newestTime() - now);
    frequency -= byFrequency;
  }

  int size() {
    return retained;
  }

  boolean isFitted() {
    return retained >= MIN_SAMPLES_TO_FIT;
  }

  double newestTime() {
    return sample(0).time;
  }

  double oldestTime() {
    return sample(retained - 1).time;
  }

  /** The offset that the line predicts. */
  double offsetAt(double now) {
    return isFitted() ? offset + frequency * (now - newestTime()) : offset;
  }

  double offsetError() {
    return offsetError;
  }

  double frequency() {
    return frequency;
  }

  double frequencyError() {
    return frequencyError;
  }

  /** The error bound of the frequency. */
  double skew() {
    return skew;
  }

  double deviation() {
    return deviation;
  }

  /** The offset according to the sample with the smallest error bound. */
  double bestOffsetAt(double now) {
    return sample(best).offset + frequency * (now - sample(best).time);
  }

  /** The error bound of {@link #bestOffsetAt}. */
  double rootDistance(double now) {
    return distanceOf(best, now);
  }

  double rootDelay() {
    return sample(best).delay;
  }

  double rootDispersion() {
    return rootDistance(newestTime()) - rootDelay() / 2 + offsetError;
  }

  SourceStatus.Sample newest(double now) {
    if (samples.isEmpty()) {
      return SourceStatus.Sample.NONE;
    }
    Sample last = sample(0);
    return new SourceStatus.Sample(
        (long) (now - last.time), 0 - last.offset, 0 - last.measured, last.distance());
  }

  SourceStatus.Statistics statistics(double now) {
    long span = samples.isEmpty() ? 0 : Math.round(newestTime() - oldestTime());
    return new SourceStatus.Statistics(
        retained, runs, span, 0 - frequency * 1e6, skew * 1e6, 0 - offsetAt(now), deviation);
  }

  long estimatedBytes() {
    return 150 + samples.size() * 56L;
  }

  /** A sample by its age; 0 is the newest. */
  private Sample sample(int age) {
    return samples.get(samples.size() - 1 - age);
  }

  private double distanceOf(int age, double now) {
    return sample(age).distance() + skew * (now - sample(age).time);
  }

  /** Weights by age. A sample with a longer round trip than the shortest counts less. */
  private double[] weights() {
    double[] sorted =
        samples.subList(samples.size() - retained, samples.size()).stream()
            .mapToDouble(Sample::distance)
            .sorted()
            .toArray();
    double least = sorted[0];
    double scale = Math.max(PRECISION, Math.min(least, (sorted[retained / 2] - least) / 0.7));
    double[] weights = new double[retained];
    for (int age = 0; age < retained; age++) {
      double spread = 1 + (sample(age).distance() - least) / scale;
      weights[age] = 1 / (spread * spread);
    }
    return weights;
  }

  /** Fits the line by weighted least squares, and returns whether its residuals look random. */
  private boolean fit(double[] weights) {
    double total = 0;
    double meanTime = 0;
    double meanOffset = 0;
    for (int age = 0; age < retained; age++) {
      total += weights[age];
      meanTime += weights[age] * (sample(age).time - newestTime());
      meanOffset += weights[age] * sample(age).offset;
    }
    meanTime /= total;
    meanOffset /= total;
    double variance = 0;
    double covariance = 0;
    for (int age = 0; age < retained; age++) {
      double time = sample(age).time - newestTime() - meanTime;
      variance += weights[age] * time * time;
      covariance += weights[age] * time * (sample(age).offset - meanOffset);
    }
    frequency = covariance / variance;
    offset = meanOffset - frequency * meanTime;

    double squares = 0;
    for (int age = 0; age < retained; age++) {
      squares += weights[age] * residual(age) * residual(age);
    }
    squares /= retained - 2;
    frequencyError = Math.max(MIN_SKEW, StrictMath.sqrt(squares / variance));
    offsetError = StrictMath.hypot(StrictMath.sqrt(squares / total), meanTime * frequencyError);
    deviation = StrictMath.sqrt(squares * retained / total);
    skew = frequencyError * tQuantile(retained - 2);
    runs = runsIn(retained);
    int tested = Math.min(samples.size(), 2 * retained);
    return runsIn(tested) > criticalRuns(tested);
  }

  private double residual(int age) {
    return sample(age).offset - offsetAt(sample(age).time);
  }

  private int runsIn(int count) {
    int found = 1;
    for (int age = 1; age < count; age++) {
      found += residual(age) * residual(age - 1) > 0 ? 0 : 1;
    }
    return found;
  }

  /** The 5 % critical value of the Wald-Wolfowitz runs test, by its normal approximation. */
  private static int criticalRuns(int count) {
    return count < 8 ? 0 : (int) (count / 2.0 + 0.6 - 0.8225 * StrictMath.sqrt(count - 1));
  }

  /** Beyond the table, an approximation that is within 2 %. */
  private static double tQuantile(int degrees) {
    return degrees <= T_QUANTILES.length
        ? T_QUANTILES[degrees - 1]
        : 3.29 + 9.7 / degrees + 33.0 / (degrees * degrees);
  }
}
