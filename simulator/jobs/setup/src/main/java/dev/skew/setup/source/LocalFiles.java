package dev.skew.setup.source;

import dev.skew.kernel.text.YamlTree;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.setup.read.SourceFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Opens the local input files of one draft, and limits the size of those that stay in memory. */
final class LocalFiles {

  private static final int MAX_CONFIGURATION_DEPTH = 3;
  private static final int MAX_CONFIGURATION_FILES = 200;
  private static final long MAX_CONFIGURATION_BYTES = 1 << 20;

  private final MetricsFiles metrics;
  private final List<Path> directories = new ArrayList<>();
  private final Map<Path, SourceFile> kept = new HashMap<>(); // never iterated
  private long keptCharacters;

  LocalFiles(MetricsFiles metrics) {
    this.metrics = metrics;
  }

  /** The same path for the relative and the absolute name of a file. */
  static Path key(Path file) {
    return file.toAbsolutePath().normalize();
  }

  void addDirectory(Path directory) {
    directories.add(directory);
  }

  List<Path> directories() {
    return List.copyOf(directories);
  }

  /** Reads a file. Returns its text, or nothing if it has metrics, which are summarized instead. */
  Optional<SourceFile> read(Path file) throws UnreadableFileException {
    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader reader = Decoding.reader(bytes)) {
      if (!MetricsFiles.hasMetrics(reader)) {
        return Optional.of(new LocalFile(file, textOf(reader)));
      }
      if (Files.isRegularFile(file)) {
        Decoding.requireWithinLimit(Files.size(file));
      }
      metrics.add(file.toString(), reader);
      return Optional.empty();
    } catch (IOException e) {
      throw new UnreadableFileException(problem(file, e), e);
    }
  }

  /** Reads and keeps a file that the user has named, which must be readable. */
  Optional<SourceFile> readNamed(Path file) {
    SourceFile known = kept.get(key(file));
    try {
      return known != null ? Optional.of(known) : read(file).map(text -> keep(file, text));
    } catch (UnreadableFileException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  /** A file that another one refers to, such as {@code .env}, is never taken for metrics. */
  private SourceFile readReferenced(Path file) {
    SourceFile known = kept.get(key(file));
    if (known != null) {
      return known;
    }
    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader reader = Decoding.reader(bytes)) {
      return keep(file, new LocalFile(file, textOf(reader)));
    } catch (IOException e) {
      throw new BadInputException(problem(file, e));
    }
  }

  /** Keeps a text, so that every reference to its file leads to the same object. */
  SourceFile keep(Path file, SourceFile text) {
    keptCharacters += text.text().length();
    if (keptCharacters > InputFiles.MAX_TOTAL_CHARACTERS) {
      throw new BadInputException(
          "%s: the files exceed %d characters in total; name fewer files"
              .formatted(file, InputFiles.MAX_TOTAL_CHARACTERS));
    }
    kept.put(key(file), text);
    return text;
  }

  /** Reads nothing outside the searched directories and that of the file which names the path. */
  private Map<String, SourceFile> configurationAt(
      Path start, Path referrer, Predicate<String> isListed) throws IOException {
    List<Path> roots = new ArrayList<>(List.of(key(referrer).resolveSibling("").toRealPath()));
    for (Path directory : directories) {
      roots.add(directory.toRealPath());
    }
    Predicate<Path> isInside = real -> roots.stream().anyMatch(real::startsWith);
    Map<String, SourceFile> found = new TreeMap<>();
    if (isInside.test(start.toRealPath())) {
      for (Path file :
          candidatesAt(start, MAX_CONFIGURATION_DEPTH, isListed)
              .limit(MAX_CONFIGURATION_FILES)
              .toList()) {
        String below = start.relativize(file).toString().replace('\\', '/');
        if (isInside.test(file.toRealPath()) && Files.size(file) <= MAX_CONFIGURATION_BYTES) {
          readLeniently(file.normalize()).ifPresent(each -> found.put(below, each));
        }
      }
    }
    return found;
  }

  private static Stream<Path> candidatesAt(Path path, int depth, Predicate<String> isListed) {
    if (Files.isRegularFile(path)) {
      return Stream.of(path);
    }
    String[] names = depth == 0 ? null : path.toFile().list();
    return Stream.ofNullable(names)
        .flatMap(Stream::of)
        .sorted()
        .filter(name -> !LeftOut.belongsToTool(name))
        .flatMap(name -> candidatesAt(path.resolve(name), depth - 1, isListed))
        .filter(
            file ->
                isListed.test(
                    FileNames.lastTwo(file.toString().replace('\\', '/')).replaceFirst("^/", "")));
  }

  /** nginx accepts any bytes, such as a comment in Latin-1. */
  private Optional<SourceFile> readLeniently(Path file) {
    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader reader = Decoding.reader(bytes)) {
      return Optional.of(new LocalFile(file, textOf(reader)));
    } catch (CharacterCodingException e) {
      return readLatin1(file);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Optional<SourceFile> readLatin1(Path file) {
    try {
      return Optional.of(new LocalFile(file, Files.readString(file, StandardCharsets.ISO_8859_1)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String textOf(BufferedReader reader) throws IOException {
    String text = Decoding.read(reader, YamlTree.MAX_STREAM_CHARACTERS + 1);
    if (text.length() > YamlTree.MAX_STREAM_CHARACTERS) {
      throw new IOException("larger than 8 MiB; split the file");
    }
    return text;
  }

  private static String problem(Path file, IOException e) {
    return e instanceof CharacterCodingException
        ? file + ": not UTF-8 text; save the file as UTF-8"
        : file + ": " + InputFiles.reason(file, e);
  }

  private final class LocalFile implements SourceFile {
    private final Path path;
    private final String text;

    LocalFile(Path path, String text) {
      this.path = path;
      this.text = text;
    }

    @Override
    public String name() {
      return path.toString();
    }

    @Override
    public String path() {
      Path file = key(path);
      Path searched =
          directories.stream()
              .map(LocalFiles::key)
              .filter(file::startsWith)
              .findFirst()
              .orElse(file.resolveSibling(""));
      boolean isEnvironment = SourceFile.isEnvironment(String.valueOf(searched.getFileName()));
      Path root = isEnvironment ? searched.resolveSibling("") : searched;
      return root.relativize(file).toString().replace('\\', '/');
    }

    @Override
    public String folder() {
      return Objects.toString(key(path).resolveSibling("").getFileName(), "");
    }

    @Override
    public String text() {
      return text;
    }

    @Override
    public Optional<SourceFile> sibling(String other) {
      try {
        Path file = path.resolveSibling(other).normalize();
        return Files.isRegularFile(file) ? Optional.of(readReferenced(file)) : Optional.empty();
      } catch (InvalidPathException e) {
        return Optional.empty();
      }
    }

    @Override
    public Map<String, SourceFile> filesAt(String other, Predicate<String> isListed) {
      try {
        return configurationAt(path.resolveSibling(other), path, isListed);
      } catch (IOException | InvalidPathException e) {
        return Map.of();
      }
    }
  }
}
