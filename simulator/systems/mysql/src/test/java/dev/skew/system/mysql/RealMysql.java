package dev.skew.system.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A real MySQL server on loopback, with an empty data directory. */
final class RealMysql implements AutoCloseable {

  static final String EXPORTER = "prometheus-mysqld-exporter";

  final int port = FreePorts.next();
  private final Path bin;
  private final Path directory;
  private final Process server;

  /**
   * @param bin holds {@code mysqld} and {@code mysql}
   */
  RealMysql(Path bin, Path directory, int serverId) throws IOException, InterruptedException {
    this.bin = bin;
    this.directory = Files.createDirectory(directory);
    assertThat(mysqld("--initialize-insecure").waitFor()).as(log()).isZero();
    server =
        mysqld(
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--socket=" + directory.resolve("socket"),
            "--mysqlx=OFF",
            "--plugin-load-add=mysql_clone.so",
            "--server-id=" + serverId,
            "--gtid-mode=ON",
            "--enforce-gtid-consistency=ON",
            "--relay-log-recovery=ON");
  }

  private Process mysqld(String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                bin.resolve("mysqld").toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data")));
    command.addAll(List.of(options));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  private String log() throws IOException {
    return Files.readString(directory.resolve("log"));
  }

  void awaitStart() throws IOException {
    Poll.until(() -> !server.isAlive() || log().contains("ready for connections"));
    assertThat(server.isAlive()).as(log()).isTrue();
  }

  /** Runs statements as root, and returns rows of tab-separated values below their header. */
  String sql(String statements) throws IOException, InterruptedException {
    Process client =
        new ProcessBuilder(
                bin.resolve("mysql").toString(),
                "--no-defaults",
                "--user=root",
                "--socket=" + directory.resolve("socket"),
                "--execute=" + statements)
            .redirectErrorStream(true)
            .start();
    String output = new String(client.getInputStream().readAllBytes(), UTF_8);
    assertThat(client.waitFor()).as(output).isZero();
    return output;
  }

  /** The result of {@code SHOW GLOBAL STATUS} or {@code SHOW GLOBAL VARIABLES}. */
  Map<String, String> show(String what) throws IOException, InterruptedException {
    Map<String, String> values = new TreeMap<>();
    sql("SHOW GLOBAL " + what)
        .lines()
        .map(line -> line.split("\t", 2))
        .forEach(pair -> values.put(pair[0], pair[1]));
    return values;
  }

  /** One scrape of mysqld_exporter, with the collectors that Skew imitates. */
  String scrape() throws IOException, InterruptedException {
    int exporterPort = FreePorts.next();
    String address = "127.0.0.1:" + exporterPort;
    Path config =
        Files.writeString(
            directory.resolve("exporter.cnf"),
            "[client]\nuser=exporter\npassword=exporter\nhost=127.0.0.1\nport=" + port + "\n");
    Path log = directory.resolve("exporter.log");
    ProcessBuilder builder =
        new ProcessBuilder(
                EXPORTER,
                "--config.my-cnf=" + config,
                "--web.listen-address=" + address,
                "--collect.binlog_size",
                "--collect.heartbeat",
                "--collect.info_schema.processlist")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().remove("DATA_SOURCE_NAME"); // it would override the file
    Process exporter = builder.start();
    try {
      Poll.until(() -> !exporter.isAlive() || isListening(exporterPort));
      assertThat(exporter.isAlive()).as(Files.readString(log)).isTrue();
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
              .timeout(Duration.ofMinutes(1))
              .build();
      return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    } finally {
      exporter.destroyForcibly();
    }
  }

  private static boolean isListening(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (ConnectException refused) {
      return false;
    }
  }

  @Override
  public void close() {
    server.destroyForcibly().onExit().join();
  }
}
