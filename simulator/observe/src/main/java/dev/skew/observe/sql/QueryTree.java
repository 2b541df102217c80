package dev.skew.observe.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The syntax tree of a query, from DuckDB's parser. */
final class QueryTree {

  private final JsonNode statement;

  /**
   * @param statement one statement from the output of {@code json_serialize_sql}
   */
  private QueryTree(JsonNode statement) {
    this.statement = statement;
  }

  /** Parses a query, and rejects any other statement. */
  static QueryTree parse(EngineSession engine, String query, QueryErrors errors)
      throws EngineException, SqlQueryException {
    SqlAnswer json = engine.query("SELECT json_serialize_sql(?)", List.of(query), 1);
    JsonNode parsed;
    try {
      parsed = JsonText.mapper().readTree(String.valueOf(json.rows().get(0).get(0)));
    } catch (StreamConstraintsException e) {
      throw new SqlQueryException("the query is nested too deeply; simplify it");
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the DuckDB parser returned invalid JSON", e);
    }
    if (parsed.path("error").asBoolean()) {
      throw errors.ofParseError(parsed, query);
    }
    if (parsed.path("statements").size() != 1) {
      throw new SqlQueryException(
          "expected exactly one statement, got " + parsed.path("statements").size());
    }
    QueryTree tree = new QueryTree(parsed.path("statements").path(0));
    if (tree.modifiesData()) {
      throw new SqlQueryException("the database is read-only");
    }
    return tree;
  }

  JsonNode root() {
    return statement;
  }

  /** Returns the lowercase names of the tables that it reads, including named subqueries. */
  Set<String> tables() {
    Set<String> names = new TreeSet<>();
    find(node -> typeOf(node).equals("BASE_TABLE"))
        .forEach(table -> names.add(table.path("table_name").asText().toLowerCase(Locale.ROOT)));
    return names;
  }

  /** Whether it can read tables that it does not name, as {@code query_table()} does. */
  boolean readsIndirectly() {
    return !find(node -> Set.of("TABLE_FUNCTION", "SHOW_REF").contains(typeOf(node))).isEmpty();
  }

  /** Whether it inserts, updates or deletes rows (INSERT_QUERY_NODE and similar). */
  boolean modifiesData() {
    return !find(node -> typeOf(node).endsWith("_QUERY_NODE")).isEmpty();
  }

  /** Returns every SELECT with a HAVING clause. */
  List<JsonNode> selectsWithHaving() {
    return find(node -> node.path("having").isObject());
  }

  private static String typeOf(JsonNode node) {
    return node.path("type").asText();
  }

  private List<JsonNode> find(Predicate<JsonNode> predicate) {
    List<JsonNode> found = new ArrayList<>();
    collect(statement, predicate, found);
    return found;
  }

  private static void collect(JsonNode node, Predicate<JsonNode> predicate, List<JsonNode> found) {
    if (predicate.test(node)) {
      found.add(node);
    }
    node.forEach(child -> collect(child, predicate, found));
  }
}
