package dev.skew.system.pekko.rewrite;

import dev.skew.kernel.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * A digest of the files on a class path. It ignores their locations and times, so that a copy or a
 * rebuild of the same code has the same fingerprint, as a directory or as a jar.
 */
final class CodeFingerprint {

  private static final int DIGITS = 16;

  private CodeFingerprint() {}

  static String of(List<Path> classPath) {
    String digests =
        classPath.stream()
            .map(CodeFingerprint::checksumsIn)
            .filter(checksums -> !checksums.isEmpty())
            .map(checksums -> Sha256.hex(checksums.toString()))
            .collect(Collectors.joining());
    return Sha256.hex(digests).substring(0, DIGITS);
  }

  private static SortedMap<String, Long> checksumsIn(Path entry) {
    SortedMap<String, Long> checksums = new TreeMap<>();
    try {
      if (Files.isDirectory(entry)) {
        addDirectory(entry.toRealPath(), checksums);
      } else if (Files.exists(entry)) {
        addJar(entry, checksums);
      }
    } catch (ZipException notAJar) {
      // A class loader skips such an entry too.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    checksums.keySet().removeIf(CodeFingerprint::describesTheBuild);
    return checksums;
  }

  private static void addDirectory(Path directory, SortedMap<String, Long> checksums)
      throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(file));
        String name = directory.relativize(file).toString().replace(File.separatorChar, '/');
        checksums.put(name, checksum.getValue());
      }
    }
  }

  /** A jar lists the checksums of its files, so none has to be unpacked. */
  private static void addJar(Path jar, SortedMap<String, Long> checksums) throws IOException {
    try (ZipFile files = new ZipFile(jar.toFile())) {
      files.stream()
          .filter(file -> !file.isDirectory())
          .forEach(file -> checksums.put(file.getName(), file.getCrc()));
    }
  }

  private static boolean describesTheBuild(String name) {
    return name.equals("META-INF/MANIFEST.MF") || name.startsWith("META-INF/maven/");
  }
}
