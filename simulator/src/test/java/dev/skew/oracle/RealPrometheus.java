package dev.skew.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real Prometheus server on a free loopback port, which runs until it is closed. */
final class RealPrometheus implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The server binds any free port and logs it. */
  private static final Pattern ADDRESS =
      Pattern.compile("msg=\"Listening on\" address=(127\\.0\\.0\\.1:\\d+)");

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process process;
  private final Path log;
  private String address = "";

  private RealPrometheus(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /**
   * Converts an OpenMetrics dump to blocks, and starts a server on them.
   *
   * @param directory an empty directory for its files
   */
  static RealPrometheus startOnDump(Path dump, Path directory)
      throws IOException, InterruptedException {
    Path blocks = directory.resolve("blocks");
    RealTools.promtool("tsdb", "create-blocks-from", "openmetrics", dump, blocks);
    return start("{}", directory);
  }

  /** Starts a server with this configuration and waits until it is ready. */
  static RealPrometheus start(String configuration, Path directory) throws IOException {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                "prometheus",
                "--config.file="
                    + Files.writeString(directory.resolve("prometheus.yml"), configuration),
                "--storage.tsdb.path=" + directory.resolve("blocks"),
                "--storage.tsdb.retention.time=100y",
                "--web.listen-address=127.0.0.1:0")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    // Kills the server even if the tests are aborted.
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    RealPrometheus server = new RealPrometheus(process, log);
    try {
      server.awaitReady();
    } catch (Throwable e) {
      server.close();
      throw e;
    }
    return server;
  }

  private void awaitReady() throws IOException {
    Poll.until(() -> !process.isAlive() || isReady());
    if (!process.isAlive()) {
      throw new AssertionError("Prometheus exited:\n" + Files.readString(log));
    }
  }

  private boolean isReady() throws IOException {
    Matcher listening = ADDRESS.matcher(Files.readString(log));
    if (!listening.find()) {
      return false;
    }
    address = "http://" + listening.group(1);
    HttpRequest request = HttpRequest.newBuilder(URI.create(address + "/-/ready")).build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (ConnectException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  String url() {
    return address;
  }

  /** Runs an instant query, and returns the full JSON response. */
  JsonNode instant(String query, long atMillis) throws IOException, InterruptedException {
    return post("query", "query=" + encoded(query) + "&time=" + seconds(atMillis));
  }

  /** Runs a range query, and returns the full JSON response. */
  JsonNode range(String query, long startMillis, long endMillis, long stepMillis)
      throws IOException, InterruptedException {
    return post(
        "query_range",
        "query=%s&start=%s&end=%s&step=%s"
            .formatted(
                encoded(query), seconds(startMillis), seconds(endMillis), seconds(stepMillis)));
  }

  private JsonNode post(String endpoint, String form) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + "/api/v1/" + endpoint))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    return JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String seconds(long millis) {
    return millis / 1000 + ".%03d".formatted(millis % 1000);
  }

  /** Kills the server, whose data is disposable. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
