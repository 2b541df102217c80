package dev.skew.system.postgres.psql;

import dev.skew.kernel.text.BundledText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The views and functions of a server, as defined in this package's SQL files. */
final class Catalog {

  /** The end of the type of a column that is always null. */
  private static final String GAP = "not_simulated";

  /** Statements that give DuckDB the semantics of PostgreSQL. */
  private static final String SETTINGS =
      "SET default_null_order = 'postgres'; SET ieee_floating_point_ops = false";

  /**
   * One CREATE statement.
   *
   * @param kind table, view, macro or type
   */
  private record Definition(String kind, String text, List<Token> tokens) {}

  private static final SortedMap<String, Definition> DEFINITIONS = new TreeMap<>();

  static {
    for (Script.Item item :
        Script.split(
            BundledText.read(Catalog.class, "functions.sql")
                + BundledText.read(Catalog.class, "views.sql"))) {
      List<Token> tokens = Lexer.tokens(item.text());
      DEFINITIONS.put(
          tokens.get(2).value(), new Definition(tokens.get(1).value(), item.text(), tokens));
    }
  }

  private Catalog() {}

  /** The names of the definitions of these kinds that users can refer to. */
  static List<String> names(String... kinds) {
    return DEFINITIONS.entrySet().stream()
        .filter(each -> List.of(kinds).contains(each.getValue().kind()))
        .map(Map.Entry::getKey)
        .filter(name -> !name.startsWith("_"))
        .toList();
  }

  static boolean hasRelation(String name) {
    return names("table", "view").contains(name);
  }

  static boolean hasFunction(String name) {
    return names("macro").contains(name);
  }

  static Set<String> namesIn(List<Token> tokens) {
    return tokens.stream()
        .filter(Token::isName)
        .map(Token::value)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The script that defines what a query names, with the server's current state. */
  static String definitions(List<Token> query, Snapshot server) {
    StringJoiner script = new StringJoiner(";\n").add(SETTINGS);
    Set<String> names = namesIn(query);
    names.add("_text");
    query.forEach(token -> names.addAll(Dialect.macrosFor(token)));
    Set<String> seen = new TreeSet<>();
    names.forEach(name -> define(name, server, seen, script));
    return script.toString();
  }

  private static void define(String name, Snapshot server, Set<String> seen, StringJoiner script) {
    if (!seen.add(name)) {
      return;
    }
    server
        .fact(name)
        .ifPresent(value -> script.add("CREATE MACRO %s() AS %s".formatted(name, value)));
    Definition definition = DEFINITIONS.get(name);
    if (definition != null) {
      namesIn(definition.tokens()).forEach(used -> define(used, server, seen, script));
      script.add(definition.text());
      if (definition.kind().equals("table")) {
        Row.insert(name, server.rows(name)).ifPresent(script::add);
      }
    }
  }

  /** A notice about the columns without values that a query names. */
  static Optional<String> gaps(List<Token> query) {
    Set<String> names = namesIn(query);
    Set<String> gaps = new TreeSet<>();
    names.forEach(name -> addGaps(name, gaps, 1));
    gaps.retainAll(names);
    return gaps.isEmpty()
        ? Optional.empty()
        : Optional.of("NOTICE:  not simulated, and therefore null: " + String.join(", ", gaps));
  }

  private static void addGaps(String name, Set<String> gaps, int depth) {
    Definition definition = DEFINITIONS.get(name);
    for (int i = 3; definition != null && i < definition.tokens().size(); i++) {
      if (definition.tokens().get(i).text().endsWith(GAP)) {
        gaps.add(definition.tokens().get(i - 1).value());
      } else if (depth > 0 && definition.kind().equals("view")) {
        addGaps(definition.tokens().get(i).value(), gaps, depth - 1);
      }
    }
  }
}
