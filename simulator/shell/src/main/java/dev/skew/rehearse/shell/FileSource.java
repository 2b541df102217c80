package dev.skew.rehearse.shell;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Files that expose simulated state. They are read-only unless the source maps a change to an
 * operator action.
 */
@FunctionalInterface
public interface FileSource {

  /**
   * The files that a host has now. Their parent directories are implied.
   *
   * @param host null for the bastion
   */
  List<VirtualFile> files(@Nullable NodeId host);

  /**
   * More files, which are too many to list for every access.
   *
   * @param path the absolute path that is being accessed
   */
  default List<VirtualFile> filesAt(@Nullable NodeId host, String path) {
    return List.of();
  }

  /** The directories that a host has lost. They are absent, whichever source lists them. */
  default List<String> deletedDirectories(@Nullable NodeId host) {
    return List.of();
  }

  /**
   * Called before every write, to any path.
   *
   * @param path absolute
   * @return the turn that performs it, such as truncating a log; empty if this source does not
   *     handle it
   * @throws FileException to reject it, as a full disk does
   */
  default Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    return Optional.empty();
  }

  /** Called before a file or directory tree is removed; the result is as for {@link #write}. */
  default Optional<Turn> remove(Call call, String path) throws FileException {
    return Optional.empty();
  }

  /** Called before a tool creates a new directory; the result is as for {@link #write}. */
  default Optional<Turn> createDirectory(Call call, String path) throws FileException {
    return Optional.empty();
  }
}
