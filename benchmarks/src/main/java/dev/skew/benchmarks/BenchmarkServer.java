package dev.skew.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A server in a separate process on a free port, started with the launcher. */
final class BenchmarkServer implements AutoCloseable {

  private final Path directory;
  private final Process process;
  private final ApiClient api;
  private final double readyMillis;

  private BenchmarkServer(Path directory, Process process, ApiClient api, double readyMillis) {
    this.directory = directory;
    this.process = process;
    this.api = api;
    this.readyMillis = readyMillis;
  }

  static BenchmarkServer start(String memory) throws IOException {
    return start(memory, "");
  }

  static BenchmarkServer start(String memory, String token) throws IOException {
    Path directory = Files.createTempDirectory("skew-load");
    ProcessBuilder builder =
        new ProcessBuilder("./skew", "serve", "--port", "0", "--data", directory.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("SKEW_JAVA_OPTS", memory);
    builder.environment().put("SKEW_LOG_LEVEL", "WARN");
    builder.environment().put("SKEW_TOKEN", token);
    long startNanos = System.nanoTime();
    Process process = builder.start();
    String line =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))
            .lines()
            .filter(each -> each.contains("http://"))
            .findFirst()
            .orElseThrow(() -> new IOException("the server did not start"));
    ApiClient api = new ApiClient(line.replaceFirst(".*?(http://[^:]+:\\d+).*", "$1"), token);
    return new BenchmarkServer(directory, process, api, (System.nanoTime() - startNanos) / 1e6);
  }

  /** The time from the start of the launcher until the port is open. */
  double readyMillis() {
    return readyMillis;
  }

  /** A client with the server's token. */
  ApiClient api() {
    return api;
  }

  /** Pauses the server for a full collection. */
  long liveHeapBytes() throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process histogram =
        new ProcessBuilder(jcmd, Long.toString(process.pid()), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Matcher total = Pattern.compile("(?m)^Total +\\d+ +(\\d+)").matcher(text);
    if (!total.find()) {
      throw new IOException("jcmd printed no class histogram: " + text);
    }
    return Long.parseLong(total.group(1));
  }

  double cpuSeconds() {
    return process.toHandle().info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
  }

  /** The resident set size of the process. */
  long residentMegabytes() throws IOException {
    Path status = Path.of("/proc", Long.toString(process.pid()), "status");
    List<String> lines = Files.isReadable(status) ? Files.readAllLines(status) : List.of();
    return lines.stream()
        .filter(line -> line.startsWith("VmRSS"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .findFirst()
        .orElse(0);
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }
}
