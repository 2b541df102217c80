package dev.skew.audit.change;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of a Git repository, below an absolute path. */
public record WorkTree(Path root) {
  /** The innermost one that contains a path. */
  public static Optional<WorkTree> around(Path path) {
    return Stream.iterate(path.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
        .filter(each -> Files.exists(each.resolve(".git")))
        .findFirst()
        .map(WorkTree::new);
  }

  /** Returns empty for a path outside. */
  Optional<Path> relativize(Path path) {
    return Optional.of(path.toAbsolutePath().normalize())
        .filter(each -> each.startsWith(root))
        .map(root::relativize);
  }

  /** The path of a file from the root, with forward slashes. Any other name is unchanged. */
  public String pathOf(String name) {
    try {
      return relativize(Path.of(name)).map(each -> each.toString().replace('\\', '/')).orElse(name);
    } catch (InvalidPathException e) {
      return name;
    }
  }
}
