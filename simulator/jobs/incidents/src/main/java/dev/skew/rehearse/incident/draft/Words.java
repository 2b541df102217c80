package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.incident.impact.PhraseMatcher;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sets of words, and the named phrases of {@code words.txt}. */
final class Words {

  private static final PhraseMatcher<String> PHRASES = load();

  private Words() {}

  private static PhraseMatcher<String> load() {
    PhraseMatcher<String> matcher = new PhraseMatcher<>();
    for (String line : BundledText.lines(Words.class, "words.txt")) {
      List<String> parts = List.of(line.split(" = |: |;"));
      if (line.startsWith("$")) {
        matcher.define(parts.get(0), parts.subList(1, parts.size()));
      } else {
        parts.stream().skip(1).forEach(phrase -> matcher.add(parts.get(0), phrase));
      }
    }
    return matcher;
  }

  /** The names of the phrases in a text, and the positions of the words that they are about. */
  static Map<String, BitSet> find(List<RowToken> tokens) {
    Map<String, BitSet> places = new HashMap<>();
    for (var found : PHRASES.find(tokens, position -> 0)) {
      places.computeIfAbsent(found.meaning(), absent -> new BitSet()).set(found.value());
    }
    return places;
  }

  static boolean is(String name, String word) {
    return find(List.of(RowToken.of(word))).containsKey(name);
  }

  /** The words of a text, for lookups only: their order is unspecified. */
  static Set<String> of(String spaced) {
    return Set.copyOf(List.of(spaced.strip().split("\\s+")));
  }
}
