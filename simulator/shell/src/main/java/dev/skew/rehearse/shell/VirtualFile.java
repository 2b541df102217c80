package dev.skew.rehearse.shell;

import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A file or directory of a simulated host, with lazily computed size and content.
 *
 * @param path absolute and normalized
 * @param modifiedNanos the time of the last change, since the Unix epoch
 * @param size the size, in bytes; a large log can have more than its content shows
 * @param target the target of a link in {@code /proc}; empty for other files
 */
public record VirtualFile(
    String path,
    boolean isDirectory,
    String owner,
    long modifiedNanos,
    LongSupplier size,
    Supplier<String> content,
    String target) {

  /** The content of a file of which only the size is simulated. */
  public static final String NO_CONTENT =
      "(Skew simulates the size of this file, but not its contents)\n";

  private static final long DIRECTORY_BYTES = 4096;
  private static final long LINK_BYTES = 64;

  /** A file or directory that is not a link. */
  public VirtualFile(
      String path,
      boolean isDirectory,
      String owner,
      long modifiedNanos,
      LongSupplier size,
      Supplier<String> content) {
    this(path, isDirectory, owner, modifiedNanos, size, content, "");
  }

  /** A link that listings show, but that is not followed. */
  public static VirtualFile link(String path, long modifiedNanos, String target) {
    return new VirtualFile(
        path, false, "root", modifiedNanos, () -> LINK_BYTES, () -> NO_CONTENT, target);
  }

  /** A text file that belongs to root. */
  public static VirtualFile text(String path, long modifiedNanos, Supplier<String> content) {
    LongSupplier size = () -> content.get().getBytes(StandardCharsets.UTF_8).length;
    return new VirtualFile(path, /* isDirectory= */ false, "root", modifiedNanos, size, content);
  }

  public static VirtualFile directory(String path, long modifiedNanos) {
    return new VirtualFile(path, true, "root", modifiedNanos, () -> DIRECTORY_BYTES, () -> "");
  }

  public VirtualFile withSize(long bytes) {
    return new VirtualFile(path, isDirectory, owner, modifiedNanos, () -> bytes, content, target);
  }

  public VirtualFile withOwner(String user) {
    return new VirtualFile(path, isDirectory, user, modifiedNanos, size, content, target);
  }

  VirtualFile withTime(long nanos) {
    return new VirtualFile(path, isDirectory, owner, nanos, size, content, target);
  }

  /** The last component of the path. */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public boolean isLink() {
    return !target.isEmpty();
  }

  public long sizeBytes() {
    return size.getAsLong();
  }
}
