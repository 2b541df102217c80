package dev.skew.runs.input;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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
  public static final int MAX_LISTED = 5;
  private static final int MAX_DEPTH = 32;
  private static final int MAX_FILES = 100_000;
  private static final int MAX_ENTRIES = 500_000;
  private static final int MAX_MEBIBYTES = 1024;
  private static final Pattern CANDIDATE = Pattern.compile("(?i)\\.(ya?ml|json|rules?|alerts?)$");

  private static final Pattern MANIFEST = Pattern.compile("(?m)^apiVersion:");

  /** Every file with rules or a routing configuration has one of these. */
  private static final List<String> KEYWORDS =
      List.of("groups", "expr", "Rule", "datasourceUid", "receivers", "Alertmanager", "Secret");

  /** Dependencies, caches, the settings of editors, and the copies in a mounted ConfigMap. */
  private static final Pattern OF_TOOL =
      Pattern.compile(
          "(?s)node_modules|site-packages|\\.\\..*|\\.(git|hg|svn|venv|tox|terraform|gradle|m2|yarn|next|idea|vscode|devcontainer|history|skew.*|.*cache|.*worktrees)");

  private final Path root;
  private final boolean isRepository;
  private final Pattern candidate;
  private final Set<Path> visited = new HashSet<>();
  private final List<Path> files = new ArrayList<>();
  private int entries;
  private long bytes;

  private RuleDirectory(Path root, Pattern candidate, boolean isRepository) {
    this.isRepository = isRepository;
    this.candidate = candidate;
    this.root = root;
  }

  /**
   * Sorted by path, with symbolic links followed once. Hidden entries are left out: a mounted
   * ConfigMap holds each file again in {@code ..data} and in a directory named by a timestamp.
   */
  public static List<Path> files(Path root) {
    return files(root, CANDIDATE);
  }

  /** The same for the files in whose path a pattern is found. */
  public static List<Path> files(Path root, Pattern candidate) {
    RuleDirectory directory = new RuleDirectory(root, candidate, false);
    directory.visit(root, 0);
    return directory.files;
  }

  /**
   * Also searches hidden directories such as {@code .k8s}, and lists broken links instead of
   * refusing them.
   */
  public static List<Path> repositoryFiles(Path root, Pattern candidate) {
    RuleDirectory directory = new RuleDirectory(root, candidate, true);
    directory.visit(root, 0);
    return directory.files;
  }

  /** Whether an entry of this name is left out of a repository's files. */
  public static boolean belongsToTool(String name) {
    return OF_TOOL.matcher(name).matches();
  }

  /**
   * Whether a file can be skipped without parsing it: it has no trace of rules, and is a Kubernetes
   * manifest, too large to be an input, or not UTF-8.
   */
  public static boolean isUnrelated(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] head = in.readNBytes(YamlTree.MAX_STREAM_CHARACTERS + 1);
      // Without its NUL bytes, UTF-16 shows its keywords too.
      String text = new String(head, StandardCharsets.UTF_8).replace("\0", "");
      return KEYWORDS.stream().noneMatch(text::contains)
          && (MANIFEST.matcher(text).find()
              || head.length > YamlTree.MAX_STREAM_CHARACTERS
              || (text.contains("\uFFFD") && !text.contains("topology")));
    } catch (IOException e) {
      return false; // its reader reports the error
    }
  }

  /** The first few paths of a list, such as "a.yml, b.yml and 20 more". */
  public static String listing(List<?> files) {
    return Listing.of(files, MAX_LISTED);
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
      } else if (candidate.matcher(path.toString()).find()) {
        if (isRepository && !Files.exists(path)) {
          files.add(path);
        } else if (!Files.exists(path)) {
          throw new BadInputException(path + ": broken symbolic link; repair or remove it");
        }
        if (Files.isRegularFile(path) && visited.add(path.toRealPath())) {
          files.add(path);
          requireAtMost(files.size(), MAX_FILES, "YAML and JSON files");
          bytes += Math.min(Files.size(path), YamlTree.MAX_STREAM_CHARACTERS);
          requireAtMost((int) (bytes >> 20), MAX_MEBIBYTES, "MiB of YAML and JSON");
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
        String name = String.valueOf(child.getFileName());
        boolean isLeftOut =
            isRepository ? belongsToTool(name) : name.matches("(?s)\\..*|node_modules");
        if (!isLeftOut) {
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
