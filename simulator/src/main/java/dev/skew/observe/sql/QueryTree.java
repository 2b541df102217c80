package dev.skew.observe.sql;

import com.fasterxml.jackson.databind.JsonNode;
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
  QueryTree(JsonNode statement) {
    this.statement = statement;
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
