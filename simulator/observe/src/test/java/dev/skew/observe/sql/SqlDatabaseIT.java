package dev.skew.observe.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.RowSink;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableSchema;
import dev.skew.observe.table.TableSchema.Column;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlDatabaseIT {

  private static final long NOON = 1_793_534_400L * SimTime.SECOND;
  private static final SqlLimits SMALL = new SqlLimits(5, 60, 200);

  @TempDir private static Path directory = Path.of("");

  private static SqlDatabase database = new SqlDatabase(List.of(), NOON, SMALL, Optional.empty());

  /** Ten writes by two nodes, one per second, ending at noon. */
  private record Writes(long dropped) implements Table {

    @Override
    public TableSchema schema() {
      return new TableSchema(
          "writes",
          "What was written.",
          List.of(
              new Column("entity_id", TableSchema.Type.TEXT, "the key"),
              new Column("node_id", TableSchema.Type.TEXT, "who took it"),
              new Column("number", TableSchema.Type.NUMBER, "from 0"),
              new Column("timestamp", TableSchema.Type.TIME, "when")));
    }

    @Override
    public void writeTo(RowSink sink) {
      for (int i = 0; i < 10; i++) {
        sink.text("cart").text("n" + i % 2).number(i).time(NOON - (9 - i) * SimTime.SECOND);
        sink.endRow();
      }
    }
  }

  @BeforeAll
  static void open() {
    Path export = directory.resolve("it's.csv");
    database = new SqlDatabase(List.of(new Writes(0)), NOON, SMALL, Optional.of(export));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "NOW()",
        "current_timestamp",
        "localtimestamp",
        "transaction_timestamp()",
        "current_date + current_time",
        "today() + localtime"
      })
  void everyClockShowsVirtualTime(String clock) throws SqlQueryException {
    assertThat(execute("SELECT CAST(" + clock + " AS TIMESTAMP)"))
        .containsExactly("[2026-11-01 12:00:00]");
  }

  @Test
  void intervalsAreCountedFromVirtualNow() throws SqlQueryException {
    assertThat(
            execute("SELECT count(*) FROM writes WHERE timestamp > NOW() - INTERVAL '3 seconds';"))
        .containsExactly("[3]");
  }

  @Test
  void aLongResultIsTruncatedAndFlagged() throws SqlQueryException {
    SqlAnswer answer =
        database.execute("SELECT number FROM writes ORDER BY number DESC", List.of());

    assertThat(answer.isCut()).isTrue();
    assertThat(answer.rows()).extracting(row -> row.get(0)).containsExactly(9L, 8L, 7L, 6L, 5L);
  }

  @Test
  void bindsValuesToPlaceholders() throws SqlQueryException {
    String query = "SELECT count(*) FROM writes WHERE node_id = ? AND number > ?";

    assertThat(database.execute(query, List.of("n1", "4")).rows()).containsExactly(List.of(3L));
    assertThatThrownBy(() -> database.execute(query, List.of("n1")))
        .hasMessage("wrong number of values for '?' placeholders: expected 2, got 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SELECT * FROM orders | 1:15: unknown table orders; expected one of writes",
        "SELECT nod_id FROM writes | 1:8: unknown column nod_id; did you mean"
            + " node_id, entity_id?",
        "SELECT 'é', foo(1) | 1:13: Scalar Function with name foo does not exist!",
        "SELEC 1 | 1:1: syntax error at or near \"SELEC\"",
        "SELECT 1; SELECT 2 | expected exactly one statement, got 2"
      })
  void reportsErrorsWithTheirPosition(String query, String problem) {
    assertThatThrownBy(() -> execute(query))
        .isInstanceOf(SqlQueryException.class)
        .hasMessage(problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DROP TABLE writes",
        "SET threads = 8",
        "ATTACH 'other.db'",
        "INSTALL httpfs",
        "LOAD httpfs",
        "PRAGMA database_list",
        "COPY writes TO 'writes.csv'",
        "CALL pragma_version()"
      })
  void rejectsStatementsOtherThanQueries(String statement) {
    assertThatThrownBy(() -> execute(statement))
        .hasMessageStartingWith("only read-only statements are supported");
  }

  @Test
  void aQueryCannotWriteThroughACte() {
    assertThatThrownBy(
            () ->
                execute("WITH gone AS (DELETE FROM writes RETURNING *) SELECT count(*) FROM gone"))
        .hasMessage("the database is read-only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"read_csv('/etc/hostname')", "read_text('/etc/*')", "glob('/etc/*')"})
  void fileAccessIsDisabled(String function) {
    assertThatThrownBy(() -> execute("SELECT * FROM " + function))
        .hasMessageEndingWith("file and network access is disabled");
  }

  @Test
  void abortsAQueryThatExceedsItsLimits() {
    SqlDatabase shortTimeout =
        new SqlDatabase(List.of(), NOON, new SqlLimits(5, 1, 200), Optional.empty());

    assertThatThrownBy(
            () ->
                shortTimeout.execute(
                    "SELECT sum(a.range % 7) FROM range(100000000000) a", List.of()))
        .hasMessage("query timed out after 1 s; narrow the query");
    assertThatThrownBy(
            () -> execute("SELECT length(string_agg(repeat('x', 1000000), '')) FROM range(100000)"))
        .hasMessage("query exceeded the memory limit of 200 MB; narrow the query");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COUNT(DISTINCT node_id) > 1",
        "2 <= COUNT(DISTINCT node_id)",
        "MAX(number) > 0 AND COUNT(DISTINCT node_id) = 3"
      })
  void anUnsatisfiableHavingConditionGetsAHint(String condition) throws SqlQueryException {
    String query = "SELECT node_id FROM writes GROUP BY node_id HAVING " + condition;

    SqlAnswer answer = database.execute(query, List.of());

    assertThat(answer.rows()).isEmpty();
    assertThat(answer.hints()).singleElement().asString().contains("are grouped by node_id,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COUNT(DISTINCT number) > 1",
        "COUNT(DISTINCT node_id) = 1",
        "COUNT(DISTINCT node_id) > 1 OR MAX(number) > 0",
        "COUNT(node_id) > 1"
      })
  void aSatisfiableHavingConditionGetsNoHint(String condition) throws SqlQueryException {
    String query = "SELECT node_id FROM writes GROUP BY node_id HAVING " + condition;

    SqlAnswer answer = database.execute(query, List.of());

    assertThat(answer.rows()).hasSize(2);
    assertThat(answer.hints()).isEmpty();
  }

  @Test
  void onlyTheTablesThatAQueryCanReadAreLoaded() throws SqlQueryException {
    SqlDatabase fresh =
        new SqlDatabase(List.of(new Writes(0)), NOON, SqlLimits.STANDARD, Optional.empty());

    fresh.execute("SELECT 1", List.of());

    assertThat(fresh.loadedRows()).isZero();
    assertThat(execute("SELECT count(*) FROM query_table('wri' || 'tes')")).containsExactly("[10]");
    assertThat(execute("SELECT estimated_size FROM duckdb_tables")).containsExactly("[10]");
  }

  @Test
  void readingATableWithDroppedRowsGivesAHint() throws SqlQueryException {
    SqlDatabase truncated =
        new SqlDatabase(List.of(new Writes(1200)), NOON, SMALL, Optional.empty());
    assertThat(truncated.execute("SELECT count(*) FROM Writes", List.of()).hints())
        .containsExactly("retention dropped the oldest rows of writes (1,200 dropped)");
  }

  @Test
  void tablesAndColumnsAreListedAsMysqlDoes() throws SqlQueryException {
    assertThat(execute("show tables;")).containsExactly("[writes, What was written.]");
    assertThat(execute("DESCRIBE writes"))
        .hasSize(4)
        .startsWith("[entity_id, VARCHAR, YES, the key]");
  }

  @Test
  void exportWritesAllRows() throws SqlQueryException, IOException {
    long rows = database.export("SELECT number, timestamp FROM writes; ", List.of());

    assertThat(rows).isEqualTo(10);
    assertThat(Files.readAllLines(directory.resolve("it's.csv")))
        .hasSize(11)
        .startsWith("number,timestamp", "0,2026-11-01 11:59:51");
  }

  private static List<String> execute(String sql) throws SqlQueryException {
    return database.execute(sql, List.of()).rows().stream().map(List::toString).toList();
  }
}
