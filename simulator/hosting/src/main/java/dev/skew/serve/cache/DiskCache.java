package dev.skew.serve.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.text.Sha256;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.job.RunCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.zip.CRC32;

/**
 * The run cache of one tuning: one file per entry, which ends with a checksum. Tunings and
 * processes can share the directory. An error of the file system only makes an entry missing.
 */
public final class DiskCache implements RunCache {
  public static final long DEFAULT_MAX_BYTES = 512L << 20;

  private static final int MAX_ENTRY_BYTES = 32 << 20;

  private final Path directory;
  private final String build;
  private final CacheSpace space;

  /** The size of the entries that this tuning has read or tried to write. */
  private final AtomicLong ownBytes = new AtomicLong();

  DiskCache(CacheSpace space, String build) {
    this.directory = space.directory();
    this.build = build;
    this.space = space;
  }

  /**
   * Supplies a cache for each tuning. All of them share the directory and its limit. They keep
   * nothing if the files of the running program cannot be read.
   */
  public static Supplier<RunCache> in(CacheSpace space) {
    Optional<String> build = space.isDisabled() ? Optional.empty() : BuildDigest.ofThisProgram();
    return () -> build.<RunCache>map(digest -> new DiskCache(space, digest)).orElse(RunCache.NONE);
  }

  @Override
  public Optional<byte[]> read(String key) {
    Path file = fileOf(key);
    try {
      if (Files.size(file) > MAX_ENTRY_BYTES + Long.BYTES) {
        return Optional.empty();
      }
      byte[] bytes = Files.readAllBytes(file);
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
        || ownBytes.addAndGet(entry.length + Long.BYTES) > space.keptBytes()) {
      return;
    }
    Path file = fileOf(key);

    try {
      space.write(file, sealed(file, entry));
    } catch (IOException | OutputException e) {
      // The run is simulated again the next time.

    }
  }

  private Path fileOf(String key) {
    return directory.resolve(Sha256.hex(build + key) + ".run");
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
}
