package dev.skew.system.pekko.rewrite;

import dev.skew.system.pekko.process.NodeCodeException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The jars and directories from which nodes load code. No scenario or request can add to them. */
public final class NodeClassPath {

  /** The environment variable that lists a team's code, in the syntax of {@code java -cp}. */
  public static final String VARIABLE = "SKEW_PEKKO_CLASSPATH";

  /** Beside the jar of this module, the copy of Pekko that only the nodes use. */
  private static final String BUNDLED_DIRECTORY = "pekko-nodes";

  private NodeClassPath() {}

  /** The entries of a class path, with each {@code DIRECTORY/*} replaced by its jars. */
  public static List<Path> parse(String classPath) {
    List<Path> entries = new ArrayList<>();
    for (String entry : classPath.strip().split(File.pathSeparator, -1)) {
      if (entry.equals("*") || entry.endsWith("/*")) {
        entries.addAll(jarsIn(Path.of(entry.substring(0, entry.length() - 1))));
      } else if (!entry.isEmpty()) {
        entries.add(Path.of(entry).toAbsolutePath());
      }
    }
    return entries;
  }

  static List<Path> fromEnvironment() {
    String listed = System.getenv(VARIABLE);
    return listed == null ? List.of() : parse(listed);
  }

  /** Skew's copy of Pekko for nodes; empty in a build that uses Skew as a Maven dependency. */
  static List<Path> bundled() {
    try {
      Path module =
          Path.of(NodeClassPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return jarsIn(module.resolveSibling(BUNDLED_DIRECTORY));
    } catch (URISyntaxException e) {
      throw new NodeCodeException("cannot find Pekko", "Install Skew in another directory.", e);
    }
  }

  private static List<Path> jarsIn(Path directory) {
    if (!Files.isDirectory(directory.toAbsolutePath())) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory.toAbsolutePath())) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
