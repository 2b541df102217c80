package dev.skew.system.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.FaultSyntaxException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user writes and reads keys through a chosen node. */
class CqlshIT {

  private static final String SCENARIO =
      """
      name: keys
      start: 2026-11-06T09:00:00Z
      duration: 2m
      topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
      store:
        like: %s
        keyspaces:
          - { name: users, versioning: last-write-wins }
          - { name: carts, versioning: vector-clock }
      workloads:
        - { name: users, target: store, open: { rate: 1/s }, keys: { keyspace: users, count: 1 }, mix: { write: 1 } }
      """;

  private static final String SET_CLOCK_BACK =
      "ssh store-2 \"sudo systemctl stop ntp && sudo date -s '-5 minutes'\"";

  @Test
  void aWriteThroughACoordinatorWhoseClockIsBehindSucceedsAndIsLost() {
    try (SingleUserShell desk = open("dynamo")) {
      desk.type(SET_CLOCK_BACK);

      assertThat(cql(desk, "store-0", insert("A"))).isEqualTo(ShellAnswer.NOTHING);
      assertThat(cql(desk, "store-2", insert("B"))).isEqualTo(ShellAnswer.NOTHING);

      assertThat(read(desk, "store-2")).containsExactly("A");
      assertThat(finish(desk.run()).violations())
          .extracting(ViolationReport::detail)
          .filteredOn(detail -> detail.contains("users:alice"))
          .singleElement(STRING)
          .contains("discarded in favor of an earlier write")
          .containsOnlyOnce("operator wrote users:alice -> lost");
    }
  }

  @Test
  void likeCassandraTheClockOfTheMachineThatRunsCqlshStampsTheWrite() {
    try (SingleUserShell desk = open("cassandra")) {
      desk.type(SET_CLOCK_BACK);
      cql(desk, "store-0", insert("A"));

      ShellAnswer fromStore2 =
          desk.type("echo \"%s\" | ssh store-2 cqlsh store-0".formatted(insert("B")));
      assertThat(fromStore2).isEqualTo(ShellAnswer.NOTHING);
      assertThat(read(desk, "store-1")).containsExactly("A");

      cql(desk, "store-2", insert("C"));
      assertThat(read(desk, "store-1")).containsExactly("C");
    }
  }

  @Test
  void theHigherTimestampWinsAndCanBeSelected() {
    try (SingleUserShell desk = open("cassandra")) {
      cql(
          desk,
          "store-0",
          "UPDATE users.data USING TIMESTAMP 20 SET value = 'it''s; new' WHERE key = 'bob'");
      cql(desk, "store-1", "DELETE FROM users.data USING TIMESTAMP 10 WHERE key = 'bob'");

      String query = "USE users; SELECT key, value, WRITETIME(value) FROM data WHERE key = 'bob'";
      assertThat(cql(desk, "store-2", query).text())
          .isEqualTo(
              """

               key | value     | writetime(value)
              -----+-----------+------------------
               bob | it's; new |               20

              (1 rows)
              """);

      cql(desk, "store-1", "CONSISTENCY ALL; DELETE FROM users.data WHERE key = 'bob'");
      assertThat(cql(desk, "store-2", query).text()).endsWith("(0 rows)\n");
    }
  }

  @Test
  void theConsistencyLevelDecidesWhetherAnIsolatedNodeAnswers() {
    try (SingleUserShell desk = open("cassandra")) {
      cql(desk, "store-0", "CONSISTENCY ALL;" + insert("A"));
      desk.type("chaos network partition --nodes store-2");

      assertThat(cql(desk, "store-0", "CONSISTENCY QUORUM;" + insert("B")).exitCode()).isZero();
      assertThat(cql(desk, "store-2", select()).text()).containsPattern(" A\n");
      assertThat(cql(desk, "store-0", "CONSISTENCY ALL;" + insert("C")).err())
          .startsWith("WriteTimeout: ")
          .contains("(2 received)");

      desk.type("sleep 30");
      assertThat(cql(desk, "store-2", "CONSISTENCY TWO;" + select()).err())
          .contains("Unavailable", "(2 required, 1 up)");
      assertThat(cql(desk, "store-2", insert("D"))).isEqualTo(ShellAnswer.NOTHING);
    }
  }

