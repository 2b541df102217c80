package dev.skew.clustertest;

import dev.skew.system.pekko.rewrite.NodeClassPath;
import dev.skew.system.pekko.rewrite.NodeCode;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the nodes the class path of the test, whichever build tool has started it. */
final class TestClassPath {

  private static @Nullable List<Path> lastEntries;
  private static @Nullable NodeCode lastCode;

  private TestClassPath() {}

  /** Tests with the same class path share its code, so that Pekko is loaded only once. */
  static synchronized NodeCode use(Class<?> guardian) {
    List<Path> entries =
        of(Stream.of(Thread.currentThread().getContextClassLoader(), guardian.getClassLoader()));
    NodeCode code =
        lastCode != null && entries.equals(lastEntries) ? lastCode : NodeCode.on(entries);
    lastEntries = entries;
    lastCode = code;
    NodeCode.useForTeam(code);
    return code;
  }

  /**
   * The entries of some loaders and their parents. A child's come first, since the parents of sbt
   * hold the build tool's own libraries.
   */
  static List<Path> of(Stream<@Nullable ClassLoader> loaders) {
    Set<Path> entries = new LinkedHashSet<>();
    loaders
        .flatMap(first -> Stream.iterate(first, each -> each != null, ClassLoader::getParent))
        .flatMap(loader -> listedBy(loader).stream())
        .forEach(entry -> add(entry, entries));
    return entries.stream().filter(entry -> !isOnlyManifest(entry)).toList();
  }

  private static List<Path> listedBy(ClassLoader loader) {
    if (loader instanceof URLClassLoader urls) {
      return Stream.of(urls.getURLs()).flatMap(url -> fileOf(url).stream()).toList();
    }
    return loader.equals(ClassLoader.getSystemClassLoader())
        ? NodeClassPath.parse(System.getProperty("java.class.path", ""))
        : List.of();
  }

  /** To keep its command line short, Surefire lists the class path in the manifest of a jar. */
  private static void add(Path listed, Set<Path> entries) {
    Path entry = listed.toAbsolutePath().normalize();
    if (Files.exists(entry) && entries.add(entry) && Files.isRegularFile(entry)) {
      inManifestOf(entry).forEach(each -> add(each, entries));
    }
  }

  private static List<Path> inManifestOf(Path jar) {
    List<Path> entries = new ArrayList<>();
    try (JarFile files = new JarFile(jar.toFile())) {
      String listed =
          Optional.ofNullable(files.getManifest())
              .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
              .orElse("");
      for (String each : listed.split("\\s+", -1)) {
        if (!each.isEmpty()) {
          fileOf(jar.toUri().resolve(new URI(each)).toURL()).ifPresent(entries::add);
        }
      }
    } catch (IOException | URISyntaxException unreadable) {
      // The JVM ignores such an entry too.
    }
    return entries;
  }

  /** Such a jar is a temporary file, which a replay would not find. */
  private static boolean isOnlyManifest(Path entry) {
    try (JarFile files = new JarFile(entry.toFile())) {
      return files.stream()
          .allMatch(file -> file.isDirectory() || file.getName().equals(JarFile.MANIFEST_NAME));
    } catch (IOException notAJar) {
      return false;
    }
  }

  private static Optional<Path> fileOf(URL url) {
    if (!url.getProtocol().equals("file")) {
      return Optional.empty();
    }
    try {
      return Optional.of(Path.of(url.toURI()));
    } catch (URISyntaxException | IllegalArgumentException unescaped) {
      return Optional.of(Path.of(url.getPath()));
    }
  }
}
