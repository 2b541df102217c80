package dev.skew.system.pekko.rewrite;

import dev.skew.system.pekko.process.NodeCodeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.Manifest;

/** Refuses a Pekko that the rewriting was not tested with. */
final class PekkoVersions {

  static final List<String> TESTED = List.of("1.7.0");

  /** One class of each module whose behavior the simulation relies on. */
  private static final List<String> MODULES =
      List.of(
          "actor/ActorSystem",
          "actor/typed/ActorSystem",
          "stream/Materializer",
          "remote/RemoteTransport",
          "cluster/Cluster",
          "cluster/typed/Cluster",
          "cluster/ddata/Replicator",
          "cluster/sharding/Shard",
          "cluster/singleton/ClusterSingletonManager",
          "persistence/Persistence");

  private PekkoVersions() {}

  static boolean hasPekko(URLClassLoader files) {
    return files.findResource(fileOf(MODULES.get(0), ".class")) != null;
  }

  /** Returns the version of all modules. */
  static String check(URLClassLoader files) {
    String remedy =
        "Use Pekko %s for Scala 2.13, including pekko-actor-typed, in the jars that Pekko publishes."
            .formatted(String.join(" or ", TESTED));
    if (files.findResource(fileOf(MODULES.get(1), ".class")) == null) {
      throw new NodeCodeException("finds no Pekko Typed on its class path", remedy);
    }
    if (files.findResource(fileOf(MODULES.get(0), ".tasty")) != null
        || files.findResource("scala/collection/immutable/LazyList.class") == null) {
      throw new NodeCodeException("has a Pekko for another version of Scala", remedy);
    }
    SortedSet<String> versions = new TreeSet<>();
    for (String module : MODULES) {
      URL file = files.findResource(fileOf(module, ".class"));
      if (file != null) {
        versions.add(versionOf(file));
      }
    }
    if (versions.size() > 1 || Collections.disjoint(versions, TESTED)) {
      throw new NodeCodeException(
          "has Pekko " + String.join(" and ", versions) + ", which Skew was not tested with",
          remedy);
    }
    return versions.first();
  }

  private static String versionOf(URL classFile) {
    String unknown = "of an unknown version";
    if (!classFile.getProtocol().equals("jar")) {
      return unknown;
    }
    try {
      Manifest manifest = ((JarURLConnection) classFile.openConnection()).getManifest();
      String version =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION);
      return version == null ? unknown : version;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String fileOf(String module, String suffix) {
    return "org/apache/pekko/" + module + suffix;
  }
}
