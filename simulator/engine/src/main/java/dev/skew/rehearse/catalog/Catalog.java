package dev.skew.rehearse.catalog;

import dev.skew.kernel.text.BundledText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Files by kind and name, laid out as in the {@code scenarios} directory. A name is only compared
 * with the listed ones and never used as a path, so it cannot reach another file.
 */
public interface Catalog {

  /** The files in Skew's jar and in those of the systems. */
  static Catalog bundled() {
    return onClassPath(ClassPathCatalog.CURRENT);
  }

  /** The files below a class path directory: {@code /}, or that of a frozen model. */
  static Catalog onClassPath(String root) {
    return ClassPathCatalog.of(root);
  }

  /** The directory that is installed with Skew. In a checkout, it is also a Maven module. */
  static Catalog installed() {
    Path root = Path.of(System.getProperty("skew.scenarios", "scenarios"));
    return new DirectoryCatalog(root, 3, Set.of("src", "target"), List.of());
  }

  /** A directory that is served to others. Scenarios are not sought behind links to directories. */
  static Catalog served(Path root) {
    return new DirectoryCatalog(
        root, 2, Set.of("rules", "target"), List.of(LinkOption.NOFOLLOW_LINKS));
  }

  /**
   * One file.
   *
   * @param location the name of a class path resource, or else a file's path
   */
  record Entry(EntryKind kind, String name, String location, boolean isResource) {

    public String fileName() {
      return name + kind.suffix();
    }

    /** A scenario includes what it takes from its base. */
    public String text() {
      if (isResource) {
        return ScenarioBase.complete(BundledText.read(Catalog.class, location), this::baseResource);
      }
      try {
        Path file = Path.of(location);
        String text = Files.readString(file);
        return kind == EntryKind.SCENARIO ? ScenarioBase.complete(file, text) : text;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private Optional<String> baseResource(String file) {
      String directory = location.substring(0, location.lastIndexOf('/') + 1);
      return Optional.of(BundledText.read(Catalog.class, directory + file));
    }
  }

  /**
   * Lists the entries of a kind, in the order of the index on the class path, and by name in a
   * directory.
   */
  List<Entry> list(EntryKind kind);

  default List<String> names(EntryKind kind) {
    return list(kind).stream().map(Entry::name).toList();
  }

  default Optional<Entry> find(EntryKind kind, String name) {
    return list(kind).stream().filter(entry -> entry.name().equals(name)).findFirst();
  }

  /** The entry of this name, or else all whose path ends with it. */
  default List<Entry> matching(EntryKind kind, String name) {
    List<Entry> matches =
        list(kind).stream()
            .filter(entry -> ("/" + kind.directory() + entry.name()).endsWith("/" + name))
            .toList();
    List<Entry> exact = matches.stream().filter(entry -> entry.name().equals(name)).toList();
    return exact.isEmpty() ? matches : exact;
  }
}
