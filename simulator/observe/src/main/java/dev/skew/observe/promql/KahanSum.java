package dev.skew.observe.promql;

/** A compensated sum (Kahan, as improved by Neumaier). */
final class KahanSum {

  private final boolean resetsAtInfinity;
  private double sum;
  private double compensation;

  KahanSum(Mode mode) {
    this(0, 0, mode);
  }

  KahanSum(double first, double compensation, Mode mode) {
    this.sum = first;
    this.compensation = compensation;
    this.resetsAtInfinity = mode == Mode.V3;
  }

  void add(double value) {
    double total = sum + value;
    if (resetsAtInfinity && Double.isInfinite(total)) {
      compensation = 0;
    } else if (Math.abs(sum) >= Math.abs(value)) {
      compensation += (sum - total) + value;
    } else {
      compensation += (value - total) + sum;
    }
    sum = total;
  }

  void scale(double factor) {
    sum *= factor;
    compensation *= factor;
  }

  double sum() {
    return sum;
  }

  double compensation() {
    return compensation;
  }

  double total() {
    return Double.isInfinite(sum) ? sum : sum + compensation;
  }
}
