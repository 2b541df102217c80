package dev.skew.observe.promql;

/** Means that tolerate overflow of the sum. */
final class Means {

  private Means() {}

  /** An incrementally computed mean. */
  interface Mean {

    void add(double value);

    double mean();
  }

  /** Prometheus 3: the compensated sum divided by the count, or incremental after an overflow. */
  static final class SumThenIncremental implements Mean {

    private KahanSum sum = new KahanSum(Mode.V3);
    private double count;
    private boolean isIncremental;

    @Override
    public void add(double value) {
      count++;
      if (count == 1) {
        sum = new KahanSum(value, 0, Mode.V3);
        return;
      }
      if (!isIncremental) {
        if (!Double.isInfinite(sum.sum() + value)) {
          sum.add(value);
          return;
        }
        isIncremental = true;
        sum = new KahanSum(sum.sum() / (count - 1), sum.compensation() / (count - 1), Mode.V3);
      }
      sum.scale((count - 1) / count);
      sum.add(value / count);
    }

    @Override
    public double mean() {
      return isIncremental
          ? sum.sum() + sum.compensation()
          : sum.sum() / count + sum.compensation() / count;
    }
  }

  /**
   * Prometheus 2.42: incremental; an infinite mean changes only on NaN or the opposite infinity.
   */
  static final class Incremental implements Mean {

    private final boolean isCompensated;
    private KahanSum mean = new KahanSum(Mode.V2);
    private double count;

    Incremental(boolean isCompensated) {
      this.isCompensated = isCompensated;
    }

    @Override
    public void add(double value) {
      count++;
      if (Double.isInfinite(mean.sum()) && preservesInfinity(value)) {
        return;
      }
      double change = value / count - mean.sum() / count;
      if (isCompensated) {
        mean.add(change);
      } else {
        mean = new KahanSum(mean.sum() + change, 0, Mode.V2);
      }
    }

    private boolean preservesInfinity(double value) {
      return Double.isInfinite(value) ? (mean.sum() > 0) == (value > 0) : !Double.isNaN(value);
    }

    @Override
    public double mean() {
      return mean.total();
    }
  }
}
