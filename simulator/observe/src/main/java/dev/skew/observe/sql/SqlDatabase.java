package dev.skew.observe.sql;

import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A SQL view of a sandbox's tables at one time. Each query gets a fresh DuckDB database in a child
 * process, with a copy of the tables that it reads.
 */
public final class SqlDatabase {

  /** Wraps a query to limit its rows; the query gets its own lines because it may have comments. */
  private static final String PREFIX = "FROM (\n";

  private static final Pattern VERTICAL = Pattern.compile("\\\\G\\s*$");
  private static final Pattern END = Pattern.compile("(?<![;\\s])[;\\s]++$");

  /** Leaves room for queries that carry rows. The size limit of a reply bounds the syntax tree. */
  private static final int MAX_QUERY_CHARACTERS = 2_000_000;

  private final List<Table> tables;
  private final long nowNanos;
  private final SqlLimits limits;
  private final @Nullable Path exportFile;
  private final CatalogStatements catalog;
  private final QueryErrors errors;
  private final EnginePool engines;
  private long loadedRows;
  private Duration cpuTime = Duration.ZERO;

  /**
   * @param nowNanos the current time, in nanoseconds since the Unix epoch
   * @param exportFile the only file that {@link #export} may write, if any
   */
  public SqlDatabase(
      List<Table> tables, long nowNanos, SqlLimits limits, Optional<Path> exportFile) {
    this(tables, nowNanos, limits, exportFile, EnginePool.SHARED);
  }

  SqlDatabase(
      List<Table> tables,
      long nowNanos,
      SqlLimits limits,
      Optional<Path> exportFile,
      EnginePool engines) {
    this.engines = engines;
    this.tables = List.copyOf(tables);
    this.nowNanos = nowNanos;
    this.limits = limits;
    this.exportFile = exportFile.map(Path::toAbsolutePath).orElse(null);
    this.catalog = new CatalogStatements(this.tables);
    this.errors = new QueryErrors(names(), limits);
  }

  private List<String> names() {
    return tables.stream().map(table -> table.schema().name()).toList();
  }

  /**
   * Runs a query, SHOW TABLES, DESCRIBE or a system's status statement.
   *
   * @param values the values, one for each {@code ?} placeholder, in order
   * @throws SqlQueryException if the statement fails
   */
  public SqlAnswer execute(String sql, List<String> values) throws SqlQueryException {
    boolean isVertical = VERTICAL.matcher(sql).find();
    String statement = stripTerminator(sql);
    Optional<SqlAnswer> catalogResult = catalog.execute(statement);
    if (catalogResult.isPresent()) {
      return catalogResult.get().vertical(isVertical);
    }
    String query = TableSource.expand(statement);
    String limited = PREFIX + query + "\n) LIMIT " + (limits.rows() + 1L);
    return run(
            query, (engine, hints) -> engine.query(limited, values, limits.rows()).withHints(hints))
        .vertical(isVertical);
  }

  /**
   * Writes the full result to the export file, as CSV if its name ends in {@code .csv} and
   * otherwise as Parquet.
   *
   * @return the number of rows
   * @throws SqlQueryException if the query or the write fails
   */
  public long export(String sql, List<String> values) throws SqlQueryException {
    if (exportFile == null) {
      throw new IllegalStateException("opened without a file to export to");
    }
    String query = TableSource.expand(stripTerminator(sql));
    boolean isCsv = exportFile.toString().endsWith(".csv");
    String target =
        "\n) TO "
            + DuckDb.literal(exportFile.toString())
            + (isCsv ? " (FORMAT csv, HEADER" : " (FORMAT parquet")
            + ", USE_TMP_FILE false)";
    return run(
        query,
        (engine, hints) -> {
          String source = isCsv ? escapedForCsv(engine, query, values) : "\n" + query;
          return engine.copy("COPY (" + source + target, values);
        });
  }

  private static String escapedForCsv(EngineSession engine, String query, List<String> values)
      throws EngineException {
    String from = PREFIX + query + "\n)";
    return from
        + " SELECT "
        + CsvText.selectList(engine.query(from + " LIMIT 0", values, 0).columns());
  }

  /** Strips the terminator from a statement. */
  public static String stripTerminator(String sql) {
    String statement = VERTICAL.matcher(sql.strip()).replaceFirst("");
    return END.matcher(statement).replaceFirst("");
  }

  /** The number of rows that queries have copied into the engine. */
  public long loadedRows() {
    return loadedRows;
  }

  /** The CPU time that queries have taken in the engine, without loading rows. */
  public Duration cpuTime() {
    return cpuTime;
  }

  /** Executes a valid query once its tables are loaded. */
  @FunctionalInterface
  private interface Work<T> {
    T run(EngineSession engine, List<String> hints) throws EngineException;
  }

  private <T> T run(String query, Work<T> work) throws SqlQueryException {
    if (query.length() > MAX_QUERY_CHARACTERS) {
      throw new SqlQueryException(
          "a query is limited to " + MAX_QUERY_CHARACTERS + " characters, got " + query.length());
    }
    EngineSession engine = new EngineSession(engines, limits);
    try (engine) {
      engine.open(DuckDb.setup(tables, nowNanos, limits, exportFile));
      QueryTree tree = QueryTree.parse(engine, query, errors);
      List<String> hints = new ArrayList<>(new HavingCheck(query).hints(tree));
      hints.addAll(load(engine, tree));
      return work.run(engine, hints);
    } catch (EngineException e) {
      throw errors.of(e, query, engine.lastStatement().indexOf('\n') + 1);
    } finally {
      cpuTime = cpuTime.plus(engine.cpuTime());
    }
  }

  /** Loads the tables that a query may read, and returns hints about missing rows. */
  private List<String> load(EngineSession engine, QueryTree tree) throws EngineException {
    Set<String> named = tree.tables();
    // Any other name may be a system view, which reports the sizes of all tables.
    boolean loadsAll = tree.readsIndirectly() || !names().containsAll(named);
    List<String> hints = new ArrayList<>();
    for (Table table : tables) {
      String name = table.schema().name();
      boolean isNamed = named.contains(name.toLowerCase(Locale.ROOT));
      long rows = isNamed || loadsAll ? engine.append(table) : 0;
      loadedRows += rows;
      if (isNamed && table.dropped() > 0) {
        hints.add(
            "retention dropped the oldest rows of %2$s (%1$,d dropped)"
                .formatted(table.dropped(), name));
      } else if (isNamed && rows == 0) {
        hints.add(name + " has no rows in this run");
      }
    }
    return hints;
  }
}
