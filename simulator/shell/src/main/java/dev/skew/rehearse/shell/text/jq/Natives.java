package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Strftime;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;

/** Functions written in Java, for exact integers, jq's number format and the simulated host. */
final class Natives {

  @FunctionalInterface
  interface Unary {
    JsonNode apply(JsonNode in) throws JsonQueryException;
  }

  @FunctionalInterface
  interface Binary {
    JsonNode apply(JsonNode in, JsonNode argument) throws JsonQueryException;
  }

  private Natives() {}

  static void add(Scope scope, String name, Unary function) {
    scope.addFunction(
        name,
        0,
        (caller, args, in, path, output, version) -> {
          Meter.current().budget().scan(Meter.current().size(in));
          output.emit(function.apply(in), null);
        });
  }

  private static void add(Scope scope, String name, Binary function) {
    scope.addFunction(
        name,
        1,
        (caller, args, in, path, output, version) ->
            args.get(0).apply(caller, in, value -> output.emit(function.apply(in, value), null)));
  }

  static void addTo(Scope root) {
    add(root, "tojson", in -> TextNode.valueOf(JsonText.COMPACT.of(in)));
    add(root, "tostring", in -> TextNode.valueOf(text(in)));
    add(root, "tonumber", Natives::toNumber);
    add(root, "_sort_by", (in, keys) -> grouped(in, keys, /* keepsGroups= */ false));
    add(root, "_group_by", (in, keys) -> grouped(in, keys, /* keepsGroups= */ true));
    add(
        root,
        "strftime",
        (in, format) -> {
          if (!in.isNumber()) {
            throw new JsonQueryException("strftime/1 requires a number of seconds");
          }
          return TextNode.valueOf(Strftime.format(format.asText(), in.asDouble()));
        });
  }

  static void addInputAndOutput(Scope scope, Invocation io, Iterator<JsonNode> inputs) {
    add(scope, "now", in -> DoubleNode.valueOf(io.nowSeconds()));
    add(scope, "debug", in -> logged(io, "[\"DEBUG:\"," + JsonText.COMPACT.of(in) + "]\n", in));
    add(scope, "stderr", in -> logged(io, text(in), in));
    add(scope, "halt", in -> halt(io, "", 0));
    add(scope, "halt_error", in -> halt(io, haltMessage(in), Jq.RUNTIME_ERROR));
    add(scope, "halt_error", (in, code) -> halt(io, haltMessage(in), code.asInt() & 0xff));
    add(
        scope,
        "input",
        in -> {
          if (!inputs.hasNext()) {
            throw new JsonQueryException("No more inputs");
          }
          return inputs.next();
        });
    scope.addFunction(
        "inputs",
        0,
        (caller, args, in, path, output, version) -> {
          while (inputs.hasNext()) {
            output.emit(inputs.next(), null);
          }
        });
  }

  static String text(JsonNode value) {
    return value.isTextual() ? value.asText() : JsonText.COMPACT.of(value);
  }

  private static String haltMessage(JsonNode value) {
    return text(value) + (value.isTextual() ? "" : "\n");
  }

  private static JsonNode logged(Invocation io, String message, JsonNode value) {
    io.printError(message);
    return value;
  }

  private static JsonNode halt(Invocation io, String message, int exitCode) {
    io.printError(message);
    io.setExitCode(exitCode);
    throw new Library.Halt();
  }

  private static JsonNode toNumber(JsonNode in) throws JsonQueryException {
    if (in.isNumber()) {
      return in;
    }
    String text = in.isTextual() ? in.asText().strip() : "";
    if (text.matches("[-+]?\\d{1,30}")) {
      return ExactOperator.integer(new BigInteger(text));
    }
    if (text.matches("[-+]?(?:(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?|Inf)|NaN")) {
      return DoubleNode.valueOf(Double.parseDouble(text.replace("Inf", "Infinity")));
    }
    throw new JsonQueryException("%s cannot be parsed as a number", in);
  }

  /** Sorts an array by an array of keys, and returns the groups or their elements. */
  private static JsonNode grouped(JsonNode in, JsonNode keys, boolean keepsGroups)
      throws JsonQueryException {
    if (!in.isArray()) {
      throw new JsonQueryException("%s cannot be sorted, as it is not an array", in);
    }
    Meter.current().budget().spend(Meter.current().size(keys));
    Map<JsonNode, ArrayNode> groups = new TreeMap<>(ExactOperator.ORDER);
    for (int i = 0; i < in.size(); i++) {
      groups
          .computeIfAbsent(keys.get(i), key -> JsonNodeFactory.instance.arrayNode())
          .add(in.get(i));
    }
    ArrayNode result = JsonNodeFactory.instance.arrayNode();
    groups.values().forEach(keepsGroups ? result::add : result::addAll);
    return result;
  }
}
