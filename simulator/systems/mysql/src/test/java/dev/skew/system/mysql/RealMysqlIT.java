package dev.skew.system.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.oracle.RealTools;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.system.mysql.status.GlobalStatus;
import dev.skew.system.mysql.status.GlobalVariables;
import dev.skew.system.mysql.status.ReplicaColumns;
import dev.skew.system.mysql.status.StatusField;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the exporter with a real primary and replica. {@code SKEW_MYSQL_80} and {@code
 * SKEW_MYSQL_84} name the directories that hold {@code mysqld} and {@code mysql}.
 */
@Tag("soak")
class RealMysqlIT {

  private static final String SCENARIO =
      """
      name: servers
      duration: 60s
      topology:
        nodes:
          - { role: mysql, count: 2, version: %s }
          - { role: client }
      workloads:
        - name: rows
          target: replicas
          open: { rate: 10/s }
          keys: { count: 20 }
          mix: { write: 3, delete: 1 }
          start: 1s
          stop: 40s
      """;

  private static final String SETUP =
      """
      CREATE USER exporter IDENTIFIED BY 'exporter';
      GRANT PROCESS, REPLICATION CLIENT, SELECT ON *.* TO exporter;
      CREATE DATABASE heartbeat;
      CREATE TABLE heartbeat.heartbeat (ts VARCHAR(26), server_id INT PRIMARY KEY);
      INSERT INTO heartbeat.heartbeat VALUES (NOW(6), 1);
      CREATE DATABASE app;
      CREATE TABLE app.kv (k INT PRIMARY KEY, v INT);
      INSERT INTO app.kv VALUES (0, 0);
      """;

  private static final String FOLLOW =
      """
      CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %s,
        SOURCE_USER = 'root', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1;
      START REPLICA;
      """;

  /** The counters that do not depend on the size of the rows, or on SHOW STATUS itself. */
  private static final String COMPARED =
      "Com_(insert|update|delete|begin|commit)|Handler_(?!write).*|Innodb_rows_.*"
          + "|Binlog_cache_use|Queries|Questions";

  /** This value depends on the machine's descriptor limit. */
  private static final String NOT_A_DEFAULT = "open_files_limit";

  @ParameterizedTest
  @ValueSource(strings = {"SKEW_MYSQL_80", "SKEW_MYSQL_84"})
  void seriesDefaultsAndCountsAreThoseOfARealServer(String variable, @TempDir Path directory)
      throws Exception {
    Path bin = Path.of(System.getenv().getOrDefault(variable, "$" + variable));
    RealTools.require(RealMysql.EXPORTER, bin + "/mysqld", bin + "/mysql");
    try (RealMysql primary = new RealMysql(bin, directory.resolve("1"), 1);
        RealMysql replica = new RealMysql(bin, directory.resolve("2"), 2)) {
      primary.awaitStart();
      replica.awaitStart();
      primary.sql(SETUP);
      replica.sql(FOLLOW.formatted(primary.port));
      awaitReplication(primary, replica);
      Map<String, String> variables = primary.show("VARIABLES");
      String version = Objects.requireNonNull(variables.get("version")).split("-", 2)[0];
      ScrapedScenario run = ScrapedScenario.of(SCENARIO.formatted(version));

      compareCounters(run, primary, replica);
      compareDefaults(run, variables);
      compareSeries(run, "mysql-0:9104", primary.scrape());
      compareSeries(run, "mysql-1:9104", replica.scrape());
      assertThat(
              replica.sql("SHOW REPLICA STATUS").lines().findFirst().orElseThrow().split("\t", -1))
          .containsSubsequence(
              ReplicaColumns.CURRENT.stream().map(StatusField::name).toArray(String[]::new));
    }
  }

  /** Exporters before 0.16 cannot read the replica status of 8.4; its columns are compared. */
  private static void compareSeries(ScrapedScenario run, String instance, String realPage) {
    boolean hasStatus =
        realPage.contains("mysql_slave_status_") || realPage.contains("version=\"8.0");
    Set<String> simulated = shapes(run.monitoring().exporterPage(instance).orElseThrow());
    simulated.removeIf(
        line ->
            line.contains("mysql_slave_lag_seconds")
                || (!hasStatus && line.contains("mysql_slave_status_")));

    assertThat(simulated).hasSizeGreaterThan(140).isSubsetOf(shapes(realPage));
  }

