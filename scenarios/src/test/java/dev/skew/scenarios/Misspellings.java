package dev.skew.scenarios;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlEdit;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Misspells each name that a scenario's timeline, remedies and expectations refer to. */
final class Misspellings {

  /** The text of a scenario with one wrong name. */
  record Misspelled(String description, String text) {}

  private static final List<String> SECTIONS = List.of("timeline", "remedies", "expect");
  private static final Set<String> NAME_KEYS =
      Set.of("after", "alert", "event", "invariant", "measure", "workload");
  private static final Set<String> COMMAND_KEYS = Set.of("fault", "command", "run");

  private static final Pattern WHOLE = Pattern.compile("^([A-Za-z].*)$");
  private static final Pattern NAME_IN_COMMAND =
      Pattern.compile(
          "--(?:nodes?|peers|source|donor|service|edge|workload|keyspace|region|role|id|unit)"
              + " '?([a-z][\\w:-]*)");

  /** A metric name, which has an underscore and is neither a function nor a label, or a value. */
  private static final Pattern NAME_IN_QUERY =
      Pattern.compile(
          "(?<![\\w\"])(?!le\\b)([a-z]+_[\\w:]+|up)(?=\\s*(?:[{\\[]|$))|[\\w] ?=\"(\\w[^\"]*)\"");

  private final List<Misspelled> found = new ArrayList<>();

  private Misspellings() {}

  static List<Misspelled> of(String text) {
    YamlTree.Kind kind = new YamlTree.Kind("a scenario", "a key");
    YamlValue root = Objects.requireNonNull(YamlValue.read(text, kind, new Problems("scenario")));
    Misspellings misspellings = new Misspellings();
    for (String section : SECTIONS) {
      root.itemsAt(section).forEach(item -> misspellings.visit(section, "", item));
    }
    return misspellings.found;
  }

  private void visit(String key, String parentKey, YamlValue value) {
    if (value.isMap()) {
      value.peekEntries().forEach((name, child) -> visit(name, key, child));
    } else if (value.isList()) {
      value.items().forEach(item -> visit(key, parentKey, item));
    } else if (NAME_KEYS.contains(key) || parentKey.equals("where")) {
      misspell(value, WHOLE);
    } else if (COMMAND_KEYS.contains(key)) {
      misspell(value, NAME_IN_COMMAND);
    } else if (key.equals("metric")) {
      misspell(value, NAME_IN_QUERY);
    }
  }

  /** Doubles the first letter of each match. */
  private void misspell(YamlValue scalar, Pattern names) {
    String text = scalar.text();
    Matcher name = names.matcher(text);
    while (name.find()) {
      int start = name.start(name.start(1) >= 0 ? 1 : 2);
      String wrong = text.substring(0, start + 1) + text.substring(start);
      found.add(
          new Misspelled("line " + scalar.line() + ": " + wrong, YamlEdit.set(scalar, wrong)));
    }
  }
}
