package dev.skew.serve.journal;

/** The journal cannot be used; the message gives its location, the cause and the fix. */
public final class JournalException extends Exception {

  private static final long serialVersionUID = 1L;

  JournalException(String message) {
    super(message);
  }
}
