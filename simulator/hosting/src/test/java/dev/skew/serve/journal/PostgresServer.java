package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A private PostgreSQL server on a free local port. */
public final class PostgresServer implements AutoCloseable {

  public static final String USER = "skew";
  public static final String PASSWORD = "s3cret";

  /** Debian installs the programs here, by version; elsewhere they are on the path. */
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  /** PostgreSQL does not run as root; Debian's package creates this user. */
  private static final String UNPRIVILEGED = "postgres";

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path programs;
  private final Path directory;
  private final int port;

  private PostgresServer(Path programs, Path directory, int port) {
    this.programs = programs;
    this.directory = directory;
    this.port = port;
  }

  /**
   * Starts a server, or skips the test with a message if PostgreSQL is not installed.
   *
   * @param directory an empty directory for its files
   */
  public static PostgresServer startIn(Path directory) throws IOException, InterruptedException {
    Optional<Path> programs = findPrograms();
    if (programs.isEmpty()) {
      String reason = "SKIPPED: nothing is tested with PostgreSQL, since there is no initdb";
      System.err.println(reason);
      assumeTrue(false, reason);
    }
    PostgresServer server = new PostgresServer(programs.orElseThrow(), directory, FreePorts.next());
    server.initialize();
    // Stops the server if the tests are interrupted.
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    server.start();
    return server;
  }

  private static Optional<Path> findPrograms() throws IOException {
    List<Path> candidates = new ArrayList<>();
    if (Files.isDirectory(DEBIAN)) {
      try (Stream<Path> versions = Files.list(DEBIAN)) {
        versions
            .sorted(Comparator.reverseOrder())
            .forEach(each -> candidates.add(each.resolve("bin")));
      }
    }
    for (String each : System.getenv().getOrDefault("PATH", "").split(":", -1)) {
      candidates.add(Path.of(each));
    }
    return candidates.stream()
        .filter(each -> Files.isExecutable(each.resolve("initdb")))
        .findFirst();
  }

  private void initialize() throws IOException, InterruptedException {
    Path password = Files.writeString(directory.resolve("password"), PASSWORD);
    if (IS_ROOT) {
      Files.setOwner(
          directory,
          directory
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName(UNPRIVILEGED));
    }
    run(
        "initdb",
        "--auth=scram-sha-256",
        "--username=" + USER,
        "--pwfile=" + password,
        "--no-sync");
  }

  /** Starts or restarts the server on its port, and waits until it is ready. */
  public void start() throws IOException, InterruptedException {
    String options =
        "-p %d -c listen_addresses=127.0.0.1 -c unix_socket_directories=".formatted(port);
    run("pg_ctl", "start", "--silent", "--log=" + directory.resolve("log"), "--options=" + options);
  }

  /** Stops the server without a clean shutdown. */
  public void crash() throws IOException, InterruptedException {
    run("pg_ctl", "stop", "--silent", "--mode=immediate");
  }

  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      Collections.addAll(command, "runuser", "-u", UNPRIVILEGED, "--");
    }
    command.add(programs.resolve(program).toString());
    Collections.addAll(command, arguments);
    command.add("--pgdata=" + directory.resolve("data"));
    Path output = directory.resolve(program + ".log");
    int status =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start()
            .waitFor();

    assertThat(status).as("output of %s: %s", command, Files.readString(output)).isZero();
  }

  /** {@code 127.0.0.1:port}. */
  String address() {
    return "127.0.0.1:" + port;
  }

  public String url(String database) {
    return "jdbc:postgresql://" + address() + "/" + database;
  }

  JournalSettings database(String name) throws JournalException {
    return JournalSettings.postgres(url(name), USER, PASSWORD);
  }

  @Override
  public void close() {
    if (Files.exists(directory.resolve("data/postmaster.pid"))) {
      try {
        crash();
      } catch (IOException | InterruptedException e) {
        throw new AssertionError("cannot stop PostgreSQL", e);
      }
    }
  }
}
