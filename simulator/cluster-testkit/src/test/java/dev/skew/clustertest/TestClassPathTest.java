package dev.skew.clustertest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestClassPathTest {

  @Test
  void aJarWithOnlyAManifestIsReplacedByItsEntries(@TempDir Path build) throws IOException {
    Path classes = Files.createDirectory(build.resolve("my classes"));
    Path tests = Files.createDirectory(build.resolve("tests"));
    Path booter = build.resolve("booter.jar");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(Attributes.Name.CLASS_PATH, "tests/ missing.jar " + classes.toUri());
    new JarOutputStream(Files.newOutputStream(booter), manifest).close();

    try (URLClassLoader loader = new URLClassLoader(urlOf(booter), null)) {
      assertThat(entriesOf(loader)).containsExactly(tests, classes);
    }
  }

  @Test
  void layeredLoadersGiveTheEntriesOfTheChildFirst(@TempDir Path build) throws IOException {
    Path libraries = Files.createDirectory(build.resolve("libraries"));
    Path tests = Files.createDirectory(build.resolve("tests"));

    try (URLClassLoader parent = new URLClassLoader(urlOf(libraries), null);
        URLClassLoader child = new URLClassLoader(urlOf(tests), parent)) {
      assertThat(entriesOf(child)).containsExactly(tests, libraries);
    }
  }

  @Test
  void theSystemLoaderGivesTheClassPathOfTheJvm() throws Exception {
    Path junit = Path.of(Test.class.getProtectionDomain().getCodeSource().getLocation().toURI());

    assertThat(entriesOf(ClassLoader.getSystemClassLoader())).contains(junit.normalize());
  }

  private static List<Path> entriesOf(ClassLoader loader) {
    return TestClassPath.of(Stream.of(loader));
  }

  private static URL[] urlOf(Path entry) throws IOException {
    return new URL[] {entry.toUri().toURL()};
  }
}
