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

/** A server over a dump, on a port that was free, for as long as it is not closed. */
final class RealPrometheus implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** It takes any free port and says which. */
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
   * Makes blocks of an OpenMetrics dump, and waits until a server answers from them.
   *
   * @param folder an empty one, for all that it writes
   */
  static RealPrometheus over(Path dump, Path folder) throws IOException, InterruptedException {
    Path blocks = folder.resolve("blocks");
    RealTools.promtool("tsdb", "create-blocks-from", "openmetrics", dump, blocks);
    return start("{}", folder);
  }

  /** Starts a server with this configuration and waits until it is ready. */
  static RealPrometheus start(String configuration, Path folder) throws IOException {
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(
                "prometheus",
                "--config.file="
                    + Files.writeString(folder.resolve("prometheus.yml"), configuration),
                "--storage.tsdb.path=" + folder.resolve("blocks"),
                "--storage.tsdb.retention.time=100y",
                "--web.listen-address=127.0.0.1:0")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    // Whoever ends the tests early must not leave it behind.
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
    Matcher said = ADDRESS.matcher(Files.readString(log));
    if (!said.find()) {
      return false;
    }
    address = "http://" + said.group(1);
    HttpRequest question = HttpRequest.newBuilder(URI.create(address + "/-/ready")).build();
    try {
      return http.send(question, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (ConnectException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What it answers to a query at an instant: status, and data or error. */
  JsonNode instant(String query, long atMillis) throws IOException, InterruptedException {
    return ask("query", "query=" + encoded(query) + "&time=" + seconds(atMillis));
  }

  /** The same for each step of a span. */
  JsonNode range(String query, long startMillis, long endMillis, long stepMillis)
      throws IOException, InterruptedException {
    return ask(
        "query_range",
        "query=%s&start=%s&end=%s&step=%s"
            .formatted(
                encoded(query), seconds(startMillis), seconds(endMillis), seconds(stepMillis)));
  }

  private JsonNode ask(String what, String form) throws IOException, InterruptedException {
    HttpRequest question =
        HttpRequest.newBuilder(URI.create(address + "/api/v1/" + what))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    return JSON.readTree(http.send(question, HttpResponse.BodyHandlers.ofString()).body());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String seconds(long millis) {
    return millis / 1000 + ".%03d".formatted(millis % 1000);
  }

  /** It has nothing to lose. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
