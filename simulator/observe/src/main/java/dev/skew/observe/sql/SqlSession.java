package dev.skew.observe.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;

/**
 * A database that a client tool defines, for the SQL dialect and system views of its server. The
 * tool parses a query, adapts the tree, and runs the result. The limits and restrictions are those
 * of {@link SqlDatabase}, and the statements share one timeout.
 */
public final class SqlSession implements AutoCloseable {

  private final EngineSession engine;
  private final SqlLimits limits;
  private final QueryErrors errors;

  /**
   * Borrows an engine process until the session is closed.
   *
   * @param definitions statements that create tables, views and macros, and change settings. They
   *     run without restrictions, so a user's text may appear only as a {@link #literal}.
   */
  public SqlSession(String definitions, SqlLimits limits) throws SqlQueryException {
    this.limits = limits;
    this.errors = new QueryErrors(List.of(), limits);
    this.engine = new EngineSession(EnginePool.SHARED, limits);
    try {
      engine.open(DuckDb.setup(definitions, limits));
    } catch (EngineException e) {
      engine.close();
      throw errors.of(e, "", 0);
    }
  }

  /** A string constant. */
  public static String literal(String text) {
    return DuckDb.literal(text);
  }

  /** Returns the tree of a read-only query, as DuckDB's {@code json_serialize_sql} does. */
  public JsonNode parse(String query) throws SqlQueryException {
    try {
      return QueryTree.parse(engine, query, errors).root();
    } catch (EngineException e) {
      throw errors.of(e, query, 0);
    }
  }

  public String print(JsonNode tree) throws SqlQueryException {
    String document = "{\"error\":false,\"statements\":[" + tree + "]}";
    return String.valueOf(
        run("SELECT json_deserialize_sql(?)", List.of(document)).rows().get(0).get(0));
  }

  /** Runs a statement in a read-only transaction. */
  public SqlAnswer query(String text) throws SqlQueryException {
    return run(text, List.of());
  }

  private SqlAnswer run(String text, List<String> values) throws SqlQueryException {
    try {
      return engine.query(text, values, limits.rows());
    } catch (EngineException e) {
      throw errors.of(e, text, 0);
    }
  }

  /** The CPU time that statements have taken in the engine. */
  public Duration cpuTime() {
    return engine.cpuTime();
  }

  @Override
  public void close() {
    engine.close();
  }
}
