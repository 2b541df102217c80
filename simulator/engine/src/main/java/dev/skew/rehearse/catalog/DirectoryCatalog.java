package dev.skew.rehearse.catalog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The files in a directory, which is listed again for each call. A missing directory is empty.
 *
 * @param maxDepth the greatest number of parts in a file's path
 * @param skipped the subdirectories of the root in which no scenario is sought
 * @param links whether links to subdirectories are followed
 */
record DirectoryCatalog(Path root, int maxDepth, Set<String> skipped, List<LinkOption> links)
    implements Catalog {

  @Override
  public List<Entry> list(EntryKind kind) {
    return list(kind, directory -> true);
  }

  /** Lists only the directories on the way to the file. */
  @Override
  public Optional<Entry> find(EntryKind kind, String name) {
    return list(kind, (kind.directory() + name)::startsWith).stream()
        .filter(entry -> entry.name().equals(name))
        .findFirst();
  }

  private List<Entry> list(EntryKind kind, Predicate<String> isEntered) {
    List<Entry> entries = new ArrayList<>();
    if (Files.isDirectory(root.resolve(kind.directory()))) {
      collect(kind, kind.directory(), isEntered, entries);
    }
    entries.sort(Comparator.comparing(Entry::name));
    return entries;
  }

  private void collect(
      EntryKind kind, String parent, Predicate<String> isEntered, List<Entry> entries) {
    long depth = 1 + parent.chars().filter(each -> each == '/').count();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(parent))) {
      for (Path file : files) {
        String path = parent + file.getFileName();
        Optional<String> name = kind.nameOf(path);
        if (name.isPresent()) {
          entries.add(new Entry(kind, name.get(), file.toString(), /* isResource= */ false));
        } else if (depth < maxDepth
            && !skipped.contains(path)
            && isEntered.test(path + "/")
            && Files.isDirectory(file, links.toArray(LinkOption[]::new))) {
          collect(kind, path + "/", isEntered, entries);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
