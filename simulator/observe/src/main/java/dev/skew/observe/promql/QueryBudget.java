package dev.skew.observe.promql;

/** Enforces a query's deadline and its limit on samples read or computed. */
final class QueryBudget {

  private final PromqlOptions.Limits limits;
  private long sampleCount;

  QueryBudget(PromqlOptions.Limits limits) {
    this.limits = limits;
  }

  void addSamples(long samples) {
    checkDeadline();
    sampleCount = Math.addExact(sampleCount, samples);
    if (sampleCount > limits.samples()) {
      throw new SampleLimitException(
          "query processing would load too many samples into memory in query execution: more than "
              + limits.samples());
    }
    limits.onSamples().accept(samples);
  }

  boolean isTimeUp() {
    return limits.isTimeUp().getAsBoolean();
  }

  /** Called periodically during long operations. */
  void checkDeadline() {
    if (isTimeUp()) {
      throw new PromqlTimeoutException();
    }
  }
}
