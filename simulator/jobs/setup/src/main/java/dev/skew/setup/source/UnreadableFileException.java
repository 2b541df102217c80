package dev.skew.setup.source;

/** An input file cannot be read. The message names the file and the reason. */
final class UnreadableFileException extends Exception {

  private static final long serialVersionUID = 1L;

  UnreadableFileException(String message, Throwable cause) {
    super(message, cause);
  }
}
