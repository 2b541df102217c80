package dev.skew.serve.cache;

import dev.skew.kernel.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * Identifies a build by the Java version and the contents of its class path. Paths and file times
 * do not count, so a fresh installation of the same release has the same digest.
 */
public final class BuildDigest {
  private final StringBuilder listing = new StringBuilder(Runtime.version().toString());
  private final Set<Path> seen = new HashSet<>(); // never iterated

  /** Computed once, on first use. */
  private static final class Running {
    static final Optional<String> DIGEST = of(System.getProperty("java.class.path"));
  }

  private BuildDigest() {}

  /** Empty if its files cannot be read. */
  public static Optional<String> ofThisProgram() {
    return Running.DIGEST;
  }

  /** Empty if a part cannot be read. */
  static Optional<String> of(String classPath) {
    BuildDigest digest = new BuildDigest();
    try {
      for (String each : classPath.split(File.pathSeparator, -1)) {
        if (!each.isEmpty()) { // a trailing separator would add the whole working directory
          digest.add(Path.of(each));
        }
      }
      return Optional.of(Sha256.hex(digest.listing.toString()));
    } catch (IOException
        | UncheckedIOException
        | IllegalArgumentException
        | FileSystemNotFoundException e) {
      return Optional.empty();
    }
  }

  private void add(Path entry) throws IOException {
    if (!Files.exists(entry) || !seen.add(entry.toRealPath())) {
      return;
    }
    listing.append("\n\n");
    if (!Files.isDirectory(entry)) {
      addJar(entry.toRealPath());
      return;
    }
    try (Stream<Path> files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
      for (Path each : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!CacheSpace.isCacheFile(each.getFileName().toString())) {
          try (var in = new CheckedInputStream(Files.newInputStream(each), new CRC32())) {
            long bytes = in.transferTo(OutputStream.nullOutputStream());
            add(entry.relativize(each).toString(), bytes, in.getChecksum().getValue());
          }
        }
      }
    }
  }

  /** A jar lists the checksums of its files, and its manifest can name further jars. */
  private void addJar(Path path) throws IOException {
    try (JarFile jar = new JarFile(path.toFile(), false)) {
      add("jar", jar.size(), checksumOf(jar));
      Manifest manifest = jar.getManifest();
      String more = manifest == null ? null : manifest.getMainAttributes().getValue("Class-Path");
      if (more != null && !more.isBlank()) {
        for (String each : more.strip().split(" +", -1)) {
          add(Path.of(path.toUri().resolve(each)));
        }
      }
    }
  }

  /** A listing of the files of all libraries would take several times as long to digest. */
  private static long checksumOf(JarFile jar) {
    long sum = 0;
    for (Enumeration<JarEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
      JarEntry each = entries.nextElement();
      sum =
          mix(mix(sum, each.getName().hashCode()), each.getSize() << Integer.SIZE | each.getCrc());
    }
    return sum;
  }

  /** Any change of one value changes the result. */
  private static long mix(long sum, long value) {
    long product = (sum ^ value) * 0x9E3779B97F4A7C15L;
    return product ^ (product >>> Integer.SIZE);
  }

  private void add(String name, long bytes, long checksum) {
    listing.append('\n').append(name).append(' ').append(bytes).append(' ').append(checksum);
  }
}
