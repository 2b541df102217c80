package dev.skew.benchmarks;

import java.util.List;
import java.util.stream.IntStream;

/** A plot axis: linear from 0, or logarithmic with one step per power of ten. */
record Scale(double from, double to, double step, boolean isLogarithmic) {

  static Scale fromZero(List<Double> values) {
    double highest = values.stream().mapToDouble(Double::doubleValue).max().orElse(1);
    double power = Math.pow(10, Math.floor(Math.log10(highest)));
    double step = roundStep(highest, power);
    return new Scale(0, Math.ceil(highest / step) * step, step, false);
  }

  private static double roundStep(double highest, double power) {
    if (highest / power < 2) {
      return power / 5;
    }
    return highest / power < 5 ? power / 2 : power;
  }

  static Scale logarithmic(List<Double> values) {
    List<Double> powers = values.stream().map(Math::log10).sorted().toList();
    double lowest = Math.floor(powers.get(0));
    double highest = Math.ceil(powers.get(powers.size() - 1));
    return new Scale(lowest, Math.max(highest, lowest + 1), 1, true);
  }

  /** The position of a value, from 0 at the start of the axis to 1 at its end. */
  double position(double value) {
    return ((isLogarithmic ? Math.log10(value) : value) - from) / (to - from);
  }

  /** The values of the tick marks. */
  List<Double> ticks() {
    return IntStream.rangeClosed(0, (int) Math.round((to - from) / step))
        .mapToObj(i -> from + i * step)
        .map(mark -> isLogarithmic ? Math.pow(10, mark) : mark)
        .toList();
  }
}
