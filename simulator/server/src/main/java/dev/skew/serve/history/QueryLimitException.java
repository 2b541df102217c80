package dev.skew.serve.history;

import dev.skew.rehearse.backtest.HistoryException;

/** A query was too large or too slow. One over a shorter range may succeed. */
final class QueryLimitException extends HistoryException {
  private static final long serialVersionUID = 1L;

  private final boolean isTimeout;

  QueryLimitException(String message, boolean isTimeout) {
    super(message);
    this.isTimeout = isTimeout;
  }

  boolean isTimeout() {
    return isTimeout;
  }
}
