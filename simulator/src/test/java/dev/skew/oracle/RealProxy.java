package dev.skew.oracle;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** HAProxy in front of two servers, and blackbox_exporter to probe it, all on loopback. */
final class RealProxy implements AutoCloseable {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  final List<Backend> backends = List.of(new Backend(), new Backend());
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> processes = new ArrayList<>();
  private final int frontPort = freePort();
  private final int metricsPort = freePort();
  private final int proberPort = freePort();

  /** A server whose health checks and requests have separate outcomes. */
  static final class Backend {
    /** The status of a server that never answers. */
    static final int SILENT = 0;

    volatile int status = 200;
    volatile int healthStatus = 200;
    private final AtomicInteger checks = new AtomicInteger();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);

    private Backend() throws IOException {
      server.createContext("/", exchange -> respond(exchange, status));
      server.createContext(
          "/health",
          exchange -> {
            respond(exchange, healthStatus);
            checks.incrementAndGet();
          });
      server.start();
    }

    void stop() {
      server.stop(0);
    }

    private static void respond(HttpExchange exchange, int code) throws IOException {
      if (code != SILENT) {
        exchange.getResponseHeaders().add("Connection", "close");
        exchange.sendResponseHeaders(code, -1);
        exchange.close();
      }
    }
  }

  RealProxy() throws IOException {}

  /**
   * Starts both programs, and waits until each server has passed a health check.
   *
   * @param certificate a self-signed certificate for 127.0.0.1 with its key, in PEM format
   */
  void start(Path certificate, boolean isChecked, Path directory) throws IOException {
    String proxy =
        """
        global
          max-spread-checks 1ms
        defaults
          mode http
          timeout connect 1s
          timeout client 30s
          timeout server 1s
          retries 2
          option redispatch 1
        frontend metrics
          bind 127.0.0.1:%d
          http-request use-service prometheus-exporter
        frontend ingress
          bind 127.0.0.1:%d ssl crt %s
          default_backend web
        backend web
          balance roundrobin
          option httpchk GET /health
          default-server check inter %s fall 3 rise 2
          server web-0 127.0.0.1:%d
          server web-1 127.0.0.1:%d
        """
            .formatted(
                metricsPort,
                frontPort,
                certificate,
                isChecked ? "500ms" : "1h",
                backends.get(0).server.getAddress().getPort(),
                backends.get(1).server.getAddress().getPort());
    String prober =
        "modules: {http_2xx: {prober: http, http: {tls_config: {ca_file: '%s'}}}}"
            .formatted(certificate);
    run(
        "haproxy",
        "-db",
        "-f",
        Files.writeString(directory.resolve("haproxy.cfg"), proxy).toString());
    run(
        "prometheus-blackbox-exporter",
        "--config.file=" + Files.writeString(directory.resolve("blackbox.yml"), prober),
        "--web.listen-address=127.0.0.1:" + proberPort);
    Poll.until(
        () ->
            backends.stream().allMatch(each -> each.checks.get() > 0)
                && !get(proberPort, "/").isEmpty());
  }

  /** Probes the proxy once, and returns the prober's page. */
  String probe() throws IOException {
    return get(proberPort, "/probe?module=http_2xx&target=https://127.0.0.1:" + frontPort + "/");
  }

  String metrics() throws IOException {
    return get(metricsPort, "/metrics");
  }

  void awaitActiveServers(int count) throws IOException {
    Poll.until(() -> metrics().contains("haproxy_backend_active_servers{proxy=\"web\"} " + count));
  }

  /**
   * HAProxy counts a request when its session ends, which can be after the client has the response.
   */
  void awaitIdle() throws IOException {
    Poll.until(() -> metrics().contains("haproxy_frontend_current_sessions{proxy=\"ingress\"} 0"));
  }

  private void run(String... command) throws IOException {
    processes.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start());
  }

  /** The body of a response; empty if nothing listens yet. */
  private String get(int port, String path) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (ConnectException e) {
      return "";
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, LOOPBACK)) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    processes.forEach(each -> each.destroyForcibly().onExit().join());
    backends.forEach(Backend::stop);
  }
}
