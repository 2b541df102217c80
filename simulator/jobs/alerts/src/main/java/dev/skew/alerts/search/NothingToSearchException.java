package dev.skew.alerts.search;

/** Thrown when a search cannot find anything; the message gives the reason and a fix. */
public final class NothingToSearchException extends Exception {

  private static final long serialVersionUID = 1L;

  NothingToSearchException(String message) {
    super(message);
  }
}
