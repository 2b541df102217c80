package dev.skew.system.mysql.client;

import static java.util.Map.entry;

import dev.skew.rehearse.shell.Dates;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.CallerSession;
import dev.skew.system.mysql.status.GlobalStatus;
import dev.skew.system.mysql.status.GlobalVariables;
import dev.skew.system.mysql.status.HeartbeatTable;
import dev.skew.system.mysql.status.MetadataLocks;
import dev.skew.system.mysql.status.ProcessList;
import dev.skew.system.mysql.status.ReplicationTables;
import dev.skew.system.mysql.status.RowLocks;
import dev.skew.system.mysql.status.ServerTable;
import dev.skew.system.mysql.status.VariableTables;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tables that a query can read on a server.
 *
 * @param wallNanos the server's clock
 */
public record ServerTables(CallerSession own, ServerReport server, long wallNanos) {

  private static final String PS = "performance_schema.";

  private static final SortedMap<String, Function<ServerTables, ServerTable<?>>> CATALOG =
      new TreeMap<>(
          Map.ofEntries(
              table("app.kv", ServerTables::data),
              table("heartbeat.heartbeat", ServerTables::heartbeats),
              table("information_schema.innodb_trx", t -> t.rowLocks().innodbTrx()),
              table("information_schema.plugins", t -> t.variables().plugins()),
              table("information_schema.processlist", t -> ProcessList.table(t.own, t.server)),
              table(PS + "processlist", t -> ProcessList.table(t.own, t.server)),
              table(PS + "threads", t -> ProcessList.threads(t.own, t.server)),
              table(PS + "data_locks", t -> t.rowLocks().dataLocks()),
              table(PS + "data_lock_waits", t -> t.rowLocks().dataLockWaits()),
              table(PS + "metadata_locks", t -> new MetadataLocks(t.server).metadataLocks()),
              table(
                  PS + "global_status",
                  t -> t.variables().fields(GlobalStatus.FIELDS.of(t.server))),
              table(
                  PS + "global_variables",
                  t -> t.variables().fields(GlobalVariables.FIELDS.of(t.server))),
              table(PS + "persisted_variables", t -> t.variables().persisted()),
              table(PS + "variables_info", t -> t.variables().info()),
              table(PS + "clone_status", t -> t.replication().cloneStatus()),
              table(
                  PS + "replication_connection_configuration",
                  t -> t.replication().connectionConfiguration()),
              table(PS + "replication_connection_status", t -> t.replication().connectionStatus()),
              table(
                  PS + "replication_applier_configuration",
                  t -> t.replication().applierConfiguration()),
              table(PS + "replication_applier_status", t -> t.replication().applierStatus()),
              table(
                  PS + "replication_applier_status_by_coordinator",
                  t -> t.replication().coordinator()),
              table(PS + "replication_applier_status_by_worker", t -> t.replication().workers()),
              table("sys.innodb_lock_waits", t -> t.rowLocks().innodbLockWaits()),
              table(
                  "sys.schema_table_lock_waits",
                  t -> new MetadataLocks(t.server).schemaTableLockWaits())));

  /** The table of the application can be named without its schema. */
  static final Pattern NAMES =
      Pattern.compile(
          "\\b(?:(?<=from\\s)kv|" + String.join("|", CATALOG.keySet()).replace(".", "\\.") + ")\\b",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern STRING_OR_NAME =
      Pattern.compile("'[^']*+'|\"[^\"]*+\"|(" + NAMES.pattern() + ")", Pattern.CASE_INSENSITIVE);

  private static Map.Entry<String, Function<ServerTables, ServerTable<?>>> table(
      String name, Function<ServerTables, ServerTable<?>> contents) {
    return entry(name, contents);
  }

  public static List<String> names() {
    return List.copyOf(CATALOG.keySet());
  }

  static boolean readsData(String query) {
    return namesIn(query).containsKey("kv");
  }

  /** The tables of a query, by their names without the schema. */
  private static Map<String, String> namesIn(String query) {
    Map<String, String> named = new TreeMap<>();
    STRING_OR_NAME
        .matcher(query)
        .results()
        .filter(each -> each.group(1) != null)
        .forEach(name -> named.put(bare(name.group()), name.group()));
    return named;
  }

  /** Rewrites the caller's query so that it carries its tables, for the shell's SQL engine. */
  String inline(SelectList values) {
    String query = new SqlDialect(values).translate(own.statement());
    String tables =
        namesIn(query).entrySet().stream()
            .map(each -> contents(each.getValue()).definition(each.getKey(), query))
            .collect(Collectors.joining(", "));
    return (tables.isEmpty() ? "" : "WITH " + tables + "\n")
        + STRING_OR_NAME
            .matcher(query)
            .replaceAll(each -> each.group(1) == null ? "$0" : bare(each.group()));
  }

  private ServerTable<?> contents(String name) {
    return CATALOG.getOrDefault(name.toLowerCase(Locale.ROOT), ServerTables::data).apply(this);
  }

  private static String bare(String table) {
    return table.substring(table.indexOf('.') + 1).toLowerCase(Locale.ROOT);
  }

  private ServerTable<?> data() {
    return new ServerTable<>(List.copyOf(new TreeMap<>(server.node().rows()).entrySet()))
        .text("k", Map.Entry::getKey)
        .text("v", Map.Entry::getValue);
  }

  private ServerTable<?> heartbeats() {
    HeartbeatTable.checkExists(server);
    return new ServerTable<>(List.copyOf(server.view().heartbeats().entrySet()))
        .text("ts", row -> Dates.format(row.getValue(), "%FT%T.%6N"))
        .number("server_id", Map.Entry::getKey);
  }

  private RowLocks rowLocks() {
    return new RowLocks(server, wallNanos);
  }

  private VariableTables variables() {
    return new VariableTables(server);
  }

  private ReplicationTables replication() {
    return new ReplicationTables(server);
  }
}
