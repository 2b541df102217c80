package dev.skew.serve.cli.input;

import dev.skew.serve.cli.console.BadInputException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Lists the files below a directory that may contain rules. */
public final class RuleDirectory {
  private static final int MAX_DEPTH = 32;
  private static final int MAX_FILES = 5_000;
  private static final int MAX_ENTRIES = 100_000;
  private static final Pattern CANDIDATE = Pattern.compile("(?i)\\.(ya?ml|json|rules?|alerts?)$");

  private final Path root;
  private final Set<Path> visited = new HashSet<>();
  private final List<Path> files = new ArrayList<>();
  private int entries;

  private RuleDirectory(Path root) {
    this.root = root;
  }

  /**
   * Sorted by path, with symbolic links followed once. Hidden entries are left out: a mounted
   * ConfigMap holds each file again in {@code ..data} and in a directory named by a timestamp.
   */
  public static List<Path> files(Path root) {
    RuleDirectory directory = new RuleDirectory(root);
    directory.visit(root, 0);
    return directory.files;
  }

  private void visit(Path path, int depth) {
    try {
      if (Files.isDirectory(path)) {
        requireAtMost(depth, MAX_DEPTH, "levels of directories");
        if (visited.add(path.toRealPath())) {
          for (Path child : children(path)) {
            visit(child, depth + 1);
          }
        }
      } else if (CANDIDATE.matcher(path.toString()).find()) {
        if (!Files.exists(path)) {
          throw new BadInputException(path + ": broken symbolic link; repair or remove it");
        }
        if (Files.isRegularFile(path) && visited.add(path.toRealPath())) {
          files.add(path);
          requireAtMost(files.size(), MAX_FILES, "YAML and JSON files");
        }
      }
    } catch (IOException e) {
      throw new BadInputException(
          path + ": " + (Files.isReadable(path) ? e.getMessage() : "permission denied"));
    }
  }

  private List<Path> children(Path directory) throws IOException {
    List<Path> children = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      for (Path child : stream) {
        requireAtMost(++entries, MAX_ENTRIES, "entries");
        if (!String.valueOf(child.getFileName()).startsWith(".")) {
          children.add(child);
        }
      }
    }
    children.sort(null);
    return children;
  }

  private void requireAtMost(int count, int limit, String description) {
    if (count > limit) {
      throw new BadInputException(
          "%s: contains more than %d %s; name the directory that holds the rules"
              .formatted(root, limit, description));
    }
  }
}
