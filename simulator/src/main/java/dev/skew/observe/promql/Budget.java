package dev.skew.observe.promql;

/** How much a query may still hold: samples that it reads, and values that it computes. */
final class Budget {

  private final PromqlOptions.Limits limits;
  private long taken;

  Budget(PromqlOptions.Limits limits) {
    this.limits = limits;
  }

  void take(long samples) {
    requireTime();
    taken = Math.addExact(taken, samples);
    if (taken > limits.samples()) {
      throw new PromqlQueryException(
          "query processing would load too many samples into memory in query execution: more than "
              + limits.samples());
    }
    limits.onSamples().accept(samples);
  }

  /** Long work asks now and then. */
  void requireTime() {
    if (limits.isTimeUp().getAsBoolean()) {
      throw new PromqlTimeoutException();
    }
  }
}
