package dev.skew.observe.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A query as DuckDB's parser understands it. */
final class QueryTree {

  private final JsonNode statement;

  /**
   * @param statement one of those that {@code json_serialize_sql} gives
   */
  QueryTree(JsonNode statement) {
    this.statement = statement;
  }

  /**
   * The names of the tables that it reads, in lower case; subqueries with a name are among them.
   */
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

  /** Whether rows are written, changed or deleted on its way (INSERT_QUERY_NODE and its like). */
  boolean changesAnything() {
    return !find(node -> typeOf(node).endsWith("_QUERY_NODE")).isEmpty();
  }

  /** Every part of it that selects from groups and leaves some of them away. */
  List<JsonNode> selectsWithHaving() {
    return find(node -> node.path("having").isObject());
  }

  private static String typeOf(JsonNode node) {
    return node.path("type").asText();
  }

  private List<JsonNode> find(Predicate<JsonNode> which) {
    List<JsonNode> found = new ArrayList<>();
    collect(statement, which, found);
    return found;
  }

  private static void collect(JsonNode node, Predicate<JsonNode> which, List<JsonNode> found) {
    if (which.test(node)) {
      found.add(node);
    }
    node.forEach(child -> collect(child, which, found));
  }
}
