package dev.skew.serve.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskCacheTest {
  private static final byte[] ENTRY = new byte[92]; // 100 bytes with its checksum

  @TempDir private Path directory = Path.of("");

  @Test
  void anEntryBelongsToItsKeyAndBuild() {
    new DiskCache(new CacheSpace(directory, 1_000), "one").write("a", ENTRY);

    assertThat(new DiskCache(new CacheSpace(directory, 1_000), "one").read("a")).contains(ENTRY);
    assertThat(new DiskCache(new CacheSpace(directory, 1_000), "one").read("b")).isEmpty();
    assertThat(new DiskCache(new CacheSpace(directory, 1_000), "two").read("a")).isEmpty();
  }

  @Test
  void aDamagedEntryIsIgnoredAndReplaced() throws IOException {
    DiskCache cache = new DiskCache(new CacheSpace(directory, 1_000), "one");
    cache.write("a", ENTRY);
    Path file = files().get(0);
    byte[] intact = Files.readAllBytes(file);
    byte[] flipped = intact.clone();
    flipped[50] ^= 1;

    for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, 60), new byte[0])) {
      Files.write(file, damaged);
      assertThat(cache.read("a")).isEmpty();
      cache.write("a", ENTRY);
      assertThat(cache.read("a")).contains(ENTRY);
    }
    assertThat(files()).containsExactly(file);
  }

  @Test
  void theLeastRecentlyUsedEntriesAreEvictedButNoOtherFiles() throws IOException {
    Path foreign = Files.write(directory.resolve("notes.run"), new byte[1_000]);
    DiskCache cache = new DiskCache(new CacheSpace(directory, 350), "one");
    for (String key : List.of("a", "b", "c")) {
      new DiskCache(new CacheSpace(directory, 350), "one").write(key, ENTRY);
      for (Path each : files()) {
        long millis = Files.getLastModifiedTime(each).toMillis();
        Files.setLastModifiedTime(each, FileTime.fromMillis(millis - 60_000));
      }
    }
    assertThat(cache.read("a")).isPresent();

    cache.write("d", ENTRY);

    assertThat(Stream.of("a", "b", "c", "d").filter(key -> cache.read(key).isPresent()))
        .containsExactly("a", "c", "d");
    assertThat(foreign).exists();
  }

  @Test
  void aTuningThatExceedsTheLimitKeepsItsFirstRuns() {
    List<String> keys = List.of("a", "b", "c", "d", "e", "f");
    List<String> found = new ArrayList<>();
    for (int tuning = 0; tuning < 3; tuning++) {
      DiskCache cache = new DiskCache(new CacheSpace(directory, 400), "one");
      for (String key : keys) {
        cache.read(key).ifPresentOrElse(entry -> found.add(key), () -> cache.write(key, ENTRY));
      }
    }

    assertThat(found).containsExactly("a", "b", "c", "a", "b", "c");
  }

  @Test
  void concurrentTuningsShareOneLimit() throws IOException {
    CacheSpace space = new CacheSpace(directory, 400);
    DiskCache first = new DiskCache(space, "one");
    DiskCache second = new DiskCache(space, "one");

    for (String key : List.of("a", "b", "c")) {
      first.write("first " + key, ENTRY);
      second.write("second " + key, ENTRY);
      assertThat(files()).hasSizeBetween(2, 4);
    }
  }

  @Test
  void aTrailingSeparatorAddsNothingToABuild() {
    assertThat(BuildDigest.of(directory + File.pathSeparator))
        .isPresent()
        .isEqualTo(BuildDigest.of(directory.toString()));
  }

  @Test
  void writersOfOneEntryNeverExposeAPartOfIt() throws IOException {
    byte[] large = new byte[200_000];
    new DiskCache(new CacheSpace(directory, 10_000_000), "one").write("a", large);

    IntStream.range(0, 40)
        .parallel()
        .forEach(
            i -> {
              DiskCache cache = new DiskCache(new CacheSpace(directory, 10_000_000), "one");
              cache.write("a", large);
              assertThat(cache.read("a")).contains(large);
            });

    assertThat(files()).hasSize(1);
  }

  @Test
  void theDirectoryCanBeDeletedWhileItIsInUse() throws IOException {
    DiskCache cache = new DiskCache(new CacheSpace(directory, 1_000), "one");
    cache.write("a", ENTRY);

    Files.delete(files().get(0));
    Files.delete(directory);

    assertThat(cache.read("a")).isEmpty();
    cache.write("a", ENTRY);
    assertThat(cache.read("a")).contains(ENTRY);
  }

  @Test
  void aDirectoryThatCannotBeWrittenKeepsNothing() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    DiskCache cache = new DiskCache(new CacheSpace(file.resolve("cache"), 1_000), "one");

    cache.write("a", ENTRY);

    assertThat(cache.read("a")).isEmpty();
  }

  @Test
  void aBuildIsIdentifiedByTheContentsOfItsJarsAndDirectories() throws IOException {
    String build = digest("first", 1, 1);

    assertThat(digest("moved", 1, 1)).isEqualTo(build);
    assertThat(digest("library", 2, 1)).isNotEqualTo(build);
    assertThat(digest("resource", 1, 2)).isNotEqualTo(build);
  }

  private String digest(String name, int library, int resource) throws IOException {
    Path classes = Files.createDirectories(directory.resolve(name + "/classes"));
    Files.write(classes.resolve("faults.yaml"), new byte[] {(byte) resource});
    jar(classes.resolveSibling("library.jar"), "", library);
    jar(classes.resolveSibling("main.jar"), "library.jar", 0);
    return BuildDigest.of(classes.resolveSibling("main.jar") + File.pathSeparator + classes)
        .orElseThrow();
  }

  private static void jar(Path file, String classPath, int content) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      out.putNextEntry(new ZipEntry("A.class"));
      out.write(content);
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