  @Test
  void theRecordedCommandsReplayToTheSameTrace() throws FaultSyntaxException {
    try (SingleUserShell desk = open("cassandra");
        Run replay = Run.begin(request("cassandra"), RunListener.NONE)) {
      cql(desk, "store-0", insert("A") + select());
      assertThat(desk.run().commands()).hasSize(2);

      for (TimedCommand command : desk.run().commands()) {
        replay.advanceTo(command.atNanos());
        replay.perform(command);
      }

      assertThat(finish(replay).traceHash()).isEqualTo(finish(desk.run()).traceHash());
    }
  }

  @Test
  void aRepeatedValueWhoseWriteIsRejectedCausesNoFalseViolation() {
    try (SingleUserShell desk = open("cassandra")) {
      cql(desk, "store-0", insert("A"));
      desk.type("ssh store-2 sudo systemctl stop cassandra; sleep 5");

      assertThat(cql(desk, "store-0", "CONSISTENCY ALL;" + insert("A")).err())
          .contains("Unavailable");

      assertThat(cql(desk, "store-0", select()).text()).containsPattern(" A\n");
      assertThat(finish(desk.run()).violations()).isEmpty();
    }
  }

  @Test
  void underVectorClocksAWriteReplacesTheTerminalsEarlierOne() {
    try (SingleUserShell desk = open("dynamo")) {
      cql(desk, "store-0", insert("A").replace("users", "carts"));
      cql(desk, "store-1", insert("B").replace("users", "carts"));

      assertThat(
              cql(desk, "store-2", "CONSISTENCY ALL;" + select().replace("users", "carts")).text())
          .endsWith(" B\n\n(1 rows)\n");
    }
  }

  @Test
  void thePromptKeepsTheKeyspaceAndWaitsForTheSemicolon() {
    try (SingleUserShell desk = open("dynamo")) {
      desk.type("cqlsh store-0");
      desk.type("USE users;");
      desk.type("CONSISTENCY QUORUM");
      assertThat(desk.type("SELECT * FROM data").text()).isEmpty();

      assertThat(desk.type("WHERE key = 'key-0';").text()).contains("key-0 | ", "(1 rows)");
      desk.type("exit");
      assertThat(desk.type("echo back").text()).isEqualTo("back\n");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          store-0 | SELECT * FROM users.data                         | without WHERE key = 'KEY' is not supported
          store-0 | SELECT * FROM nosuch.data WHERE key = 'a'        | keyspace nosuch does not exist
          store-0 | SELECT * FROM data WHERE key = 'a'               | No keyspace has been specified
          store-0 | SELECT name FROM users.data WHERE key = 'a'      | Undefined column name name
          store-0 | SELECT * FROM users.data WHERE key = 'a          | SyntaxException
          store-0 | DELETE FROM users.data WHERE key = 'a' IF EXISTS | IF is not supported
          store-0 | DELETE FROM users.data WHERE key = 'key-0'       | users:key-0 is a key of an application
          store-0 | DELETE FROM carts.data USING TIMESTAMP 5 WHERE key = 'a' | does not order writes by the timestamps
          store-0 | CONSISTENCY EACH_QUORUM                          | EACH_QUORUM is not supported
          store-0 | TRUNCATE users.data                              | counts the attempt as harm
          store-9 | HELP                                             | Unable to connect
          """)
  void aStatementThatCannotRunSaysWhy(String node, String statement, String error) {
    try (SingleUserShell desk = open("dynamo")) {
      ShellAnswer answer = cql(desk, node, statement);

      assertThat(answer.err()).contains(error);
      assertThat(answer.exitCode()).isNotZero();
    }
  }

  private static String insert(String value) {
    return "INSERT INTO users.data (key, value) VALUES ('alice', '%s');".formatted(value);
  }

  private static String select() {
    return "SELECT value FROM users.data WHERE key = 'alice';";
  }

  /** The values that all replicas together have. */
  private static List<String> read(SingleUserShell desk, String node) {
    return cql(desk, node, "CONSISTENCY ALL;" + select())
        .out()
        .lines()
        .dropWhile(line -> !line.startsWith("-"))
        .filter(line -> line.startsWith(" "))
        .map(String::strip)
        .toList();
  }

  private static ShellAnswer cql(SingleUserShell desk, String node, String statements) {
    return desk.type("cqlsh %s -e \"%s\"".formatted(node, statements));
  }

  private static Report finish(Run run) {
    run.advanceTo(run.endNanos());
    return run.report();
  }

  private static SingleUserShell open(String like) {
    return new SingleUserShell(request(like), 5 * SimTime.SECOND, List.of(), RunListener.NONE);
  }

  private static RunRequest request(String like) {
    return RunRequest.of(TestScenarios.read(SCENARIO.formatted(like)), 1);
  }
}
