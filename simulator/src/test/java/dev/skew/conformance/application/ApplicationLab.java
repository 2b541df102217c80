package dev.skew.conformance.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The real programs of a stack on loopback, and their users. */
final class ApplicationLab {

  static final List<String> APPLICATIONS = List.of("payments", "orders-0", "orders-1");

  private static final int TIMEOUT_MILLIS = 10_000;
  private static final long START_NANOS = 300_000_000_000L;

  /**
   * The switches of every application.
   *
   * @param fail the share of requests that fail
   * @param leak the share of requests that leak a database connection
   * @param slow the factor on the duration of work
   * @param retain the bytes that each request retains
   */
  record Defect(double fail, double leak, double slow, int retain) {
    static final Defect NONE = slow(1);

    static Defect fail(double share) {
      return new Defect(share, 0, 1, 0);
    }

    static Defect leak(double share) {
      return new Defect(0, share, 1, 0);
    }

    static Defect slow(double factor) {
      return new Defect(0, 0, factor, 0);
    }

    static Defect retain(int bytes) {
      return new Defect(0, 0, 1, bytes);
    }
  }

  private final Stack stack;
  private final Path logs;
  private final Path work;
  private final List<String> servers = new ArrayList<>(List.of("postgres"));
  private final Processes processes;
  private final Users users;

  /** Starts nothing yet. The caller must {@link #close} it. */
  ApplicationLab(Stack stack, String name) throws IOException {
    this.stack = stack;
    logs = Files.createDirectories(Stack.LOGS.resolve(stack + "/" + name));
    work = Files.createTempDirectory("skew-application");
    // PostgreSQL can run as another user.
    Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxr-xr-x"));
    if (stack.hasQueue()) {
      servers.addAll(List.of("redis", "exporter", "worker"));
    }
    servers.addAll(APPLICATIONS);
    servers.add("haproxy");
    List<String> names = new ArrayList<>(servers);
    names.addAll(List.of("prometheus", "stats", "lock"));
    processes = new Processes(stack, names, work, logs);
    users = new Users(processes.port("haproxy"));
  }

  Processes processes() {
    return processes;
  }

  Users users() {
    return users;
  }

  Path logs() {
    return logs;
  }

  /** Starts all but Prometheus and the users. */
  void startServers() throws IOException, InterruptedException {
    for (String name : servers) {
      start(name);
    }
  }

  /** Starts a process without defects, and waits until it is ready. */
  void start(String name) throws IOException, InterruptedException {
    writeDefect(name, Defect.NONE);
    processes.start(name);
    long deadline = System.nanoTime() + START_NANOS;
    while (!isReady(name)) {
      if (!processes.isAlive(name) || System.nanoTime() > deadline) {
        throw new IOException(name + " did not start; see " + processes.log(name));
      }
      Thread.sleep(250);
    }
  }

  void restart(String name, String signal) throws IOException, InterruptedException {
    processes.stop(name, signal);
    start(name);
  }

  private boolean isReady(String name) {
    int port = processes.port(name);
    try {
      switch (name) {
        case "postgres" ->
            DriverManager.getConnection(
                    "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=lab")
                .close();
        case "redis", "exporter", "haproxy" ->
            new Socket(InetAddress.getLoopbackAddress(), port).close();
        case "prometheus" -> http(name, "/-/ready", "");
        case "worker" -> {
          String log = Files.readString(processes.log(name));
          return log.lastIndexOf(" ready.") > log.lastIndexOf("Warm shutdown");
        }
        default -> http(name, stack.healthPath(), "");
      }
      return true;
    } catch (IOException | SQLException notYet) {
      return false;
    }
  }

  void set(Defect defect, String... names) throws IOException {
    for (String name : names) {
      if (stack.hasActuator()) {
        http(name, "/actuator/defect", new ObjectMapper().writeValueAsString(defect));
      } else {
        writeDefect(name, defect);
      }
    }
  }

  /** Ends the defects in place, or by a restart if a process can no longer be told. */
  void repair(String... names) throws IOException, InterruptedException {
    for (String name : names) {
      try {
        set(Defect.NONE, name);
      } catch (IOException outOfMemory) {
        restart(name, "KILL");
      }
    }
  }

  /** A file reaches all workers of an instance, however busy they are. */
  private void writeDefect(String name, Defect defect) throws IOException {
    Path next = work.resolve(name + "/defect.next");
    new ObjectMapper().writeValue(next.toFile(), defect);
    Files.move(next, next.resolveSibling("defect.json"), ATOMIC_MOVE);
  }

  /** Saves the metrics page of each application, or the reason why there is none. */
  void dumpMetrics(String phase) throws IOException {
    for (String name : APPLICATIONS) {
      String page;
      try {
        page = http(name, stack.metricsPath(), "");
      } catch (IOException e) {
        page = e + "\n";
      }
      Files.writeString(logs.resolve(name + "." + phase + ".metrics"), page);
    }
  }

  /** Sends a GET, or a POST if there is a body. Fails unless the status is a success. */
  String http(String name, String path, String json) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + processes.port(name) + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Accept", "*/*");
    try {
      if (!json.isEmpty()) {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.getOutputStream().write(json.getBytes(UTF_8));
      }
      try (InputStream body = connection.getInputStream()) {
        return new String(body.readAllBytes(), UTF_8);
      }
    } finally {
      connection.disconnect();
    }
  }

  void close() throws IOException, InterruptedException {
    users.stop();
    processes.stopAll();
    try (Stream<Path> files = Files.walk(work)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
