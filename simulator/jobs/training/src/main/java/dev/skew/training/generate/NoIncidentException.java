package dev.skew.training.generate;

/** A scenario yields no incident. The message gives the reason and the remedy. */
public final class NoIncidentException extends Exception {
  private static final long serialVersionUID = 1L;

  NoIncidentException(String message) {
    super(message);
  }
}
