package dev.skew.system.pekko.lab;

import dev.skew.system.pekko.PekkoSystem;
import dev.skew.system.pekko.rewrite.NodeClassPath;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The command line of real nodes. Its options let twenty of them share two cores. */
record NodeJvm(String sharingOption) {

  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final Path MODULE = locationOf(PekkoSystem.class);
  private static final List<Path> LIBRARIES =
      NodeClassPath.parse(MODULE.resolveSibling("pekko-nodes") + "/*");

  /** Runs one node to learn which classes it loads, and archives them for all others. */
  static NodeJvm prepare(Path scratch) throws IOException {
    Path classes = scratch.resolve("classes.txt");
    NodeJvm training = new NodeJvm("-XX:DumpLoadedClassList=" + classes);
    try (LabNetwork network = LabNetwork.create();
        RealNode node = RealNode.launch(0, network.inside(training.command(0, Map.of())))) {
      node.join();
      node.signal("TERM");
      node.awaitLine(TrialLog.ENDED);
    }

    NodeJvm jvm = new NodeJvm("-XX:SharedArchiveFile=" + scratch.resolve("classes.jsa"));
    LabNetwork.run(
        List.of(
            JAVA,
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + classes,
            jvm.sharingOption,
            "-cp",
            classPath(List.of())));
    return jvm;
  }

  List<String> command(int node, Map<String, String> settings) {
    String address = LabNetwork.addressOf(node);
    List<String> command =
        new ArrayList<>(
            List.of(
                "setsid", // Linux shares the CPUs between sessions.
                JAVA,
                sharingOption,
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Dpekko.use-slf4j=off",
                "-Dpekko.persistence.journal.plugin=pekko.persistence.journal.inmem",
                "-Dpekko.remote.artery.canonical.hostname=" + address,
                "-Dpekko.remote.artery.advanced.tcp.outbound-client-hostname=" + address));
    settings.forEach((path, value) -> command.add("-D" + path + "=" + value));
    command.addAll(List.of("-cp", classPath(List.of(MODULE, locationOf(NodeJvm.class)))));
    command.add(NodeMain.class.getName());
    return command;
  }

  /** The name and version of each program. */
  static String programs() {
    String pekko =
        LIBRARIES.stream()
            .map(jar -> String.valueOf(jar.getFileName()))
            .filter(name -> name.startsWith("pekko-cluster_"))
            .map(name -> name.replaceAll(".*-|\\.jar", ""))
            .findFirst()
            .orElseThrow();
    return "Pekko %s, Java %s, Linux %s"
        .formatted(pekko, System.getProperty("java.version"), System.getProperty("os.version"));
  }

  /** The archived libraries must come first. */
  private static String classPath(List<Path> further) {
    return String.join(
        File.pathSeparator,
        Stream.concat(LIBRARIES.stream(), further.stream()).map(Path::toString).toList());
  }

  private static Path locationOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
