package dev.skew.rehearse.shell;

/** A failed file operation. The message is that of strerror, such as "Is a directory". */
public final class FileException extends Exception {

  private static final long serialVersionUID = 1L;

  public FileException(String reason) {
    super(reason);
  }

  /** Whether a real host would have allowed the operation. */
  public boolean isUnsupported() {
    return String.valueOf(getMessage()).startsWith("Operation not supported");
  }

  public static FileException notFound() {
    return new FileException("No such file or directory");
  }
}
