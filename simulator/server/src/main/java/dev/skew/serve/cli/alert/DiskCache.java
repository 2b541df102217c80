package dev.skew.serve.cli.alert;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.alerts.trial.RunCache;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.file.OutputFile;
import dev.skew.serve.sandbox.AccessTokens;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * One file per entry, which ends with a checksum. Processes can share the directory. An error of
 * the file system only makes an entry missing.
 */
final class DiskCache implements RunCache {
  private static final long MAX_BYTES = 512L << 20;
  private static final int MAX_ENTRY_BYTES = 32 << 20;

  /** Entries and unfinished writes. Other files in the directory are left alone. */
  static final Pattern OWN =
      Pattern.compile("[0-9a-f]{64}\\.run(\\.[0-9a-f-]{36})?|" + OutputFile.TEMPORARY_NAME);

  private final Path directory;
  private final String build;
  private final long maxBytes;

  /** The size at the last listing, plus this process's writes since; negative before it. */
  private long usedBytes = -1;

  /** The size of the entries that this process has read or tried to write. */
  private final AtomicLong ownBytes = new AtomicLong();

  private record Listed(File file, long usedMillis, long bytes) {}

  DiskCache(Path directory, String build, long maxBytes) {
    this.directory = directory;
    this.build = build;
    this.maxBytes = maxBytes;
  }

  /** No cache if the files of the running program cannot be read. */
  static RunCache in(Path directory) {
    return BuildDigest.of(System.getProperty("java.class.path"))
        .<RunCache>map(build -> new DiskCache(directory, build, MAX_BYTES))
        .orElse(RunCache.NONE);
  }

  @Override
  public Optional<byte[]> read(String key) {
    Path file = fileOf(key);
    try {
      byte[] bytes =
          Files.size(file) > MAX_ENTRY_BYTES + Long.BYTES ? new byte[0] : Files.readAllBytes(file);
      byte[] entry = Arrays.copyOf(bytes, Math.max(0, bytes.length - Long.BYTES));
      if (!Arrays.equals(bytes, sealed(file, entry))) {
        return Optional.empty();
      }
      var unused = file.toFile().setLastModified(System.currentTimeMillis());
      ownBytes.addAndGet(bytes.length);
      return Optional.of(entry);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public void write(String key, byte[] entry) {
    // A tuning that evicted its own first runs would find none of them the next time.
    if (entry.length > MAX_ENTRY_BYTES
        || ownBytes.addAndGet(entry.length + Long.BYTES) > keptBytes()) {
      return;
    }
    Path file = fileOf(key);

    byte[] bytes = sealed(file, entry);
    try {
      Files.createDirectories(directory);
      try (OutputFile output = OutputFile.generated(file)) {
        output.write(bytes);
        output.commit();
      }
      evict(bytes.length);
    } catch (IOException | OutputException e) {
      // The run is simulated again the next time.

    }
  }

  /** The size after an eviction. */
  private long keptBytes() {
    return maxBytes / 10 * 9;
  }

  private Path fileOf(String key) {
    return directory.resolve(AccessTokens.hash(build + key) + ".run");
  }

  /** The checksum covers the name, so that an entry is valid only under its own key. */
  private static byte[] sealed(Path file, byte[] entry) {
    CRC32 checksum = new CRC32();
    checksum.update(file.getFileName().toString().getBytes(UTF_8));
    checksum.update(entry);
    return ByteBuffer.allocate(entry.length + Long.BYTES)
        .put(entry)
        .putLong(checksum.getValue())
        .array();
  }

  /** Deletes the least recently used entries, with a margin that keeps listings rare. */
  private synchronized void evict(long addedBytes) {
    if (usedBytes >= 0 && usedBytes + addedBytes <= maxBytes) {
      usedBytes += addedBytes;
      return;
    }
    File[] files = directory.toFile().listFiles((parent, name) -> OWN.matcher(name).matches());
    List<Listed> oldestFirst =
        Stream.of(Objects.requireNonNullElse(files, new File[0]))
            .map(each -> new Listed(each, each.lastModified(), each.length()))
            .sorted(Comparator.comparingLong(Listed::usedMillis))
            .toList();
    usedBytes = oldestFirst.stream().mapToLong(Listed::bytes).sum();
    long goal = usedBytes > maxBytes ? keptBytes() : maxBytes;
    for (Listed each : oldestFirst) {
      if (usedBytes > goal && (each.file.delete() || !each.file.exists())) {
        usedBytes -= each.bytes;
      }
    }
  }
}
