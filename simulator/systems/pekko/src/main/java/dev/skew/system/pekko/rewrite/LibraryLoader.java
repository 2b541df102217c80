package dev.skew.system.pekko.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Loads Pekko and its libraries for the nodes, apart from Skew's own copy. All nodes and runs share
 * these classes, so the JVM compiles them only once.
 */
final class LibraryLoader extends ClassLoader {

  static {
    registerAsParallelCapable();
  }

  private static final ClassLoader SKEW = LibraryLoader.class.getClassLoader();
  private static final String OWN = "dev.skew.system.pekko.";

  /** Skew's classes that the nodes and the simulation must both see. */
  private static final List<String> FROM_SKEW =
      List.of(OWN + "api.", OWN + "process.", OWN + "standin.", "dev.skew.kernel.");

  /** Skew's classes that use the nodes' Pekko. */
  private static final List<String> INSIDE = List.of(OWN + "adapter.", OWN + "node.");

  /** The built-in application, which is loaded like a team's code. */
  private static final String BUILT_IN = OWN + "builtin.";

  /** The libraries whose static state is known to leave runs independent of each other. */
  private static final List<String> SHARED =
      List.of(
          "com.fasterxml.jackson.",
          "com.thoughtworks.paranamer.",
          "com.typesafe.config.",
          "com.typesafe.sslconfig.",
          "net.jpountz.",
          "org.agrona.",
          "org.apache.pekko.",
          "org.reactivestreams.",
          "org.slf4j.",
          "scala.");

  private static final String LOGGING_SERVICE =
      "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

  /** Only finds files, and defines no class. */
  private final URLClassLoader files;

  private final Map<String, Optional<byte[]>> applicationClasses = new ConcurrentHashMap<>();

  LibraryLoader(URLClassLoader files) {
    super("pekko-libraries", getPlatformClassLoader());
    this.files = files;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (startsWithAny(name, FROM_SKEW)) {
      return SKEW.loadClass(name);
    }
    boolean isInside = startsWithAny(name, INSIDE);
    URL file = isInside ? SKEW.getResource(fileOf(name)) : files.findResource(fileOf(name));
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    byte[] bytes = isInside ? read(file) : ClassRewriter.rewrite(read(file), /* isShared= */ true);
    return defineClass(name, bytes, 0, bytes.length);
  }

  /** The rewritten form of a class that each process defines anew; empty for any other class. */
  Optional<byte[]> applicationClass(String name) {
    return applicationClasses.computeIfAbsent(
        name,
        key ->
            Optional.ofNullable(applicationFile(name))
                .map(file -> ClassRewriter.rewrite(read(file), /* isShared= */ false)));
  }

  /** A team can have classes in a library's package, but not in its jar. */
  private @Nullable URL applicationFile(String name) {
    if (name.startsWith(BUILT_IN)) {
      return SKEW.getResource(fileOf(name));
    }
    if (name.startsWith("java.") || startsWithAny(name, FROM_SKEW) || startsWithAny(name, INSIDE)) {
      return null;
    }
    URL file = files.findResource(fileOf(name));
    boolean isLibrary = file != null && file.getProtocol().equals("jar");
    return isLibrary && startsWithAny(name, SHARED) ? null : file;
  }

  @Override
  public @Nullable URL getResource(String name) {
    return name.startsWith(BUILT_IN.replace('.', '/'))
        ? SKEW.getResource(name)
        : files.findResource(name);
  }

  /** Pekko would read every manifest at each start, to compare the versions of its modules. */
  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    if (name.equals(LOGGING_SERVICE)) {
      return SKEW.getResources("dev/skew/system/pekko/node/logging-service.txt");
    }
    if (name.startsWith(BUILT_IN.replace('.', '/'))) {
      return SKEW.getResources(name);
    }
    return name.equals("META-INF/MANIFEST.MF")
        ? Collections.emptyEnumeration()
        : files.findResources(name);
  }

  private static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }

  private static byte[] read(URL file) {
    try (InputStream in = file.openStream()) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new LinkageError("cannot read " + file, e);
    }
  }

  private static boolean startsWithAny(String name, List<String> prefixes) {
    return prefixes.stream().anyMatch(name::startsWith);
  }
}
