package dev.skew.training.maturity;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A team's self-assessment.
 *
 * @param points the points, from 0 to 5; items may be omitted
 */
public record Answers(Map<Item, Integer> points) {

  /** No answers. */
  public static final Answers NONE = new Answers(Map.of());

  /** The meaning of each score, from 0. */
  public static final List<String> SCALE =
      List.of(
          "not implemented",
          "understood, but not implemented",
          "implemented for one system",
          "implemented for critical systems",
          "implemented for all systems",
          "implemented for all systems and tested in the last three months");

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a self-assessment", "items such as playbooks, each with 0 to 5 points");

  public Answers {
    Map<Item, Integer> sorted = new EnumMap<>(Item.class);
    sorted.putAll(points);
    points = Collections.unmodifiableMap(sorted);
  }

  /**
   * Parses answers, one line per item: {@code playbooks: 3}.
   *
   * @param file its name, for messages
   * @throws BadFileException with every problem
   */
  public static Answers read(String file, String text) throws BadFileException {
    return YamlValue.parse(file, text, KIND, Answers::of);
  }

  private static Answers of(YamlValue root) {
    Map<String, YamlValue> given =
        root.fields(Stream.of(Item.values()).map(Item::label).toArray(String[]::new));
    Map<Item, Integer> points = new EnumMap<>(Item.class);
    for (Item item : Item.values()) {
      YamlValue value = given.get(item.label());
      if (value != null) {
        points.put(item, points(value));
      }
    }
    return new Answers(points);
  }

  private static int points(YamlValue value) {
    String text = value.text();
    if (text.matches("[0-5]")) {
      return Integer.parseInt(text);
    }
    value.reject("must be a score from 0 (" + SCALE.get(0) + ") to 5, got " + text);
    return 0;
  }
}
