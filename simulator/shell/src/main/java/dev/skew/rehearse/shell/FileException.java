package dev.skew.rehearse.shell;

/** A failed file operation. The message is that of strerror, such as "Is a directory". */
public final class FileException extends Exception {

  private static final long serialVersionUID = 1L;

  private static final String ENOTSUP = "Operation not supported";

  private final boolean isUnsupported;

  /** For extensions, a reason that starts with the strerror of ENOTSUP counts as unsupported. */
  public FileException(String reason) {
    this(reason, String.valueOf(reason).startsWith(ENOTSUP));
  }

  private FileException(String reason, boolean isUnsupported) {
    super(reason);
    this.isUnsupported = isUnsupported;
  }

  /** An operation that a real host would allow, and Skew does not simulate. */
  public static FileException unsupported(String explanation) {
    return new FileException(ENOTSUP + " (" + explanation + ")", /* isUnsupported= */ true);
  }

  /** Whether a real host would have allowed the operation. */
  public boolean isUnsupported() {
    return isUnsupported;
  }

  public static FileException notFound() {
    return new FileException("No such file or directory");
  }
}
