package dev.skew.system.postgres.psql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads and builds the nodes of DuckDB's syntax trees. */
final class Tree {

  private Tree() {}

  static boolean is(JsonNode node, String type) {
    return node.path("type").asText().equals(type);
  }

  static boolean isConstant(JsonNode node, String kind) {
    return node.at("/literal/kind").asText().equals(kind);
  }

  static int number(JsonNode constant) {
    return constant.at("/literal/text").asInt();
  }

  static String alias(JsonNode node) {
    return node.path("alias").asText();
  }

  /** The name of the function or operator; empty for other nodes. */
  static String function(JsonNode node) {
    return node.path("function_name").asText();
  }

  static String castType(JsonNode cast) {
    return cast.at("/type_expr/type_name").asText().toLowerCase(Locale.ROOT);
  }

  static JsonNode last(JsonNode array) {
    return array.path(array.size() - 1);
  }

  static List<JsonNode> arguments(JsonNode call) {
    List<JsonNode> arguments = new ArrayList<>();
    call.path("arguments").forEach(argument -> arguments.add(argument.path("expression")));
    return arguments;
  }

  /** The operands of a call, a comparison or an operator such as IN. */
  static List<JsonNode> operands(JsonNode node) {
    List<JsonNode> operands = arguments(node);
    node.path("children").forEach(operands::add);
    Stream.of("left", "right", "input", "lower", "upper").map(node::path).forEach(operands::add);
    return operands;
  }

  static ObjectNode node(String type) {
    return JsonNodeFactory.instance.objectNode().put("type", type);
  }

  static ObjectNode unqualified(ObjectNode node, String name) {
    node.putObject("qualified_name").putArray("path").add(name);
    return node;
  }

  static ObjectNode rename(ObjectNode call, String name) {
    return unqualified(call.put("function_name", name).put("schema", ""), name);
  }

  static ObjectNode call(String name, JsonNode... arguments) {
    ObjectNode call = rename(node("FUNCTION").put("class", "FUNCTION"), name);
    call.set("order_bys", node("ORDER_MODIFIER"));
    ArrayNode list = call.putArray("arguments");
    Stream.of(arguments).forEach(each -> list.addObject().set("expression", each));
    return call;
  }

  static ObjectNode constant(String kind, Object text) {
    ObjectNode constant = node("VALUE_CONSTANT").put("class", "CONSTANT");
    constant.putObject("literal").put("kind", kind).put("text", text.toString());
    return constant;
  }

  static ObjectNode cast(JsonNode value, String type) {
    ObjectNode cast = node("OPERATOR_CAST").put("class", "CAST").set("child", value);
    return cast.set(
        "type_expr", unqualified(node("TYPE").put("class", "TYPE").put("type_name", type), type));
  }

  /** A cast to a number with this many decimals. */
  static ObjectNode decimal(JsonNode value, int scale) {
    ObjectNode cast = cast(value, "DECIMAL");
    cast.withArray("/type_expr/children")
        .add(constant("INTEGER", 38))
        .add(constant("INTEGER", Math.max(0, scale)));
    return cast;
  }

  /** A SELECT of one value. */
  static ObjectNode select(JsonNode item) {
    ObjectNode select = node("SELECT_NODE").put("aggregate_handling", "STANDARD_HANDLING");
    select.putObject("cte_map");
    select.putArray("select_list").add(item);
    return select.set("from_table", node("EMPTY"));
  }
}
