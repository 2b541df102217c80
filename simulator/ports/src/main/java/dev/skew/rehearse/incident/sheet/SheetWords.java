package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.BundledText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tables {@code words.txt} and {@code units.txt}. */
final class SheetWords {
  private static final int MAX_WORD = 64;

  /** Grafana scales any rate, as in "1.2K req/s". */
  private static final Pattern SCALED = Pattern.compile("(k|mil|m) ?(.{3,})");

  /**
   * A unit as written.
   *
   * @param base empty for a plain number
   * @param factor converts a value to the base unit, or a percentage to a fraction
   */
  record Unit(String base, double factor) {
    static final Unit NONE = new Unit("", 1);
  }

  private static final Map<String, List<Pattern>> WORDS = new TreeMap<>();
  private static final List<Map.Entry<Pattern, Unit>> UNITS = new ArrayList<>();

  static {
    for (String line : BundledText.lines(SheetWords.class, "words.txt")) {
      String[] cells = line.split(" +", 2);
      WORDS.computeIfAbsent(cells[0], kind -> new ArrayList<>()).add(Pattern.compile(cells[1]));
    }
    for (String line : BundledText.lines(SheetWords.class, "units.txt")) {
      String[] cells = line.split(" +", 3);
      Unit unit = new Unit(cells[0].replace("-", ""), Double.parseDouble(cells[1]));
      UNITS.add(Map.entry(Pattern.compile(cells[2]), unit));
    }
  }

  private SheetWords() {}

  /** Whether a word in lowercase is of one of the kinds. */
  static boolean is(String word, String... kinds) {
    return word.length() <= MAX_WORD
        && Stream.of(kinds)
            .flatMap(kind -> WORDS.getOrDefault(kind, List.of()).stream())
            .anyMatch(each -> each.matcher(word).matches());
  }

  /** The value of the most specific label of a kind; empty if there is none. */
  static String value(Map<String, String> labels, String kind) {
    return WORDS.getOrDefault(kind, List.of()).stream()
        .flatMap(each -> labels.keySet().stream().filter(each.asMatchPredicate()))
        .map(key -> labels.getOrDefault(key, ""))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  static Optional<Unit> unit(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    Optional<Unit> plain = spelled(lower);
    Matcher scaled = SCALED.matcher(lower);
    if (plain.isPresent() || !scaled.matches()) {
      return plain;
    }
    double factor = scaled.group(1).equals("k") ? 1e3 : 1e6;
    return spelled(scaled.group(2))
        .filter(rate -> rate.base.equals("/s"))
        .map(rate -> new Unit(rate.base, factor * rate.factor));
  }

  private static Optional<Unit> spelled(String lower) {
    return UNITS.stream()
        .filter(each -> each.getKey().matcher(lower).matches())
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
