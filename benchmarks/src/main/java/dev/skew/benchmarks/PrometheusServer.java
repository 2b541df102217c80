package dev.skew.benchmarks;

import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real Prometheus on the loopback interface, with the samples of a store. */
final class PrometheusServer implements AutoCloseable {

  private static final int START_TIMEOUT_SECONDS = 60;

  private final Path directory;
  private final Process process;
  private final String address;

  private PrometheusServer(Path directory, Process process, String address) {
    this.directory = directory;
    this.process = process;
    this.address = address;
  }

  /** Whether the programs are on the path. */
  static boolean isInstalled() {
    return Stream.of("prometheus", "promtool").allMatch(PrometheusServer::isOnPath);
  }

  private static boolean isOnPath(String program) {
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.of(path.split(":", -1))
        .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
  }

  /** Starts a server with the samples of a store. */
  static PrometheusServer start(TimeSeriesStore store) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("skew-prometheus");
    Path dump = directory.resolve("dump.om");
    try (BufferedWriter out = Files.newBufferedWriter(dump)) {
      OpenMetricsDump.write(store, out);
    }
    Path log = directory.resolve("log");
    String data = directory.resolve("data").toString();
    Process importing =
        startProcess(
            log, "promtool", "tsdb", "create-blocks-from", "openmetrics", dump.toString(), data);
    if (importing.waitFor() != 0) {
      throw new IOException("promtool refused the dump:\n" + Files.readString(log));
    }
    Path settings = Files.writeString(directory.resolve("prometheus.yml"), "global: {}\n");
    String address = "127.0.0.1:" + freePort();
    Process process =
        startProcess(
            log,
            "prometheus",
            "--config.file=" + settings,
            "--storage.tsdb.path=" + data,
            "--storage.tsdb.retention.time=10y",
            "--web.listen-address=" + address);
    PrometheusServer server = new PrometheusServer(directory, process, address);
    server.awaitReady(log);
    return server;
  }

  private static Process startProcess(Path log, String... command) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void awaitReady(Path log) throws IOException, InterruptedException {
    for (int tenths = 0; tenths < 10 * START_TIMEOUT_SECONDS; tenths++) {
      try {
        api().text("/-/ready");
        return;
      } catch (IOException e) {
        if (!process.isAlive()) {
          break;
        }
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
    close();
    throw new IOException("prometheus did not start:\n" + Files.readString(log));
  }

  /** The server's version, such as {@code 2.42.0}. */
  String version() throws IOException, InterruptedException {
    return api().text("/api/v1/status/buildinfo").replaceFirst(".*\"version\":\"([^+\"]*).*", "$1");
  }

  ApiClient api() {
    return new ApiClient("http://" + address, "");
  }

  @Override
  public void close() throws IOException {
    process.destroy();
    process.onExit().join();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }
}
