package dev.skew.alerts.history;

import dev.skew.alerts.backtest.HistoryException;

/** A selector exceeds a limit of the server however it is split. Other selectors may not. */
final class SelectorTooLargeException extends HistoryException {
  private static final long serialVersionUID = 1L;

  SelectorTooLargeException(String message) {
    super(message);
  }
}
