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

/** A PostgreSQL of its own, on a port of this machine that was free. */
public final class PostgresServer implements AutoCloseable {

  public static final String USER = "skew";
  public static final String PASSWORD = "s3cret";

  /** Where Debian keeps the programs, by version; elsewhere they are on the path. */
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  /** PostgreSQL does not run as root; Debian's package brings this user. */
  private static final String UNPRIVILEGED = "postgres";

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path programs;
  private final Path folder;
  private final int port;

  private PostgresServer(Path programs, Path folder, int port) {
    this.programs = programs;
    this.folder = folder;
    this.port = port;
  }

  /**
   * Starts one, or ends a test that has none to start, and says so where people look.
   *
   * @param folder an empty one, for all that it writes
   */
  public static PostgresServer in(Path folder) throws IOException, InterruptedException {
    Optional<Path> programs = findPrograms();
    if (programs.isEmpty()) {
      String reason = "SKIPPED: nothing is tested with PostgreSQL, since there is no initdb";
      System.err.println(reason);
      assumeTrue(false, reason);
    }
    PostgresServer server = new PostgresServer(programs.orElseThrow(), folder, FreePorts.next());
    server.initialize();
    // Whoever ends the tests early must not leave it behind.
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    server.start();
    return server;
  }

  private static Optional<Path> findPrograms() throws IOException {
    List<Path> places = new ArrayList<>();
    if (Files.isDirectory(DEBIAN)) {
      try (Stream<Path> versions = Files.list(DEBIAN)) {
        versions.sorted(Comparator.reverseOrder()).forEach(each -> places.add(each.resolve("bin")));
      }
    }
    for (String each : System.getenv().getOrDefault("PATH", "").split(":", -1)) {
      places.add(Path.of(each));
    }
    return places.stream().filter(each -> Files.isExecutable(each.resolve("initdb"))).findFirst();
  }

  private void initialize() throws IOException, InterruptedException {
    Path password = Files.writeString(folder.resolve("password"), PASSWORD);
    if (IS_ROOT) {
      Files.setOwner(
          folder,
          folder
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

  /** Starts it, again on the same port, and waits until it answers. */
  public void start() throws IOException, InterruptedException {
    String options =
        "-p %d -c listen_addresses=127.0.0.1 -c unix_socket_directories=".formatted(port);
    run("pg_ctl", "start", "--silent", "--log=" + folder.resolve("log"), "--options=" + options);
  }

  /** Ends it as a crash would. */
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
    command.add("--pgdata=" + folder.resolve("data"));
    Path said = folder.resolve(program + ".log");
    int status =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start()
            .waitFor();

    assertThat(status).as("%s said: %s", command, Files.readString(said)).isZero();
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
    if (Files.exists(folder.resolve("data/postmaster.pid"))) {
      try {
        crash();
      } catch (IOException | InterruptedException e) {
        throw new AssertionError("PostgreSQL does not end", e);
      }
    }
  }
}
