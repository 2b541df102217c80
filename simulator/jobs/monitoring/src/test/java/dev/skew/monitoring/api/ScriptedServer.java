package dev.skew.monitoring.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A loopback server that gives scripted replies, followed by a default one. */
public final class ScriptedServer implements AutoCloseable {
  public static final String EMPTY =
      "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[]}}";

  private final HttpServer server;

  /** A client that begins a TLS handshake blocks a thread, which must not be the only one. */
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
  private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();

  public ScriptedServer(HttpHandler otherwise) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange);
          Objects.requireNonNullElse(script.poll(), otherwise).handle(exchange);
        });
    server.setExecutor(threads);
    server.start();
  }

  /** A reply with header names and values. */
  public static HttpHandler reply(int status, String body, String... headers) {
    return exchange -> {
      for (int i = 0; i < headers.length; i += 2) {
        exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
      }
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(status, 0);
      try (OutputStream out = exchange.getResponseBody()) {
        out.write(body.getBytes(UTF_8));
      }
    };
  }

  public void enqueue(HttpHandler... replies) {
    script.addAll(List.of(replies));
  }

  public String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  public List<HttpExchange> requests() {
    return requests;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
