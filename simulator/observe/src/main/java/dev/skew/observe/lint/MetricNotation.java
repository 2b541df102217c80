package dev.skew.observe.lint;

import static dev.skew.kernel.Checks.check;

import dev.skew.observe.lint.KnownMetric.Label;
import dev.skew.observe.lint.KnownMetric.Property;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the notation of {@link MetricFacts#knownMetrics}, which is part of the API for extensions.
 */
final class MetricNotation {
  /** The type of an entry that says only that a metric exists. */
  private static final String REAL = "real";

  /** The type of an entry for a metric that once existed. */
  private static final String GONE = "gone";

  private MetricNotation() {}

  /**
   * Adds the entries of a text. A later entry replaces an earlier one, unless its type is {@code
   * real}.
   */
  static void read(String text, Map<String, KnownMetric> into) {
    for (String entry : text.replaceAll("\\R +", " ").lines().toList()) {
      if (!entry.isBlank() && !entry.startsWith("#")) {
        readEntry(entry, into);
      }
    }
  }

  private static void readEntry(String entry, Map<String, KnownMetric> into) {
    String[] parts = entry.split(" -- ", 2);
    String remark = parts.length > 1 ? parts[1].strip() : "";
    List<String> words = List.of(parts[0].strip().split(" +"));
    check(words.size() > 1, "a known metric needs a type, got %s", entry);
    String pattern = words.get(0);
    String type = words.get(1);
    List<String> facts = words.subList(2, words.size());
    Map<String, Label> labels = labels(facts);
    for (String name : names(pattern)) {
      if (!type.equals(REAL) || !into.containsKey(name)) {
        into.put(
            name, metric(type, labels, new TraitNotation(facts, choiceIn(name, pattern)), remark));
      }
    }
  }

  private static KnownMetric metric(
      String type, Map<String, Label> labels, TraitNotation written, String remark) {
    KnownMetric metric =
        new KnownMetric(
            KnownMetric.Type.UNKNOWN, labels, written.properties(), written.traits(remark), remark);
    return type.equalsIgnoreCase(REAL) || type.equalsIgnoreCase(GONE)
        ? metric.with(Property.OTHER_LABELS)
        : metric.as(KnownMetric.Type.valueOf(type.toUpperCase(Locale.ROOT)));
  }

  /** The part of a name that the braces of its pattern stand for; empty without braces. */
  private static String choiceIn(String name, String pattern) {
    int open = pattern.indexOf('{');
    int suffixLength = pattern.length() - pattern.lastIndexOf('}') - 1;
    return open < 0 ? "" : name.substring(open, name.length() - suffixLength);
  }

  private static Map<String, Label> labels(List<String> facts) {
    Map<String, Label> labels = new TreeMap<>();
    for (String word : facts) {
      if (!word.startsWith(TraitNotation.PREFIX)) {
        String[] parts = word.split("=", 2);
        labels.put(
            parts[0].replaceAll("[?!]", ""), label(parts[0], parts.length > 1 ? parts[1] : ""));
      }
    }
    return labels;
  }

  private static Label label(String name, String values) {
    boolean isOptional = name.contains("?");
    if (name.endsWith("!")) {
      String[] parts = (values + ";").split(";", -1);
      return new Label(isOptional, values(parts[1]), Set.of(), new TreeSet<>(values(parts[0])), "");
    }
    String usual = values.split(";", 2)[0];
    return new Label(
        isOptional,
        values(usual),
        new LinkedHashSet<>(values(values.replace(';', '|'))),
        Set.of(),
        usual.replace("|", ", ").replace("..", " to "));
  }

  private static List<String> values(String text) {
    List<String> values = new ArrayList<>();
    for (String value : text.split("\\|", -1)) {
      String[] ends = value.split("\\.\\.", 2);
      if (ends.length == 2) {
        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]))
            .forEach(each -> values.add(String.valueOf(each)));
      } else if (!value.isEmpty()) {
        values.add(value);
      }
    }
    return values;
  }

  /** Expands braces as a shell does. */
  private static List<String> names(String pattern) {
    int open = pattern.indexOf('{');
    if (open < 0) {
      return List.of(pattern);
    }
    int close = pattern.indexOf('}', open);
    return Stream.of(pattern.substring(open + 1, close).split(",", -1))
        .flatMap(
            each ->
                names(pattern.substring(0, open) + each + pattern.substring(close + 1)).stream())
        .toList();
  }
}
