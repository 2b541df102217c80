package dev.skew.serve.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.skew.serve.http.Server;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A server of a cluster, and a client for it. */
final class ClusterServer implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final HttpClient client = HttpClient.newHttpClient();
  private final URI uri;

  /** Completes with the reason when the server has ended. */
  private final CompletableFuture<String> ended;

  private final Runnable stop;

  private ClusterServer(int port, CompletableFuture<String> ended, Runnable stop) {
    this.uri = URI.create("http://127.0.0.1:" + port);
    this.ended = ended;
    this.stop = stop;
  }

  /** Starts a server in a JVM of its own. Closing it is like {@code kill -9}. */
  static ClusterServer inOwnJvm(PostgresServer journal, Path log) throws IOException {
    int port = FreePorts.next();
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx400m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.skew.serve.cli.Main",
                "serve",
                "--cluster",
                "--port=" + port)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().putAll(environment(journal, Path.of(log + ".data")));

    Process process = builder.start();
    return new ClusterServer(
        port, process.onExit().thenApply(exited -> read(log)), process::destroyForcibly);
  }

  /** Starts a server in this JVM, where the code is already loaded and compiled. */
  static ClusterServer inThisJvm(PostgresServer journal, Path data)
      throws IOException, JournalException {
    int port = FreePorts.next();
    Config config =
        ConfigFactory.parseMap(Map.of("skew.cluster.enabled", true, "skew.http.port", port))
            .withFallback(ConfigFactory.parseMap(environment(journal, data)))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    Server server = Server.start(config, "test").toCompletableFuture().join();
    return new ClusterServer(
        port,
        server
            .whenTerminated()
            .thenApply(done -> server.shutdownReason().orElse("stopped"))
            .toCompletableFuture(),
        server::stop);
  }

  private static Map<String, String> environment(PostgresServer journal, Path data)
      throws IOException {
    return Map.of(
        "SKEW_CLUSTER_PORT",
        String.valueOf(FreePorts.next()),
        "SKEW_SCENARIOS",
        Checkout.path("scenarios").toString(),
        "SKEW_DATA",
        data.toString(),
        "SKEW_JOURNAL",
        "postgresql",
        "SKEW_JOURNAL_URL",
        journal.url("postgres"),
        "SKEW_JOURNAL_USER",
        PostgresServer.USER,
        "SKEW_JOURNAL_PASSWORD",
        PostgresServer.PASSWORD);
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  URI uri() {
    return uri;
  }

  /** Waits until the server has joined the cluster. */
  void awaitReady() throws InterruptedException {
    Poll.until(() -> ended.isDone() || isReady());
    if (ended.isDone()) {
      throw new AssertionError("a server ended: " + ended.join());
    }
  }

  private boolean isReady() throws InterruptedException {
    try {
      return send("GET", "/readyz", "").statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  HttpResponse<String> send(String method, String path, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri.resolve(path))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Sends a request and retries while the status is 503. */
  JsonNode sendWithRetry(String method, String path, String body)
      throws IOException, InterruptedException {
    HttpResponse<String> response = send(method, path, body);
    while (response.statusCode() == 503) {
      LockSupport.parkNanos(RETRY_DELAY.toNanos());
      response = send(method, path, body);
    }
    if (response.statusCode() >= 300) {
      throw new AssertionError(method + " " + path + ": " + response.body());
    }
    return JSON.readTree(response.body());
  }

  /** Sends a line to a sandbox's shell over a WebSocket and returns the response. */
  JsonNode runInShell(String sandbox, String line) throws IOException {
    CompletableFuture<String> frame = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            frame.complete(data.toString());
            return frame;
          }
        };
    WebSocket socket =
        client
            .newWebSocketBuilder()
            .buildAsync(
                URI.create("ws" + uri.toString().substring(4) + sandbox + "/shell"), listener)
            .join();
    socket.sendText(line, true).join();
    JsonNode response = JSON.readTree(frame.orTimeout(2, TimeUnit.MINUTES).join());
    socket.abort();
    return response;
  }

  /** Whether this server hosts the sandbox. */
  boolean hosts(String path) throws IOException, InterruptedException {
    return send("GET", path, "", "X-Skew-Passed-On", "test").statusCode() == 200;
  }

  @Override
  public void close() {
    stop.run();
    ended.join();
  }
}
