package dev.skew.serve.cli.alert;

import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.runs.input.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices when files are saved, added or removed. It compares their attributes instead of waiting
 * for events, which network file systems and the mounts of containers do not send. Thread-safe.
 */
final class WatchedFiles {

  private static final long MIN_INTERVAL_NANOS = 250_000_000L;

  private static final long MAX_INTERVAL_NANOS = 5_000_000_000L;

  /** A large repository is scanned less often, so that scans take this part of the time. */
  private static final int PAUSES_PER_SCAN = 50;

  /** The key tells apart the files that an editor renames into place. */
  private record Stamp(long bytes, FileTime modified, @Nullable Object key) {}

  private final LongSupplier wallNanos;
  private final Set<Path> roots = new LinkedHashSet<>();

  /** The files as they were when they were last read, and at the last scan. */
  private final Map<Path, Stamp> read = new TreeMap<>();

  private Map<Path, Stamp> scanned = Map.of();
  private long nextScanNanos;

  WatchedFiles(LongSupplier wallNanos) {
    this.wallNanos = wallNanos;
    this.nextScanNanos = wallNanos.getAsLong();
  }

  /** Watches further files and directories, which may not exist, as they are now. */
  synchronized void add(Stream<Path> paths) {
    List<Path> added = paths.filter(roots::add).toList();
    if (!added.isEmpty()) {
      stampsOf(added).forEach(read::putIfAbsent);
      scanned = stampsOf(roots);
    }
  }

  /** Cheap enough to be called before every run. */
  synchronized boolean hasChanged() {
    long startNanos = wallNanos.getAsLong();
    if (startNanos - nextScanNanos >= 0) {
      scanned = stampsOf(roots);
      long endNanos = wallNanos.getAsLong();
      long pauseNanos = Math.min(MAX_INTERVAL_NANOS, PAUSES_PER_SCAN * (endNanos - startNanos));
      nextScanNanos = endNanos + Math.max(MIN_INTERVAL_NANOS, pauseNanos);
    }
    return !scanned.equals(read);
  }

  /** The files that have changed since the last call. Call it before reading them again. */
  synchronized List<Path> takeChanged() {
    scanned = stampsOf(roots);
    List<Path> changed =
        Stream.concat(read.keySet().stream(), scanned.keySet().stream())
            .distinct()
            .filter(file -> !Objects.equals(read.get(file), scanned.get(file)))
            .toList();
    read.clear();
    read.putAll(scanned);
    return changed;
  }

  private static Map<Path, Stamp> stampsOf(Collection<Path> paths) {
    Map<Path, Stamp> stamps = new TreeMap<>();
    paths.stream()
        .flatMap(WatchedFiles::filesAt)
        .forEach(file -> stampOf(file).ifPresent(stamp -> stamps.put(file.normalize(), stamp)));
    return stamps;
  }

  private static Stream<Path> filesAt(Path root) {
    if (!Files.isDirectory(root)) {
      return Stream.of(root);
    }
    try {
      return FileTree.search(root, RepositoryFile.CANDIDATE).stream().map(FileTree.Entry::path);
    } catch (BadInputException e) {
      return Stream.empty(); // the reader of the directory reports it
    }
  }

  private static Optional<Stamp> stampOf(Path file) {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(
          new Stamp(attributes.size(), attributes.lastModifiedTime(), attributes.fileKey()));
    } catch (IOException e) {
      return Optional.empty(); // a built-in name, or a file that has been removed
    }
  }
}
