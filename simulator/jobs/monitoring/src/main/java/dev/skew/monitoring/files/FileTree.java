package dev.skew.monitoring.files;

import dev.skew.kernel.text.YamlTree;
import dev.skew.runs.input.BadInputException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the files below a directory. It follows symbolic links, and lists each file once. */
public final class FileTree {
  public static final Pattern YAML_OR_JSON = Pattern.compile("(?i)\\.(ya?ml|json|rules?|alerts?)$");

  /** The order of a walk, in which {@code web/} precedes {@code web-api/}. */
  public static final Comparator<String> ORDER =
      Comparator.comparing(name -> name.split("/", -1), Arrays::compare);

  private static final int MAX_DEPTH = 32;
  private static final int MAX_FILES = 100_000;
  private static final int MAX_ENTRIES = 500_000;
  private static final int MAX_MEBIBYTES = 1024;

  /** Links among linked directories can multiply the names at every level. */
  private static final int MAX_NAMES = 64;

  /**
   * A file, or something that may hide files: a broken link, or a directory that cannot be listed.
   *
   * @param path its own name
   * @param otherNames the names that symbolic links give it
   * @param problem the message that says why it cannot be opened
   */
  public record Entry(Path path, List<Path> otherNames, Optional<String> problem) {}

  private record Name(Path path, boolean isLinked) {}

  private final Path root;
  private final Pattern candidate;
  private final Predicate<String> isLeftOut;
  private final Map<Path, List<Name>> namesByRealPath = new LinkedHashMap<>();
  private final Map<Path, Integer> visits = new HashMap<>(); // never iterated
  private final Deque<Path> ancestors = new ArrayDeque<>();
  private final List<Entry> unreadable = new ArrayList<>();
  private int entries;
  private long bytes;

  private FileTree(Path root, Pattern candidate, Predicate<String> isLeftOut) {
    this.root = root;
    this.candidate = candidate;
    this.isLeftOut = isLeftOut;
  }

  /**
   * The files of a team's repository in whose path a pattern is found, sorted by path.
   *
   * @throws BadInputException if the root cannot be listed, or holds too much
   */
  public static List<Entry> search(Path root, Pattern candidate) {
    return new FileTree(root, candidate, LeftOut::belongsToTool).walk();
  }

  /** Lists the files, except hidden ones, of a directory that is needed whole, such as a course. */
  public static List<Path> files(Path root, Pattern candidate) {
    List<Entry> found = new FileTree(root, candidate, LeftOut::isHidden).walk();
    List<String> problems = found.stream().flatMap(each -> each.problem.stream()).toList();
    if (!problems.isEmpty()) {
      throw new BadInputException(problems);
    }
    return found.stream().map(Entry::path).toList();
  }

  /** The normalized form of a path, with forward slashes. */
  public static String nameOf(Path path) {
    return path.normalize().toString().replace('\\', '/');
  }

  private List<Entry> walk() {
    visit(new Name(root, /* isLinked= */ false));
    return Stream.concat(namesByRealPath.values().stream().map(this::entry), unreadable.stream())
        .sorted(Comparator.comparing(each -> nameOf(each.path), ORDER))
        .toList();
  }

  /** A link from {@code rules/} into {@code vendor/} shows that the file is in use. */
  private Entry entry(List<Name> names) {
    Comparator<Name> ownFirst =
        Comparator.comparing((Name each) -> LeftOut.isAuxiliary(nameOf(root.relativize(each.path))))
            .thenComparing(Name::isLinked);
    List<Path> paths = names.stream().sorted(ownFirst).map(Name::path).toList();
    return new Entry(paths.get(0), paths.subList(1, paths.size()), Optional.empty());
  }

  private void visit(Name name) {
    Path path = name.path;
    try {
      if (Files.isDirectory(path)) {
        visitDirectory(name);
      } else if (candidate.matcher(path.toString()).find()) {
        visitFile(name);
      }
    } catch (IOException | DirectoryIteratorException e) {
      String problem = path + ": " + reason(path, e);
      if (path.equals(root)) {
        throw new BadInputException(problem);
      }
      unreadable.add(new Entry(path, List.of(), Optional.of(problem)));
    }
  }

  private static String reason(Path path, Exception cause) {
    if (cause instanceof AccessDeniedException) {
      return "permission denied";
    }
    return Files.isSymbolicLink(path)
        ? "broken symbolic link; repair or remove it"
        : String.valueOf(cause.getMessage());
  }

  private void visitDirectory(Name directory) throws IOException {
    Path real = directory.path.toRealPath();
    if (ancestors.contains(real)
        || (directory.isLinked && visits.merge(real, 1, Integer::sum) > MAX_NAMES)) {
      return;
    }
    requireAtMost(ancestors.size(), MAX_DEPTH, "levels of directories");
    List<Path> children = children(directory.path);
    ancestors.push(real);
    for (Path child : children) {
      visit(new Name(child, directory.isLinked || Files.isSymbolicLink(child)));
    }
    ancestors.pop();
  }

  private void visitFile(Name file) throws IOException {
    Path real = file.path.toRealPath();
    if (!Files.isRegularFile(real)) {
      return; // reading a pipe or a device may never end
    }
    if (!namesByRealPath.containsKey(real)) {
      bytes += Math.min(Files.size(real), YamlTree.MAX_STREAM_CHARACTERS);
    }
    namesByRealPath.computeIfAbsent(real, key -> new ArrayList<>()).add(file);
    requireAtMost(namesByRealPath.size(), MAX_FILES, "files to read");
    requireAtMost((int) (bytes >> 20), MAX_MEBIBYTES, "MiB of files to read");
  }

  private List<Path> children(Path directory) throws IOException {
    List<Path> children = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
      for (Path child : stream) {
        requireAtMost(++entries, MAX_ENTRIES, "entries");
        if (!isLeftOut.test(String.valueOf(child.getFileName()))) {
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
