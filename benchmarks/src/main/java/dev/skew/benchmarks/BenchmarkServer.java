package dev.skew.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A server in a separate process on a free port, started with the launcher. */
final class BenchmarkServer implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient client = HttpClient.newHttpClient();
  private final Path directory;
  private final Process process;
  private final URI uri;
  private final double readyMillis;

  private BenchmarkServer(Path directory, Process process, URI uri, double readyMillis) {
    this.directory = directory;
    this.process = process;
    this.uri = uri;
    this.readyMillis = readyMillis;
  }

  static BenchmarkServer start(String memory) throws IOException {
    Path directory = Files.createTempDirectory("skew-load");
    ProcessBuilder builder =
        new ProcessBuilder("./skew", "serve", "--port", "0", "--data", directory.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("SKEW_JAVA_OPTS", memory);
    builder.environment().put("SKEW_LOG_LEVEL", "WARN");
    long startNanos = System.nanoTime();
    Process process = builder.start();
    String line =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))
            .readLine();
    if (line == null) {
      throw new IOException("the server did not start");
    }
    URI uri = URI.create(line.replaceFirst(".* (http[^ ]*) .*", "$1"));
    return new BenchmarkServer(directory, process, uri, (System.nanoTime() - startNanos) / 1e6);
  }

  /** From the start of the launcher until the port is open. */
  double readyMillis() {
    return readyMillis;
  }

  /** Such as {@code http://127.0.0.1:8321}. */
  String address() {
    return uri.toString().replaceFirst("/$", "");
  }

  JsonNode post(String path, Map<String, ?> body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(uri.resolve(path))
            .POST(BodyPublishers.ofString(JSON.writeValueAsString(body)))
            .build();
    String response = client.send(request, BodyHandlers.ofString()).body();
    JsonNode read = JSON.readTree(response);
    if (read.has("detail")) {
      throw new IOException(path + ": " + response);
    }
    return read;
  }

  JsonNode get(String path) throws IOException, InterruptedException {
    return JSON.readTree(text(path));
  }

  String text(String path) throws IOException, InterruptedException {
    return client.send(request(path), BodyHandlers.ofString()).body();
  }

  /** Sends a request without waiting for the response. */
  void getAsync(String path) {
    CompletableFuture<?> unused = client.sendAsync(request(path), BodyHandlers.discarding());
  }

  /** Reads a stream until the server exits. */
  void follow(String path) {
    CompletableFuture<?> unused =
        client
            .sendAsync(request(path), BodyHandlers.ofLines())
            .thenApply(lines -> lines.body().count());
  }

  private HttpRequest request(String path) {
    return HttpRequest.newBuilder(uri.resolve(path)).build();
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
