import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** An application with the official driver: a steady workload, and single requests on demand. */
final class Client {
  private static final String PUT = "INSERT INTO kv.data (key, value) VALUES (?, ?)";
  private static final String GET = "SELECT value, tags FROM kv.data WHERE key = ?";
  private static final String DELETE = "DELETE FROM kv.data WHERE key = ?";

  private final CqlSession session = connect();
  private final Random random = new Random(1);

  public static void main(String[] args) throws IOException {
    Client client = new Client();
    client.createTable();
    int rate = Integer.getInteger("rate");
    if (rate > 0) {
      Executors.newSingleThreadScheduledExecutor()
          .scheduleAtFixedRate(client::work, 0, 1_000_000 / rate, TimeUnit.MICROSECONDS);
    }
    try (ServerSocket server = new ServerSocket(Integer.getInteger("port"))) {
      while (true) {
        try (Socket socket = server.accept()) {
          String line =
              new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
          if (line != null) {
            socket.getOutputStream().write(client.answer(line.split(" ")).getBytes(UTF_8));
          }
        }
      }
    }
  }

  /** The request timeout exceeds those of the server, so that the server's errors show. */
  private static CqlSession connect() {
    var config =
        DriverConfigLoader.programmaticBuilder()
            .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
            .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(20))
            .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(2));
    if (!Boolean.getBoolean("clientTimestamps")) {
      config.withString(
          DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS, "ServerSideTimestampGenerator");
    }
    return CqlSession.builder()
        .addContactPoint(new InetSocketAddress("store-0", 9042))
        .withLocalDatacenter("local")
        .withConfigLoader(config.build())
        .build();
  }

  /** Without a collection, a read would stop at the newest SSTable that has the row. */
  private void createTable() {
    session.execute(
        "CREATE KEYSPACE IF NOT EXISTS kv"
            + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
    session.execute(
        """
        CREATE TABLE IF NOT EXISTS kv.data (key text PRIMARY KEY, value blob, tags set<text>)
        WITH gc_grace_seconds = %d AND memtable_flush_period_in_ms = %d000
        AND speculative_retry = '200ms'
        """
            .formatted(Integer.getInteger("graceSeconds"), Integer.getInteger("flushSeconds")));
  }

  /** Reads or writes a random key. The values cannot be compressed. */
  private void work() {
    String key = "key-" + random.nextInt(Integer.getInteger("keys"));
    byte[] value = new byte[Integer.getInteger("valueKiB") << 10];
    random.nextBytes(value);
    session.executeAsync(
        random.nextBoolean()
            ? SimpleStatement.newInstance(PUT, key, ByteBuffer.wrap(value))
            : SimpleStatement.newInstance(GET, key));
  }

  /** For the key {@code a/20}, sends one request for each of 20 keys, and counts the results. */
  private String answer(String[] words) {
    String[] key = words[2].split("/");
    Map<String, Integer> results = new TreeMap<>();
    for (int i = 0; i < (key.length > 1 ? Integer.parseInt(key[1]) : 1); i++) {
      results.merge(send(words, key[0] + i), 1, Integer::sum);
    }
    StringBuilder text = new StringBuilder();
    results.forEach((result, count) -> text.append(count + " " + result + "\n"));
    return text.toString();
  }

  private String send(String[] words, String key) {
    SimpleStatement statement =
        switch (words[1]) {
          case "put" -> SimpleStatement.newInstance(PUT, key, UTF_8.encode(words[3]));
          case "delete" -> SimpleStatement.newInstance(DELETE, key);
          default ->
              SimpleStatement.newInstance(GET, key)
                  .setConsistencyLevel(
                      DefaultConsistencyLevel.valueOf(words[3].toUpperCase(Locale.ROOT)));
        };
    try {
      Row row = session.execute(statement.setNode(node(words[0]))).one();
      return row == null ? "ok" : "ok " + UTF_8.decode(row.getByteBuffer(0));
    } catch (AllNodesFailedException e) {
      return e.getAllErrors().values().stream()
          .map(errors -> errors.get(0).getMessage())
          .findFirst()
          .orElse(e.getMessage());
    } catch (DriverException e) {
      return e.getMessage();
    }
  }

  private Node node(String name) {
    InetSocketAddress address = new InetSocketAddress(name, 9042);
    return session.getMetadata().getNodes().values().stream()
        .filter(node -> node.getEndPoint().resolve().equals(address))
        .findFirst()
        .orElseThrow();
  }
}
