package dev.skew.rehearse.recording;

/** Thrown for a file from which nothing can be replayed; the message is for the user. */
public final class UnreadableRecordingException extends Exception {

  private static final long serialVersionUID = 1L;

  public UnreadableRecordingException(String message) {
    super(message);
  }
}
