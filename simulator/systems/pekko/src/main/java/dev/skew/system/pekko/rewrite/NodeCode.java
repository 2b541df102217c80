package dev.skew.system.pekko.rewrite;

import dev.skew.system.pekko.process.DetachedProcess;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.NodeProgram;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The code that nodes can run: one class path, with the loader that its runs share. */
public final class NodeCode {

  /** The name of the loader in the stack frames of a team's code. */
  public static final String APPLICATION_LOADER = "pekko-application";

  private static @Nullable NodeCode builtIn;
  private static @Nullable NodeCode ofTeam;

  private final List<Path> entries;
  private final URLClassLoader files;
  private final LibraryLoader libraries;
  private @Nullable Constructor<? extends NodeProgram> program;
  private @Nullable String fingerprint;

  private NodeCode(List<Path> entries) {
    this.entries = List.copyOf(entries);
    this.files = finderOf(entries);
    this.libraries = new LibraryLoader(files);
  }

  /** Code on a class path. If that has no Pekko, the nodes use Skew's copy. */
  public static NodeCode on(List<Path> classPath) {
    NodeCode alone = new NodeCode(classPath);
    if (PekkoVersions.hasPekko(alone.files)) {
      return alone;
    }
    List<Path> entries = new ArrayList<>(classPath);
    entries.addAll(NodeClassPath.bundled());
    return new NodeCode(entries);
  }

  /** The code of the built-in application, which no class path of a team can change. */
  public static synchronized NodeCode builtIn() {
    if (builtIn == null) {
      builtIn = NodeClassPath.bundled().isEmpty() ? ofTeam() : on(List.of());
    }
    return builtIn;
  }

  /** The code on the class path that {@value NodeClassPath#VARIABLE} or a test has named. */
  public static synchronized NodeCode ofTeam() {
    if (ofTeam == null) {
      ofTeam = on(NodeClassPath.fromEnvironment());
    }
    return ofTeam;
  }

  /** Makes a class path that of the team's code, for all later runs in this JVM. */
  public static synchronized void useForTeam(NodeCode code) {
    ofTeam = code;
  }

  public List<Path> entries() {
    return entries;
  }

  /** Identifies its classes and resources, as they were at the first call. */
  public synchronized String fingerprint() {
    if (fingerprint == null) {
      fingerprint = CodeFingerprint.of(entries);
    }
    return fingerprint;
  }

  /** Whether the application has a class. It is not loaded. */
  public boolean hasClass(String name) {
    return libraries.applicationClass(name).isPresent();
  }

  public boolean hasResource(String name) {
    return libraries.getResource(name) != null;
  }

  /**
   * The version of Pekko on the class path.
   *
   * @throws NodeCodeException if Skew was not tested with this version
   */
  public String pekkoVersion() {
    return PekkoVersions.check(files);
  }

  /** A loader for one process, in which the application's classes are new. */
  public ClassLoader newApplicationLoader() {
    return new ApplicationLoader(libraries);
  }

  /** A program that has not been started. */
  public NodeProgram newProgram() {
    try {
      return constructor().newInstance();
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new NodeCodeException(
          "cannot load Pekko: " + e, "Put all libraries of Pekko on the class path.", e);
    }
  }

  /** The first use also sets up logging, which must not happen on two threads at once. */
  private synchronized Constructor<? extends NodeProgram> constructor()
      throws ReflectiveOperationException {
    if (program == null) {
      pekkoVersion();
      DetachedProcess.enter();
      try {
        program =
            Class.forName(NodeProgram.CLASS_NAME, /* initialize= */ true, libraries)
                .asSubclass(NodeProgram.class)
                .getConstructor();
      } finally {
        DetachedProcess.leave();
      }
    }
    return program;
  }

  private static URLClassLoader finderOf(List<Path> entries) {
    URL[] urls = new URL[entries.size()];
    for (int i = 0; i < urls.length; i++) {
      try {
        urls[i] = entries.get(i).toUri().toURL();
      } catch (MalformedURLException e) {
        throw new UncheckedIOException(e);
      }
    }
    return new URLClassLoader(urls, null);
  }
}
