package dev.skew.observe.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableSource;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a sandbox at one instant, to be asked in SQL. Nothing is copied before the first
 * question that needs it; from then on the tables stay what they were.
 */
public final class SqlDatabase implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** What an answer is cut with; it stands on a line of its own for the sake of comments. */
  private static final String PREFIX = "FROM (\n";

  private static final Pattern VERTICAL = Pattern.compile("\\\\G\\s*$");
  private static final Pattern END = Pattern.compile("[;\\s]+$");

  private final List<Table> tables;
  private final long nowNanos;
  private final SqlLimits limits;
  private final @Nullable Path exportFile;
  private final CatalogStatements catalog;
  private final QueryErrors errors;
  private @Nullable DuckDBConnection connection;

  /**
   * @param nowNanos what its clock shows, in nanoseconds since the Unix epoch
   * @param exportFile the one file that {@link #export} may write, if any
   */
  public SqlDatabase(
      List<Table> tables, long nowNanos, SqlLimits limits, Optional<Path> exportFile) {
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
   * Answers a question: a query, or SHOW TABLES, DESCRIBE or a system's status statement.
   *
   * @param values for each {@code ?} in it, in their order
   * @throws SqlQueryException when it cannot be answered
   */
  public SqlAnswer ask(String question, List<String> values) throws SqlQueryException {
    boolean isVertical = VERTICAL.matcher(question).find();
    String statement = bare(question);
    Optional<SqlAnswer> known = catalog.answer(statement);
    if (known.isPresent()) {
      return known.get().vertical(isVertical);
    }
    String query = TableSource.expand(statement);
    List<String> hints = hints(query);
    String limited = PREFIX + query + "\n) LIMIT " + (limits.rows() + 1L);
    return run(query, limited, values, prepared -> SqlRows.read(prepared, limits.rows(), hints))
        .vertical(isVertical);
  }

  /**
   * Writes the whole answer to the file that this database may write, as CSV where its name ends
   * so, and else as Parquet.
   *
   * @return how many rows there are
   * @throws SqlQueryException when the query cannot be answered, or the file not be written
   */
  public long export(String question, List<String> values) throws SqlQueryException {
    if (exportFile == null) {
      throw new IllegalStateException("opened without a file to export to");
    }
    String statement = bare(question);
    String query = TableSource.expand(statement);
    hints(query);
    boolean isCsv = exportFile.toString().endsWith(".csv");
    String copy =
        "COPY ("
            + (isCsv ? escapedForCsv(query, values) : "\n" + query)
            + "\n) TO "
            + DuckDb.literal(exportFile.toString())
            + (isCsv ? " (FORMAT csv, HEADER" : " (FORMAT parquet")
            + ", USE_TMP_FILE false)";
    return run(query, copy, values, PreparedStatement::executeUpdate);
  }

  private String escapedForCsv(String query, List<String> values) throws SqlQueryException {
    String from = PREFIX + query + "\n)";
    SqlAnswer header =
        run(query, from + " LIMIT 0", values, prepared -> SqlRows.read(prepared, 0, List.of()));
    return from + " SELECT " + CsvText.selectList(header.columns());
  }

  /** A question without its terminator. */
  public static String bare(String question) {
    String statement = VERTICAL.matcher(question.strip()).replaceFirst("");
    return END.matcher(statement).replaceFirst("");
  }

  /** What is done with a query that has all its values. */
  @FunctionalInterface
  private interface Work<T> {
    T on(PreparedStatement prepared) throws SQLException;
  }

  private <T> T run(String query, String text, List<String> values, Work<T> work)
      throws SqlQueryException {
    DuckDBConnection database = database();
    try (Statement transaction = database.createStatement()) {
      transaction.execute("BEGIN TRANSACTION READ ONLY");
      try (PreparedStatement prepared = database.prepareStatement(text)) {
        bind(prepared, values);
        return work.on(prepared);
      } finally {
        transaction.execute("ROLLBACK");
      }
    } catch (SQLException e) {
      throw errors.of(e, query, text.indexOf('\n') + 1);
    }
  }

  private static void bind(PreparedStatement prepared, List<String> values)
      throws SQLException, SqlQueryException {
    int wanted = prepared.getParameterMetaData().getParameterCount();
    if (wanted != values.size()) {
      throw new SqlQueryException(
          "wrong number of values for '?' placeholders: expected "
              + wanted
              + ", got "
              + values.size());
    }
    for (int i = 0; i < wanted; i++) {
      prepared.setString(i + 1, values.get(i));
    }
  }

  /** Parses a query, refuses what is none, and says what its author may not have thought of. */
  private List<String> hints(String query) throws SqlQueryException {
    QueryTree tree = parse(query);
    List<String> hints = new ArrayList<>(new GroupCheck(query).hints(tree));
    Set<String> read = tree.tables();
    for (Table table : tables) {
      String name = table.schema().name();
      if (read.contains(name) && table.dropped() > 0) {
        hints.add(
            "retention dropped the oldest rows of %2$s (%1$,d dropped)"
                .formatted(table.dropped(), name));
      } else if (read.contains(name) && isEmpty(name)) {
        hints.add(name + " has no rows in this run");
      }
    }
    return hints;
  }

  private QueryTree parse(String query) throws SqlQueryException {
    try (PreparedStatement parser = database().prepareStatement("SELECT json_serialize_sql(?)")) {
      parser.setString(1, query);
      try (ResultSet result = parser.executeQuery()) {
        result.next();
        JsonNode parsed = JSON.readTree(result.getString(1));
        if (parsed.path("error").asBoolean()) {
          throw errors.ofText(parsed, query);
        }
        if (parsed.path("statements").size() != 1) {
          throw new SqlQueryException(
              "expected exactly one statement, got " + parsed.path("statements").size());
        }
        QueryTree tree = new QueryTree(parsed.path("statements").path(0));
        if (tree.changesAnything()) {
          throw new SqlQueryException("the database is read-only");
        }
        return tree;
      }
    } catch (SQLException e) {
      throw errors.of(e, query, 0);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the DuckDB parser returned invalid JSON", e);
    }
  }

  private boolean isEmpty(String table) {
    try (Statement statement = database().createStatement();
        ResultSet rows = statement.executeQuery("FROM \"" + table + "\" LIMIT 1")) {
      return !rows.next();
    } catch (SQLException e) {
      throw new IllegalStateException(table + " cannot be read", e);
    }
  }

  private DuckDBConnection database() {
    DuckDBConnection open = connection;
    if (open == null) {
      open = DuckDb.open(tables, nowNanos, limits, exportFile);
      connection = open;
    }
    return open;
  }

  @Override
  public void close() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException e) {
      throw new IllegalStateException("cannot close DuckDB", e);
    }
  }
}
