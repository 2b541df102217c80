package dev.skew.world.service;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Chooses among options by their shares. For sampled traffic it uses the golden-ratio sequence,
 * because the noise of a random choice would be magnified by the weight of each sample.
 */
final class Selector<T> {
  private static final double GOLDEN_FRACTION = 0.6180339887498949;

  private final ServiceContext context;
  private final List<T> options;
  private final double[] cumulative;
  private double phase = -1;

  /**
   * @param options the options, at least one
   */
  Selector(ServiceContext context, List<T> options, ToDoubleFunction<T> share) {
    this.context = context;
    this.options = options;
    this.cumulative = options.stream().mapToDouble(share).toArray();
    for (int i = 1; i < cumulative.length; i++) {
      cumulative[i] += cumulative[i - 1];
    }
  }

  T next() {
    phase =
        context.isSampled() && phase >= 0
            ? (phase + GOLDEN_FRACTION) % 1
            : context.random.nextDouble();
    double point = phase * cumulative[cumulative.length - 1];
    int index = 0;
    while (index < cumulative.length - 1 && point >= cumulative[index]) {
      index++;
    }
    return options.get(index);
  }
}
