package dev.skew.audit.change;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Copies the files of a commit that an audit can read. The others stay empty, so a partial clone
 * need not have them.
 *
 * @param copy the directory to fill
 */
record CommitCopy(Git git, String commit, WorkTree copy) {
  private static final String LINK_MODE = "120000";
  private static final String SUBMODULE_MODE = "160000";

  /** A line of {@code git ls-files --stage}. */
  private record Entry(String mode, String path) {

    static Entry parse(String line) {
      return new Entry(
          line.substring(0, line.indexOf(' ')), line.substring(line.indexOf('\t') + 1));
    }
  }

  /**
   * Writes the copy.
   *
   * @param named the paths to audit; a file among them is read whatever its name
   */
  void write(List<Path> named) throws IOException {
    Files.createDirectories(copy.root());
    git.run("read-tree", commit);
    List<Entry> entries =
        split(git.run("ls-files", "--stage", "-z")).stream()
            .map(Entry::parse)
            .filter(each -> !each.mode.equals(SUBMODULE_MODE))
            .toList();
    List<String> names = named.stream().map(each -> git.tree().pathOf(each.toString())).toList();
    List<String> configuration =
        select(entries, each -> isConfiguration(each.path) || names.contains(each.path));
    if (!checkOut(configuration)) {
      requireCopies(configuration);
    }
    List<String> charts =
        configuration.stream()
            .filter(each -> FileNames.last(each).equals("Chart.yaml"))
            .map(FileNames::directory)
            .toList();
    checkOut(select(entries, each -> !isConfiguration(each.path) && isSupporting(each, charts)));
    Set<String> linked = missingTargetsOfLinks();
    checkOut(select(entries, each -> linked.contains(each.path)));
    for (String unread :
        select(entries, each -> !isConfiguration(each.path) && !isSupporting(each, charts))) {
      createIfAbsent(unread);
    }
  }

  /** A project can name a file that has to exist, such as a runbook. */
  private void createIfAbsent(String path) throws IOException {
    File file = new File(copy.root().toFile(), path);
    File directory = Objects.requireNonNull(file.getParentFile());
    if (!file.exists() && (directory.isDirectory() || directory.mkdirs())) {
      new FileOutputStream(file).close();
    }
  }

  private static boolean isConfiguration(String path) {
    return RepositoryFile.CANDIDATE.matcher(path).find();
  }

  /** Helm can read any file of a chart. */
  private static boolean isSupporting(Entry entry, List<String> charts) {
    return entry.mode.equals(LINK_MODE)
        || FileNames.last(entry.path).startsWith(".")
        || SourceCode.FILES.matcher(entry.path).find()
        || charts.stream().anyMatch(entry.path::startsWith);
  }

  private static List<String> select(List<Entry> entries, Predicate<Entry> isWanted) {
    return entries.stream().filter(isWanted).map(Entry::path).toList();
  }

  /** Returns false if Git could not write every file. */
  private boolean checkOut(List<String> paths) throws IOException {
    String prefix = "--prefix=" + copy.root() + "/";
    return paths.isEmpty()
        || git.attemptWith(
                String.join("\0", paths) + "\0",
                "checkout-index",
                "--force",
                prefix,
                "-z",
                "--stdin")
            .isPresent();
  }

  /** A file may be missing only if it is unchanged, and the current audit lacks it too. */
  private void requireCopies(List<String> paths) throws IOException {
    List<String> changed =
        split(git.run("diff-tree", "-r", "--name-only", "--no-renames", "-z", commit, "HEAD"));
    for (String path : paths) {
      if (!has(copy, path) && (has(git.tree(), path) || changed.contains(path))) {
        throw new IOException(
            "git cannot check out %s of the commit %s; fetch that commit in full"
                .formatted(path, commit));
      }
    }
  }

  private static boolean has(WorkTree tree, String path) {
    return new File(tree.root().toFile(), path).isFile();
  }

  private Set<String> missingTargetsOfLinks() throws IOException {
    Set<String> targets = new TreeSet<>();
    try (Stream<Path> paths = Files.walk(copy.root())) {
      for (Path link :
          paths.filter(each -> Files.isSymbolicLink(each) && !Files.exists(each)).toList()) {
        targets.add(copy.pathOf(link.resolveSibling(Files.readSymbolicLink(link)).toString()));
      }
    }
    return targets;
  }

  private static List<String> split(String output) {
    return Stream.of(output.split("\0", -1)).filter(each -> !each.isEmpty()).toList();
  }
}
