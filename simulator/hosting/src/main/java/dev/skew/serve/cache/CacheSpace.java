package dev.skew.serve.cache;

import dev.skew.runs.file.OutputFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps a cache directory within its limit, by deleting the least recently used entries. */
public final class CacheSpace {

  /** Entries and unfinished writes. Other files in the directory are left alone. */
  private static final Pattern OWN_FILE =
      Pattern.compile("[0-9a-f]{64}\\.run(\\.[0-9a-f-]{36})?|" + OutputFile.TEMPORARY_NAME);

  private record Listed(File file, long usedMillis, long bytes) {}

  private final Path directory;
  private final long maxBytes;
  private boolean isListed;
  private boolean isClosed;

  /** The size at the last listing, plus the writes of this process since. */
  private long usedBytes;

  public CacheSpace(Path directory, long maxBytes) {
    this.directory = directory;
    this.maxBytes = maxBytes;
  }

  static boolean isCacheFile(String name) {
    return OWN_FILE.matcher(name).matches();
  }

  boolean isDisabled() {
    return maxBytes == 0;
  }

  Path directory() {
    return directory;
  }

  /** The size after an eviction. It frees a tenth of the limit, which keeps listings rare. */
  long keptBytes() {
    return maxBytes / 10 * 9;
  }

  /** Writes an entry, unless the space is closed. */
  synchronized void write(Path file, byte[] bytes) throws IOException {
    if (isClosed) {
      return;
    }
    Files.createDirectories(directory);
    try (OutputFile output = OutputFile.cached(file)) {
      output.write(bytes);
      output.commit();
    }
    add(bytes.length);
  }

  /** Waits for a write in progress and drops all later ones, so the directory can be removed. */
  public synchronized void close() {
    isClosed = true;
  }

  /** Counts an entry that has just been written, and evicts others if it exceeds the limit. */
  private void add(long bytes) {
    usedBytes += bytes;
    if (isListed && usedBytes <= maxBytes) {
      return;
    }
    List<Listed> oldestFirst = list();
    isListed = true;
    usedBytes = oldestFirst.stream().mapToLong(Listed::bytes).sum();
    if (usedBytes <= maxBytes) {
      return;
    }
    for (Listed each : oldestFirst) {
      // Another process may have deleted the file first.
      if (usedBytes > keptBytes() && (each.file().delete() || !each.file().exists())) {
        usedBytes -= each.bytes();
      }
    }
  }

  private List<Listed> list() {
    File[] files = directory.toFile().listFiles((parent, name) -> isCacheFile(name));
    return Stream.of(Objects.requireNonNullElse(files, new File[0]))
        .map(each -> new Listed(each, each.lastModified(), each.length()))
        .sorted(Comparator.comparingLong(Listed::usedMillis))
        .toList();
  }
}
