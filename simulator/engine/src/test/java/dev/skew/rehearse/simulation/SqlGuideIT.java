package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Checks the queries of docs/simulation/sql.md against their scenarios, and
 * docs/reference/sql-tables.md; {@code .ci/update} regenerates the latter.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SqlGuideIT {

  private static final Path GUIDE = Checkout.path("docs/simulation/sql.md");
  private static final Path TABLES = Checkout.path("docs/reference/sql-tables.md");
  private static final Pattern SCENARIO_OR_QUERY =
      Pattern.compile("in `([\\w-]+)`:|```sql\\n(.*?)```", Pattern.DOTALL);
  private static final String CONFLICTING_KEY = "carts:key-2";

  /** Queries on truth-crisis that the guide does not show. */
  private static final List<String> FURTHER_QUERIES =
      List.of(
          """
          -- Conflict Detection
          WITH conflict_pairs AS (
              SELECT entity_id,
                     COUNT(DISTINCT value_hash) as versions,
                     COUNT(DISTINCT node_id) as writers
              FROM write_log
              WHERE timestamp > NOW() - INTERVAL '1 hour'
              GROUP BY entity_id
              HAVING COUNT(DISTINCT value_hash) > 1
          )
          SELECT COUNT(*) as conflicts,
                 AVG(versions) as avg_versions,
                 MAX(writers) as max_writers
          FROM conflict_pairs;
          """,
          """
          SELECT * FROM conflicts
          WHERE entity_id = ? ORDER BY version;
          """,
          """
          -- Version Skew Detection
          SELECT
              app_version,
              COUNT(DISTINCT node_id) as node_count,
              MIN(first_seen) as first_deployed,
              MAX(last_seen) as last_active
          FROM node_heartbeats
          WHERE last_seen > NOW() - INTERVAL '10 minutes'
          GROUP BY app_version
          HAVING COUNT(DISTINCT app_version) > 1;
          """);

  private static final String REPLICA_STATUS = "SHOW SLAVE STATUS\\G\n";

  /** The scenario that each query is about. */
  private final Map<String, String> queries = new LinkedHashMap<>();

  private final Map<String, SqlDatabase> databases = new LinkedHashMap<>();

  @BeforeAll
  void runScenarios() throws IOException, ScenarioException {
    String scenario = "";
    Matcher found = SCENARIO_OR_QUERY.matcher(Files.readString(GUIDE));
    while (found.find()) {
      if (found.group(1) != null) {
        scenario = found.group(1);
        databases.put(scenario, recorded("scenarios/" + scenario + ".yaml"));
      } else {
        queries.put(found.group(2), scenario);
      }
    }
    FURTHER_QUERIES.forEach(query -> queries.put(query, "truth-crisis"));
    queries.put(REPLICA_STATUS, "replica-lag-injection");
  }

  /** Three minutes are enough for either. */
  private static SqlDatabase recorded(String file) throws IOException, ScenarioException {
    Scenario scenario = ScenarioReader.read(file, Files.readString(Checkout.ROOT.resolve(file)));
    long endNanos = Math.min(scenario.duration().toNanos(), 180_000_000_000L);
    SiteRecorder recorder = new SiteRecorder(scenario);
    new Simulation()
        .run(new RunRequest(scenario, 1, List.of(), OptionalLong.of(endNanos)), recorder);
    return new SqlDatabase(
        recorder.tables(), recorder.nowNanos(), SqlLimits.STANDARD, Optional.empty());
  }

  @Test
  void everyQueryReturnsRowsOrAHint() throws SqlQueryException {
    assertThat(queries).hasSizeGreaterThan(10);
    for (String query : queries.keySet()) {
      SqlAnswer answer = runQuery(query);

      assertThat(answer.rows().isEmpty()).as(query).isEqualTo(!answer.hints().isEmpty());
    }
  }

  @Test
  void entitiesWithSeveralValuesAreCounted() throws SqlQueryException {
    List<?> row = runQuery("Conflict Detection").rows().get(0);

    assertThat(number(row.get(0))).isGreaterThan(100);
    assertThat(number(row.get(1))).isGreaterThan(2);
    assertThat(number(row.get(2))).isGreaterThan(1);
  }

  @Test
  void lagIsReportedInMillisecondsByRegion() throws SqlQueryException {
    List<? extends List<?>> rows = runQuery("Replication Lag by Region").rows();

    assertThat(rows).extracting(row -> String.valueOf(row.get(0))).contains("us-east", "eu-west");
    assertThat(number(rows.get(0).get(1))).as("two are delayed").isBetween(9_000.0, 12_000.0);
    assertThat(number(rows.get(2).get(1))).as("one is not").isBetween(0.0, 2_000.0);
  }

  @Test
  void aGroupByVersionCannotHaveTwoVersions() throws SqlQueryException {
    SqlAnswer answer = runQuery("Version Skew Detection");

    assertThat(answer.rows()).isEmpty();
    assertThat(answer.hints()).singleElement().asString().contains("grouped by app_version");
    assertThat(runQuery("SELECT role, app_version").rows()).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void aClockFiveMinutesAheadIsFound() throws SqlQueryException {
    double offsetMillis = number(runQuery("Max clock skew").rows().get(0).get(0));

    assertThat(offsetMillis).isBetween(299_000.0, 301_000.0);
  }

  @Test
  void timeoutsOfRetriesAreCounted() throws SqlQueryException {
    assertThat(number(runQuery("Timeout loops").rows().get(0).get(0))).isPositive();
  }

  @Test
  void writesOfOneEntityThroughTwoServersAtOnceAreFound() throws SqlQueryException {
    assertThat(runQuery("Concurrent writes").rows())
        .isNotEmpty()
        .allSatisfy(row -> assertThat(number(row.get(1))).isGreaterThan(1));
  }

  @Test
  void everyMemberHasACommittedIndex() throws SqlQueryException {
    assertThat(runQuery("divergence point").rows()).hasSize(5);
  }

  @Test
  void theVersionsOfAnEntityAreListed() throws SqlQueryException {
    assertThat(runQuery("FROM conflicts\nWHERE").rows())
        .isNotEmpty()
        .allSatisfy(row -> assertThat(row.get(0)).isEqualTo(CONFLICTING_KEY));
  }

  @Test
  void replicaStatusMatchesMysql() throws SqlQueryException {
    SqlAnswer answer = runQuery("SHOW SLAVE STATUS");

    assertThat(answer.isVertical()).isTrue();
    assertThat(answer.columns())
        .extracting(SqlAnswer.Column::name)
        .contains("Master_Host", "Slave_SQL_Running", "Seconds_Behind_Master");
    assertThat(answer.rows()).hasSize(3);
  }

  @Test
  void theListOfTablesIsUpToDate() throws IOException, SqlQueryException {
    String regenerated = "# SQL tables\n" + listOfTables();
    ExpectedText.assertFile(TABLES, regenerated);
  }

  private String listOfTables() throws SqlQueryException {
    SqlDatabase any = databases.values().iterator().next();
    StringBuilder list = new StringBuilder();
    for (List<?> table : any.execute("SHOW TABLES", List.of()).rows()) {
      list.append("\n## %s\n\n%s\n\n".formatted(table.get(0), table.get(1)));
      list.append("| Column | Type | Description |\n| --- | --- | --- |\n");
      for (List<?> column : any.execute("DESCRIBE " + table.get(0), List.of()).rows()) {
        list.append("| `%s` | %s | %s |\n".formatted(column.get(0), column.get(1), column.get(3)));
      }
    }
    return list.toString();
  }

  /** Runs the query that contains these words. */
  private SqlAnswer runQuery(String words) throws SqlQueryException {
    List<String> found = new ArrayList<>(queries.keySet());
    found.removeIf(query -> !query.contains(words));
    assertThat(found).as(words).hasSize(1);
    String query = found.get(0);
    SqlDatabase database = Objects.requireNonNull(databases.get(queries.get(query)));
    return database.execute(query, query.contains("?") ? List.of(CONFLICTING_KEY) : List.of());
  }

  private static double number(@Nullable Object value) {
    if (value instanceof Number number) {
      return number.doubleValue();
    }
    throw new AssertionError(value + " is not a number");
  }
}
