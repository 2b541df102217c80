package dev.skew.system.postgres.psql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives a query, as parsed by DuckDB, the meaning and column names that it has in PostgreSQL.
 * Operators and casts that differ become calls of the macros in {@code functions.sql}.
 */
final class Dialect {

  private static final int MAX_DEPTH = 300;

  /** Keywords that DuckDB parses as columns. */
  private static final Set<String> KEYWORDS =
      Set.of(
          "current_timestamp current_date current_time localtime localtimestamp current_user session_user user current_role current_catalog current_schema"
              .split(" "));

  /** DuckDB has functions with such names, which describe itself or return placeholders. */
  private static final List<String> RESERVED_PREFIXES =
      List.of(
          "pg_", "has_", "txid_", "inet_", "current_", "duckdb_", "obj_", "col_", "format_type");

  private static final Map<String, String> OPERATORS =
      Map.of("-", "_minus", "/", "_divide", "||", "_concat");

  /** DuckDB's LIKE operators have no escape character. */
  private static final Map<String, String> LIKE =
      Map.of(
          "~~",
          "like_escape",
          "!~~",
          "not_like_escape",
          "~~*",
          "ilike_escape",
          "!~~*",
          "not_ilike_escape");

  private static final Set<String> TABLE_FUNCTIONS =
      Set.of("unnest", "generate_series", "pg_ls_dir");

  private static final Map<String, String> CASTS =
      Map.of(
          "varchar", "_text",
          "text", "_text",
          "name", "_text",
          "inet", "_text",
          "pg_lsn", "_lsn",
          "regclass", "_regclass",
          "regrole", "_regrole",
          "regnamespace", "_regnamespace");

  private static final String NO_TITLE = "?column?";

  /** The titles of the functions and types that DuckDB's parser names differently. */
  private static final Map<String, String> TITLES =
      Map.of(
          "count_star",
          "count",
          "trim",
          "btrim",
          "regexp_matches",
          NO_TITLE,
          "integer",
          "int4",
          "bigint",
          "int8",
          "decimal",
          "numeric",
          "double",
          "float8",
          "float",
          "float8",
          "_rounded",
          "interval");

  private final Statement statement;
  private final Predicate<String> isRelation;
  private final Set<String> commonTables = new TreeSet<>();

  Dialect(Statement statement, Predicate<String> isRelation) {
    this.statement = statement;
    this.isRelation = isRelation;
  }

  /** The macros that a translation can call because of a token. Defining each takes time. */
  static List<String> macrosFor(Token token) {
    String name = token.value();
    if (AdminFunctions.has(name)) {
      return Stream.of(AdminCalls.Use.values()).map(AdminCalls.Use::macro).toList();
    }
    return switch (name) {
      case "-" -> List.of("_minus");
      case "/" -> List.of("_divide");
      case "|" -> List.of("_concat", "_join");
      case "[" -> List.of("_array");
      default -> List.of(name.endsWith("_lsn") ? "_lsn" : "_" + name);
    };
  }

