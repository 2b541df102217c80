package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.BundledText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the phrases of {@code window.txt} and of {@code phrases.txt}, which describes their syntax.
 */
final class Phrases {

  private static final int GAP = 4;
  private static final int PREFIX = 3;
  private static final String ANY = "@";

  /** The phrases by their first word, its type or its first letters. */
  private static final Map<String, List<Phrase>> BY_OPENER = load();

  /**
   * A phrase in a sentence.
   *
   * @param words the positions of its words, without those in gaps
   * @param value the word marked with {@code @}, or else the first
   */
  record Match(Cue cue, BitSet words, Word value) {
    int from() {
      return words.nextSetBit(0);
    }

    int to() {
      return words.length();
    }
  }

  private record Phrase(Cue cue, List<Element> elements) {}

  private record Element(
      Set<String> words, List<String> prefixes, boolean isOptional, boolean isValue) {

    boolean accepts(Word word) {
      return words.contains(word.text())
          || words.contains(word.type())
          || words.contains(ANY)
          || (!prefixes.isEmpty() && prefixes.stream().anyMatch(word.text()::startsWith));
    }
  }

  private final List<Word> words;
  private final BitSet matched = new BitSet();
  private int value;

  private Phrases(List<Word> words) {
    this.words = words;
  }

  private static Map<String, List<Phrase>> load() {
    Map<String, List<String>> sets = new HashMap<>();
    Map<String, List<Phrase>> index = new HashMap<>();
    Cue cue = Cue.IGNORED;
    List<String> lines = new ArrayList<>(BundledText.lines(Phrases.class, "phrases.txt"));
    lines.addAll(BundledText.lines(Phrases.class, "window.txt"));
    for (String line : lines) {
      List<String> parts = List.of(line.split(" +"));
      if (line.startsWith("[")) {
        cue =
            Cue.valueOf(line.replaceAll("[\\[\\]]", "").replace('-', '_').toUpperCase(Locale.ROOT));
      } else if (parts.contains("=")) {
        sets.computeIfAbsent(parts.get(0), name -> new ArrayList<>()).add(parts.get(2));
      } else {
        Phrase phrase = new Phrase(cue, parts.stream().map(part -> element(part, sets)).toList());
        Element first = phrase.elements().get(0);
        Stream.concat(first.words().stream(), first.prefixes().stream().map(Phrases::opener))
            .distinct()
            .forEach(key -> index.computeIfAbsent(key, any -> new ArrayList<>()).add(phrase));
      }
    }
    return index;
  }

  private static Element element(String part, Map<String, List<String>> sets) {
    List<String> all = expand(part.replaceAll("^@(?=.)|\\?$", ""), sets).toList();
    return new Element(
        all.stream().filter(word -> !word.endsWith("*")).collect(Collectors.toSet()),
        all.stream().filter(word -> word.endsWith("*")).map(word -> word.replace("*", "")).toList(),
        part.endsWith("?"),
        part.startsWith(ANY));
  }

  private static Stream<String> expand(String choices, Map<String, List<String>> sets) {
    return Stream.of(choices.split("\\|"))
        .flatMap(
            word ->
                word.startsWith("$")
                    ? expand(String.join("|", Objects.requireNonNull(sets.get(word), word)), sets)
                    : Stream.of(word));
  }

  private static String opener(String word) {
    return word.substring(0, Math.min(PREFIX, word.length())) + "*";
  }

  /** The phrases of a sentence that are not negated, hypothetical or part of another. */
  static List<Match> find(String sentence) {
    Phrases phrases = new Phrases(Word.split(sentence));
    List<Match> all = phrases.all();
    BitSet negations = new BitSet();
    int hypothesis = sentence.endsWith("?") ? -1 : Integer.MAX_VALUE;
    for (Match match : all) {
      if (match.cue() == Cue.NEGATION) {
        negations.or(match.words());
      } else if (match.cue() == Cue.HYPOTHESIS) {
        hypothesis = Math.min(hypothesis, match.from());
      }
    }
    int limit = hypothesis;
    return all.stream()
        .filter(m -> !m.cue().isClaim() || (m.to() <= limit && !phrases.isNegated(m, negations)))
        .filter(match -> all.stream().noneMatch(outer -> hides(outer, match)))
        .toList();
  }

  private static boolean hides(Match outer, Match inner) {
    return outer.from() < inner.to() && inner.to() <= outer.to() && outer.cue().hides(inner.cue());
  }

  private boolean isNegated(Match match, BitSet negations) {
    for (int i = match.to() - 1; i >= Math.max(0, match.from() - GAP); i--) {
      Word word = words.get(i);
      if (i < match.from() && (word.endsClause() || Set.of("and", ":").contains(word.text()))) {
        return false;
      }
      if (negations.get(i) && !match.words().get(i)) {
        return true;
      }
    }
    return false;
  }

  private List<Match> all() {
    List<Match> all = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      Word word = words.get(i);
      for (String key :
          List.of(word.text(), word.type(), opener(word.text()), ANY, i == 0 ? "START" : "")) {
        for (Phrase phrase : BY_OPENER.getOrDefault(key, List.of())) {
          matched.clear();
          value = i;
          if (matches(phrase.elements(), 0, i)) {
            all.add(new Match(phrase.cue(), (BitSet) matched.clone(), words.get(value)));
          }
        }
      }
    }
    return all;
  }

  private boolean matches(List<Element> elements, int index, int position) {
    if (index == elements.size()) {
      return true;
    }
    Element element = elements.get(index);
    boolean isEnd = position == words.size();
    if (element.words().contains("~")) {
      for (int next = position; next <= position + GAP; next++) {
        if (matches(elements, index + 1, next)) {
          return true;
        }
        if (next == words.size() || words.get(next).endsClause()) {
          break;
        }
      }
      return false;
    }
    if ((position == 0 && element.words().contains("START"))
        || (isEnd && element.words().contains("END"))) {
      return matches(elements, index + 1, position);
    }
    if (!isEnd
        && element.accepts(words.get(position))
        && matches(elements, index + 1, position + 1)) {
      matched.set(position);
      value = element.isValue() ? position : value;
      return true;
    }
    return element.isOptional() && matches(elements, index + 1, position);
  }
}
