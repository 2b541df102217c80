package dev.skew.observe.promql;

/** A query reads or computes too many samples. One over less time or fewer series may succeed. */
public final class SampleLimitException extends PromqlQueryException {
  private static final long serialVersionUID = 1L;

  SampleLimitException(String message) {
    super(message);
  }
}
