package dev.skew.runs.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** A file could not be written. The message names the file and the reason. */
public final class OutputException extends UncheckedIOException {

  private static final long serialVersionUID = 1;

  public OutputException(Path file, IOException cause) {
    super(file + ": cannot be written: " + reason(cause), cause);
  }

  /** Leaves out the path in the cause, which may be that of a temporary file. */
  private static String reason(IOException cause) {
    if (cause instanceof NoSuchFileException) {
      return "its directory does not exist";
    }
    if (cause instanceof AccessDeniedException) {
      return "permission denied; the file and its directory must be writable";
    }
    if (cause instanceof FileAlreadyExistsException other) {
      return other.getFile() + " is not a directory";
    }
    String reason =
        cause instanceof FileSystemException failed ? failed.getReason() : cause.getMessage();
    return Objects.requireNonNullElse(reason, cause.getClass().getSimpleName());
  }
}
