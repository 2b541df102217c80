package dev.skew.system.postgres.psql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of functions that change a server. The SQL engine cannot make them, so the query
 * selects their arguments instead, and the calls follow for exactly the rows of its result.
 */
final class AdminCalls {

  private static final int MAX_CALLS = 2_000;

  /** How a column uses its calls. Each has a macro that returns a struct with the same name. */
  enum Use {
    VALUE,
    /** The calls within {@code count()}, in an extra column that is not shown. */
    COUNT,
    /** The fields of the result are columns, as in {@code SELECT * FROM function()}. */
    FIELDS;

    String macro() {
      return "_call_" + name().toLowerCase(Locale.ROOT);
    }

    static Optional<Use> ofType(String type) {
      return Stream.of(values())
          .filter(use -> type.equals("STRUCT(" + use.macro() + " VARCHAR)"))
          .findFirst();
    }
  }

  private record Pending(String function, List<String> arguments, Consumer<String> result) {}

  private final Session session;
  private final List<Pending> pending = new ArrayList<>();

  private AdminCalls(Session session) {
    this.session = session;
  }

  /** Replaces the calls in the outermost select list. */
  static void mark(JsonNode query, Function<JsonNode, String> titles) {
    if (!(query.path("select_list") instanceof ArrayNode items)) {
      return;
    }
    JsonNode source = query.at("/from_table/function");
    if (isCall(source) && items.size() == 1 && Tree.is(items.get(0), "STAR")) {
      items.set(0, marker(Use.FIELDS, source).put("alias", Tree.function(source)));
      ((ObjectNode) query).set("from_table", Tree.node("EMPTY"));
    }
    List<JsonNode> counted = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      JsonNode item = items.get(i);
      String title = Tree.alias(item).isEmpty() ? titles.apply(item) : Tree.alias(item);
      if (isCall(item)) {
        items.set(i, marker(Use.VALUE, item).put("alias", title));
      } else if (!query.hasNonNull("having")) {
        markCounts(item, counted);
      }
    }
    items.addAll(counted);
  }

  /** These functions return null only for a null argument, so that can be counted instead. */
  private static void markCounts(JsonNode node, List<JsonNode> markers) {
    JsonNode call = node.at("/arguments/0/expression");
    if (Tree.is(node, "FUNCTION") && Tree.function(node).equals("count") && isCall(call)) {
      if (!node.hasNonNull("filter") && !node.path("distinct").asBoolean()) {
        markers.add(marker(Use.COUNT, call.deepCopy()));
        JsonNode argument =
            Tree.arguments(call).stream().findFirst().orElse(Tree.constant("INTEGER", 1));
        ((ObjectNode) node.at("/arguments/0")).set("expression", argument);
      }
    } else if (!Tree.is(node, "SUBQUERY")) {
      node.forEach(child -> markCounts(child, markers));
    }
  }

  private static boolean isCall(JsonNode node) {
    return AdminFunctions.has(Tree.function(node));
  }

  private static ObjectNode marker(Use use, JsonNode call) {
    AdminFunctions.checkArguments(Tree.function(call), Tree.arguments(call).size());
    List<JsonNode> parts = new ArrayList<>(List.of(Tree.constant("STRING", Tree.function(call))));
    Tree.arguments(call).forEach(argument -> parts.add(Tree.call("_text", argument)));
    return Tree.call(use.macro(), Tree.call("list_value", parts.toArray(JsonNode[]::new)));
  }

  static SqlError misplaced(String function) {
    return new SqlError(function + "() is not simulated in this position")
        .hint("Use SELECT %s(...) FROM ... WHERE ..., or count(%1$s(...)).".formatted(function));
  }

  /**
   * Makes the calls in a result, and continues with their values in place.
   *
   * @param uses the uses, by the index of the column
   */
  static Turn run(
      Session session, Result result, SortedMap<Integer, Use> uses, Function<Result, Turn> then) {
    AdminCalls calls = new AdminCalls(session);
    for (List<@Nullable String> row : result.rows()) {
      uses.keySet().forEach(column -> calls.read(row, column));
    }
    if (calls.pending.size() > MAX_CALLS) {
      throw new SqlError("a statement is limited to " + MAX_CALLS + " such calls in Skew");
    }
    int shown = result.columns().size() - Collections.frequency(uses.values(), Use.COUNT);
    return calls.next(
        () ->
            then.apply(
                uses.containsValue(Use.FIELDS)
                    ? AdminFunctions.fields(result)
                    : result.first(shown)));
  }

  /** A cell holds a JSON array of calls. A call with a null argument is not made. */
  private void read(List<@Nullable String> row, int column) {
    for (JsonNode call : parse(row.get(column))) {
      List<String> words = new ArrayList<>();
      call.forEach(word -> words.add(word.textValue()));
      if (!words.contains(null) && AdminFunctions.has(call.path(0).asText())) {
        pending.add(
            new Pending(
                words.get(0), words.subList(1, words.size()), value -> row.set(column, value)));
      }
    }
    row.set(column, null);
  }

  private static JsonNode parse(@Nullable String json) {
    try {
      return JsonText.mapper().readTree(json == null ? "[]" : json);
    } catch (JsonProcessingException e) {
      throw new SqlError("invalid call: " + json);
    }
  }

  /** Makes all calls of the next function, so that one operator action can cover them. */
  private Turn next(Supplier<Turn> then) {
    if (pending.isEmpty()) {
      return then.get();
    }
    String function = pending.get(0).function();
    List<Pending> batch =
        pending.stream().filter(each -> each.function().equals(function)).toList();
    pending.removeIf(each -> each.function().equals(function));
    return new AdminFunctions(session)
        .call(
            function,
            batch.stream().map(Pending::arguments).toList(),
            values -> {
              for (int i = 0; i < batch.size(); i++) {
                batch.get(i).result().accept(values.get(i));
              }
              return next(then);
            });
  }
}