  /** The text to parse: names are folded to lowercase, and offsets stay the same. */
  static String folded(Statement statement) {
    StringBuilder text = new StringBuilder(statement.text());
    List<Token> tokens = statement.tokens();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      String word = token.value();
      // DuckDB's grammar has no precision for intervals, and no empty select list.
      if (token.is("interval") && i > 0 && tokens.get(i - 1).is("::") && isAt(tokens, i + 1, "(")) {
        word = "_rounded";
      } else if (token.is("select") && isAt(tokens, i + 1, "from")) {
        word = " ".repeat(word.length());
      }
      if (token.kind() == Token.Kind.WORD) {
        text.replace(token.start(), token.end(), word);
      }
    }
    return text.toString();
  }

  private static boolean isAt(List<Token> tokens, int index, String text) {
    return index < tokens.size() && tokens.get(index).is(text);
  }

  /** Converts an offset in UTF-8, as DuckDB reports it. */
  static int offset(Statement statement, int bytes) {
    byte[] all = statement.text().getBytes(StandardCharsets.UTF_8);
    int length = Math.max(0, Math.min(bytes, all.length));
    return new String(all, 0, length, StandardCharsets.UTF_8).length();
  }

  JsonNode translate(JsonNode tree) {
    tree.findValues("cte_map").forEach(this::collectNames);
    AdminCalls.mark(tree.path("node"), this::title);
    return rewrite(tree, 0);
  }

  private void collectNames(JsonNode tables) {
    for (JsonNode table : tables.path("map")) {
      commonTables.add(table.path("key").asText());
      table.findValues("cte_map").forEach(this::collectNames);
    }
  }

  private JsonNode rewrite(JsonNode node, int depth) {
    if (depth > MAX_DEPTH) {
      throw new SqlError("stack depth limit exceeded");
    }
    if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, rewrite(array.get(i), depth + 1));
      }
    }
    if (!(node instanceof ObjectNode object)) {
      return node;
    }
    for (JsonNode item : object.path("select_list")) {
      boolean isColumn = Tree.is(item, "COLUMN_REF") && !KEYWORDS.contains(title(item));
      if (Tree.alias(item).isEmpty() && !isColumn && !Tree.is(item, "STAR")) {
        ((ObjectNode) item).put("alias", title(item));
      }
    }
    if (Tree.is(object, "TABLE_FUNCTION")) {
      return tableFunction(object, depth);
    }
    object.properties().forEach(field -> field.setValue(rewrite(field.getValue(), depth + 1)));
    readLsnConstants(object);
    ObjectNode result =
        switch (object.path("type").asText()) {
          case "BASE_TABLE" -> table(object);
          case "COLUMN_REF" -> column(object);
          case "FUNCTION" -> function(object);
          case "OPERATOR_CAST" -> cast(object);
          default -> object;
        };
    return result.equals(object) ? object : result.put("alias", Tree.alias(object));
  }

  private String title(JsonNode item) {
    String name = Tree.function(item);
    return switch (item.path("class").asText()) {
      case "COLUMN_REF" -> Tree.last(item.path("column_names")).asText();
      case "FUNCTION", "WINDOW" -> {
        boolean isOperator = item.path("is_operator").asBoolean();
        if (isOperator) {
          yield NO_TITLE;
        }
        yield isExtract(item) ? "extract" : TITLES.getOrDefault(name, name);
      }
      case "CAST" -> {
        JsonNode value = item.path("child");
        while (Tree.is(value, "OPERATOR_CAST")) {
          value = value.path("child");
        }
        yield titleOr(value, TITLES.getOrDefault(Tree.castType(item), Tree.castType(item)));
      }
      case "CASE" -> titleOr(item.path("else_expr"), "case");
      case "SUBQUERY" -> {
        JsonNode first = item.at("/subquery/node/select_list/0");
        yield switch (item.path("subquery_type").asText()) {
          case "SCALAR" -> Tree.alias(first).isEmpty() ? title(first) : Tree.alias(first);
          case "EXISTS" -> "exists";
          default -> NO_TITLE;
        };
      }
      default ->
          switch (item.path("type").asText()) {
            case "OPERATOR_COALESCE" -> "coalesce";
            case "ARRAY_CONSTRUCTOR" -> "array";
            case "ARRAY_EXTRACT" -> title(item.at("/children/0"));
            case "STRUCT_EXTRACT" -> item.at("/children/1/literal/text").asText();
            default -> NO_TITLE;
          };
    };
  }

  private String titleOr(JsonNode item, String fallback) {
    String title = title(item);
    return title.equals(NO_TITLE) ? fallback : title;
  }

  private boolean isExtract(JsonNode call) {
    return Tree.function(call).equals("date_part")
        && statement.text().regionMatches(true, offsetOf(call), "extract", 0, "extract".length());
  }

  private int offsetOf(JsonNode node) {
    JsonNode location = node.path("query_location");
    return location.isInt() ? offset(statement, location.asInt()) : -1;
  }

  private ObjectNode table(ObjectNode table) {
    String name = table.path("table_name").asText();
    String schema = table.path("schema_name").asText();
    String home =
        name.startsWith("pg_") && !name.equals("pg_stat_statements") ? "pg_catalog" : "public";
    if (!(schema.isEmpty() && commonTables.contains(name))
        && !((schema.isEmpty() || schema.equals(home)) && isRelation.test(name))) {
      String relation = "relation \"" + (schema.isEmpty() ? "" : schema + ".") + name + "\"";
      boolean isSystem = name.startsWith("pg_") || schema.equals("information_schema");
      SqlError error =
          isSystem ? SqlError.unknown(relation) : new SqlError(relation + " does not exist");
      throw error.at(offsetOf(table));
    }
    return Tree.unqualified(table.put("schema_name", ""), name);
  }

  /** Any function can be a table in PostgreSQL. The catalog has those with rows as tables. */
  private JsonNode tableFunction(ObjectNode table, int depth) {
    ObjectNode call = (ObjectNode) table.path("function");
    String name = Tree.function(call);
    String alias = Tree.alias(table).isEmpty() ? name : Tree.alias(table);
    ObjectNode result;
    if (isRelation.test(name)) {
      result = Tree.unqualified(Tree.node("BASE_TABLE").put("table_name", name), name);
    } else if (TABLE_FUNCTIONS.contains(name)) {
      rewrite(call.path("arguments"), depth + 1);
      Tree.rename(call, name);
      result = table;
    } else {
      result = Tree.node("SUBQUERY");
      result
          .putObject("subquery")
          .set("node", Tree.select(rewrite(call.put("alias", alias), depth + 1)));
    }
    JsonNode columns = table.path("column_name_alias");
    boolean isNamedByAlias = columns.isEmpty() && !Tree.is(result, "BASE_TABLE");
    result.set(
        "column_name_alias",
        isNamedByAlias ? JsonNodeFactory.instance.arrayNode().add(alias) : columns);
    return result.put("alias", alias);
  }

  private static ObjectNode column(ObjectNode column) {
    ArrayNode names = (ArrayNode) column.path("column_names");
    if (names.size() == 3) {
      names.remove(0);
    }
    String first = names.path(0).asText();
    return names.size() == 1 && KEYWORDS.contains(first) ? Tree.call("_" + first) : column;
  }

  private ObjectNode function(ObjectNode call) {
    String name = Tree.function(call);
    List<JsonNode> arguments = Tree.arguments(call);
    if (AdminFunctions.has(name)) {
      throw AdminCalls.misplaced(name).at(offsetOf(call));
    }
    if (isRelation.test(name)) {
      throw SqlError.notSimulated(name + "() outside FROM").at(offsetOf(call));
    }
    if (!Catalog.hasFunction(name) && RESERVED_PREFIXES.stream().anyMatch(name::startsWith)) {
      throw SqlError.unknown("function " + name).at(offsetOf(call));
    }
    return adapted(call, name, arguments);
  }

  private ObjectNode adapted(ObjectNode call, String name, List<JsonNode> arguments) {
    if (LIKE.containsKey(name) && arguments.size() == 2) {
      return Tree.call(
          LIKE.getOrDefault(name, name),
          arguments.get(0),
          arguments.get(1),
          Tree.constant("STRING", "\\"));
    }
    if (name.equals("substring") && arguments.size() == 2 && isText(arguments.get(1))) {
      return Tree.call("_substring", arguments.get(0), arguments.get(1));
    }
    if (name.equals("concat") || name.equals("concat_ws")) {
      return Tree.call(name, arguments.stream().map(Dialect::asText).toArray(JsonNode[]::new));
    }
    if (OPERATORS.containsKey(name) && arguments.size() == 2) {
      boolean isText = name.equals("||") && arguments.stream().anyMatch(Dialect::isText);
      return isText
          ? Tree.call("_join", asText(arguments.get(0)), asText(arguments.get(1)))
          : Tree.call(OPERATORS.getOrDefault(name, name), arguments.get(0), arguments.get(1));
    }
    if (name.equals("round")
        && arguments.size() == 2
        && Tree.isConstant(arguments.get(1), "INTEGER")) {
      return Tree.decimal(Tree.rename(call, name), Math.min(18, Tree.number(arguments.get(1))));
    }
    if (isExtract(call) && arguments.get(0).at("/literal/text").asText().equals("epoch")) {
      return Tree.decimal(call, 6);
    }
    if (name.equals("format") && !arguments.isEmpty()) {
      JsonNode[] items = arguments.stream().skip(1).map(Dialect::asText).toArray(JsonNode[]::new);
      return Tree.call("_format", arguments.get(0), Tree.call("list_value", items));
    }
    if (name.equals("generate_series")) {
      return Tree.call("unnest", Tree.rename(call, name).deepCopy().put("alias", ""));
    }
    return Tree.rename(call, name);
  }

  private static boolean isText(JsonNode node) {
    return Tree.isConstant(node, "STRING")
        || Set.of("_join", "_text").contains(Tree.function(node));
  }

  private static JsonNode asText(JsonNode node) {
    return isText(node) ? node : Tree.call("_text", node);
  }

  private static ObjectNode cast(ObjectNode cast) {
    String type = Tree.castType(cast);
    JsonNode value = cast.path("child");
    JsonNode modifiers = cast.at("/type_expr/children");
    if (Tree.isConstant(value, "NULL_LITERAL") && CASTS.containsKey(type)) {
      return Tree.cast(value, type.equals("pg_lsn") ? "UHUGEINT" : "VARCHAR");
    }
    if (CASTS.containsKey(type)) {
      ObjectNode converted = Tree.call(CASTS.getOrDefault(type, type), value);
      return modifiers.isEmpty() ? converted : Tree.call("left", converted, modifiers.get(0));
    }
    if (type.equals("list") && Tree.isConstant(value, "STRING")) {
      return cast.set("child", Tree.call("_array", value));
    }
    return switch (type) {
      case "xid" -> Tree.cast(value, "BIGINT");
      case "float" -> Tree.cast(value, "DOUBLE");
      case "decimal" -> modifiers.isEmpty() ? Tree.cast(value, "DOUBLE") : cast;
      case "_rounded" -> Tree.call("_interval", value, modifiers.path(0));
      case "timestamptz" ->
          modifiers.isEmpty() ? cast : Tree.call("_timestamptz", value, modifiers.get(0));
      default -> cast;
    };
  }

  /** Converts a string such as {@code '0/3000060'} that is compared with a WAL position. */
  private static void readLsnConstants(ObjectNode node) {
    List<JsonNode> operands = Tree.operands(node);
    boolean isOrdinaryCall =
        Tree.is(node, "FUNCTION")
            && !Set.of("-", "greatest", "least", "nullif").contains(Tree.function(node));
    if (!isOrdinaryCall && operands.stream().anyMatch(Dialect::isLsn)) {
      for (JsonNode operand : operands) {
        if (Tree.isConstant(operand, "STRING")) {
          ObjectNode converted = Tree.call("_lsn", operand.deepCopy());
          ((ObjectNode) operand).removeAll().setAll(converted);
        }
      }
    }
  }

  /** Types are unknown before binding, but all columns and functions of this type end alike. */
  private static boolean isLsn(JsonNode node) {
    return Tree.function(node).endsWith("_lsn")
        || Tree.last(node.path("column_names")).asText().endsWith("_lsn");
  }
}
