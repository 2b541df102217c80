package dev.skew.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the project's files, whichever module's directory a test runs in. */
public final class Checkout {

  /** The directory of the launcher. */
  public static final Path ROOT = findRoot();

  private Checkout() {}

  /** A file or directory, by its path from the root. */
  public static Path path(String first, String... more) {
    return ROOT.resolve(Path.of(first, more));
  }

  /** A file or directory below {@code src/test/resources} of the one module that has it. */
  public static Path testResource(String first, String... more) {
    try {
      List<Path> found =
          Stream.concat(modules().stream(), Stream.of(path("simulator")))
              .map(module -> module.resolve("src/test/resources").resolve(first))
              .filter(Files::exists)
              .toList();
      if (found.size() != 1) {
        throw new IllegalArgumentException("one module must have " + first + "; found " + found);
      }
      return Path.of(found.get(0).toString(), more);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The directories of the simulator's modules that have main sources. */
  public static List<Path> modules() throws IOException {
    try (Stream<Path> directories = Files.walk(path("simulator"), 2)) {
      return directories
          .filter(each -> Files.exists(each.resolve("src/main/java")))
          .sorted()
          .toList();
    }
  }

  /** The main Java files of all {@link #modules}, by class name. */
  public static SortedMap<String, Path> mainSources() throws IOException {
    SortedMap<String, Path> sources = new TreeMap<>();
    for (Path module : modules()) {
      Path root = module.resolve("src/main/java");
      try (Stream<Path> files = Files.walk(root)) {
        files
            .filter(file -> file.toString().endsWith(".java"))
            .forEach(file -> sources.put(className(root.relativize(file)), file));
      }
    }
    return sources;
  }

  private static String className(Path source) {
    return source.toString().replace(".java", "").replaceAll("[/\\\\]", ".");
  }

  private static Path findRoot() {
    for (Path each = Path.of("").toAbsolutePath(); each != null; each = each.getParent()) {
      if (Files.exists(each.resolve("skew")) && Files.exists(each.resolve("pom.xml"))) {
        return each;
      }
    }
    throw new IllegalStateException("no parent directory contains skew and pom.xml");
  }
}
