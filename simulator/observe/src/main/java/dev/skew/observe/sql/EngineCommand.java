package dev.skew.observe.sql;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import org.duckdb.DuckDBDriver;

/** Starts, limits and measures an engine process on each operating system. */
enum EngineCommand {

  /**
   * The kernel refuses allocations beyond RLIMIT_DATA. If the machine or the container runs out of
   * memory first, it kills the engine and not the server.
   */
  LINUX("ulimit -d \"$0\"; echo 1000 >/proc/self/oom_score_adj") {
    @Override
    String residentKilobytes(long pid) throws IOException {
      return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .findFirst()
          .orElse("");
    }
  },

  /** Only the watchdog limits memory; macOS does not enforce RLIMIT_DATA. */
  PORTABLE(":") {
    @Override
    String residentKilobytes(long pid) throws IOException {
      Process ps =
          new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(pid))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (var output = ps.getInputStream()) {
        return new String(output.readAllBytes(), StandardCharsets.US_ASCII);
      }
    }
  };

  static final EngineCommand HOST =
      System.getProperty("os.name").equals("Linux") ? LINUX : PORTABLE;

  private static final Path SHELL = Path.of("/bin/sh");

  /** Mapped code is resident, but does not count toward RLIMIT_DATA. */
  private static final int CODE_MEGABYTES = 100;

  /** A small JVM that starts quickly, writes nothing to standard output and leaves no files. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-Xms8m",
          "-Xmx128m",
          "-Xss8m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-Xlog:disable",
          "-XX:+DisplayVMOutputToStderr",
          "-XX:+SuppressFatalErrorMessage",
          "-XX:-CreateCoredumpOnCrash");

  /** Options for the parent, such as agents and heap sizes. */
  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Shell commands, which get the data limit in kilobytes as {@code $0}. */
  private final String limits;

  EngineCommand(String limits) {
    this.limits = limits;
  }

  /** Returns text whose digits are the resident size. */
  abstract String residentKilobytes(long pid) throws IOException;

  /** The resident size of a process, or 0 if it is unknown. */
  long residentMegabytes(long pid) {
    try {
      return Long.parseLong("0" + residentKilobytes(pid).replaceAll("\\D", "")) / 1024;
    } catch (IOException e) {
      return 0;
    }
  }

  /**
   * @param megabytes the limit of the whole process
   * @param directory the directory for its temporary files
   */
  ProcessBuilder builder(int megabytes, Path directory) {
    List<String> command = new ArrayList<>();
    if (Files.isExecutable(SHELL)) {
      // Ctrl-C reaches the whole process group, but is meant for the parent.
      String script = "trap '' INT; { ulimit -c 0; " + limits + "; } 2>/dev/null; exec \"$@\"";
      long dataKilobytes = (megabytes - CODE_MEGABYTES) * 1024L;
      command.addAll(List.of(SHELL.toString(), "-c", script, Long.toString(dataKilobytes)));
    }
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    if (Runtime.version().feature() >= 22) {
      command.add("--enable-native-access=ALL-UNNAMED");
    }
    command.add("-Djava.io.tmpdir=" + directory);
    command.add("-Duser.timezone=" + TimeZone.getDefault().getID());
    String classPath =
        location(EngineMain.class) + File.pathSeparator + location(DuckDBDriver.class);
    command.addAll(List.of("-cp", classPath, EngineMain.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command);
    OPTION_VARIABLES.forEach(builder.environment()::remove);
    return builder;
  }

  /** The jar or directory of a class, which a build tool or a plugin host may have loaded. */
  private static String location(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    try {
      if (source != null && source.getLocation() != null) {
        return new File(source.getLocation().toURI()).getPath();
      }
    } catch (URISyntaxException | IllegalArgumentException notAFile) {
      // The class path is the only other place to look.
    }
    return System.getProperty("java.class.path");
  }

  /** Removes the temporary directory of an engine, as far as the operating system allows. */
  static void delete(Path directory) {
    File[] files = directory.toFile().listFiles();
    for (File file : files == null ? new File[0] : files) {
      file.delete();
    }
    directory.toFile().delete();
  }
}
