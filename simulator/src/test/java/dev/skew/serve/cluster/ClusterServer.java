package dev.skew.serve.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.journal.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A server of a cluster in a JVM of its own, and somebody who asks it. */
final class ClusterServer implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient client = HttpClient.newHttpClient();
  private final Process process;
  private final URI uri;
  private final Path log;

  private ClusterServer(Process process, URI uri, Path log) {
    this.process = process;
    this.uri = uri;
    this.log = log;
  }

  /** Starts so many, which find each other. */
  static List<ClusterServer> start(int count, PostgresServer journal, Path logs)
      throws IOException {
    List<Integer> ports = freePorts(2 * count);
    List<ClusterServer> servers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int port = ports.get(count + i);
      Path log = logs.resolve("server-" + i);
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
      builder
          .environment()
          .putAll(
              Map.of(
                  "SKEW_CLUSTER_PORT",
                  ports.get(i).toString(),
                  "SKEW_JOURNAL",
                  "postgresql",
                  "SKEW_JOURNAL_URL",
                  journal.url("postgres"),
                  "SKEW_JOURNAL_USER",
                  PostgresServer.USER,
                  "SKEW_JOURNAL_PASSWORD",
                  PostgresServer.PASSWORD));
      servers.add(new ClusterServer(builder.start(), URI.create("http://127.0.0.1:" + port), log));
    }
    return servers;
  }

  /** All are open at a time, so that all are different. */
  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket each : sockets) {
        each.close();
      }
    }
  }

  URI uri() {
    return uri;
  }

  /** Returns when the server has joined the others. */
  void awaitReady() throws IOException, InterruptedException {
    while (!isReady()) {
      if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
        throw new AssertionError("a server ended: " + Files.readString(log));
      }
    }
  }

  private boolean isReady() throws InterruptedException {
    try {
      return ask("GET", "/readyz", "").statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  HttpResponse<String> ask(String method, String path, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri.resolve(path))
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Asks until there is an answer. */
  JsonNode insist(String method, String path, String body)
      throws IOException, InterruptedException {
    HttpResponse<String> response = ask(method, path, body);
    while (response.statusCode() == 503) {
      response = ask(method, path, body);
    }
    if (response.statusCode() >= 300) {
      throw new AssertionError(method + " " + path + ": " + response.body());
    }
    return JSON.readTree(response.body());
  }

  /** Types a line into a sandbox's shell over a WebSocket, and gives what comes back. */
  JsonNode type(String sandbox, String line) throws IOException {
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
    JsonNode answer = JSON.readTree(frame.orTimeout(30, TimeUnit.SECONDS).join());
    socket.abort();
    return answer;
  }

  /** Whether a sandbox runs here, and not at a neighbour. */
  boolean runs(String path) throws IOException, InterruptedException {
    return ask("GET", path, "", "X-Skew-Passed-On", "test").statusCode() == 200;
  }

  /** As {@code kill -9} does. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