  /**
   * The type lines and series of a scrape, without values, empty labels and host-specific labels.
   */
  private static Set<String> shapes(String page) {
    return page.lines()
        .filter(line -> line.startsWith("mysql_") || line.startsWith("# TYPE mysql_"))
        .map(line -> line.startsWith("#") ? line : line.replaceFirst(" \\S+$", ""))
        .map(line -> line.replaceAll("\\w+=\"\",", ""))
        .map(line -> line.replaceAll("(host|uuid|user|comment)=\"[^\"]*\"", "$1"))
        .filter(line -> !line.contains("command=\"sleep\""))
        // A worker's command is Connect until its first transaction, whose assignment is random.
        .map(line -> line.replaceFirst("connect(?=.*from_coordinator)", "query"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void compareDefaults(ScrapedScenario run, Map<String, String> real) {
    assertThat(real)
        .containsKeys(GlobalVariables.ALL.stream().map(StatusField::name).toArray(String[]::new));
    for (StatusField each : GlobalVariables.ALL) {
      if (each.metric() != null && !each.name().equals(NOT_A_DEFAULT)) {
        String value =
            Objects.requireNonNull(real.get(each.name())).replace("ON", "1").replace("OFF", "0");
        assertThat(simulated(run, each, "mysql-0"))
            .as(each.name())
            .isEqualTo(Double.parseDouble(value));
      }
    }
  }

  /** Sends the real primary as many statements of each kind as the simulated one received. */
  private static void compareCounters(ScrapedScenario run, RealMysql primary, RealMysql replica)
      throws Exception {
    List<RealMysql> servers = List.of(primary, replica);
    List<Map<String, String>> before = List.of(primary.show("STATUS"), replica.show("STATUS"));
    primary.sql(
        statements(run, "Com_insert", "INSERT INTO app.kv VALUES (%s, 0);")
            + statements(run, "Com_update", "UPDATE app.kv SET v = %s WHERE k = 0;")
            + statements(
                run,
                "Com_delete",
                "DELETE FROM app.kv WHERE k = IF(%1$s <= "
                    + (long) simulated(run, status("Innodb_rows_deleted"), "mysql-0")
                    + ", %1$s, 9999);"));
    awaitReplication(primary, replica);
    for (int i = 0; i < servers.size(); i++) {
      Map<String, String> after = servers.get(i).show("STATUS");
      for (StatusField each : GlobalStatus.ALL) {
        assertThat(after).containsKey(each.name());
        if (each.name().matches(COMPARED)) {
          double real = number(after, each) - number(before.get(i), each);
          assertThat(simulated(run, each, "mysql-" + i))
              .as("%s on server %s", each.name(), i)
              .isCloseTo(real, within(10 + 0.03 * real));
        }
      }
    }
  }

  private static String statements(ScrapedScenario run, String counter, String template) {
    StringBuilder text = new StringBuilder();
    long count = (long) simulated(run, status(counter), "mysql-0");
    assertThat(count).isGreaterThan(50);
    for (long i = 1; i <= count; i++) {
      text.append(template.formatted(i));
    }
    return text.toString();
  }

  private static void awaitReplication(RealMysql primary, RealMysql replica) throws Exception {
    String executed = primary.sql("SELECT @@gtid_executed").lines().toList().get(1);
    assertThat(replica.sql("SELECT WAIT_FOR_EXECUTED_GTID_SET('" + executed + "', 120)"))
        .endsWith("\n0\n");
  }

  private static StatusField status(String name) {
    return GlobalStatus.ALL.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static double number(Map<String, String> values, StatusField field) {
    return Double.parseDouble(Objects.requireNonNull(values.get(field.name())));
  }

  private static double simulated(ScrapedScenario run, StatusField field, String node) {
    String name = Objects.requireNonNull(field.metric()).name();
    return run.sum(name + field.labels().with("instance", node + ":9104"), 60);
  }
}
