package dev.skew.rehearse.incident.impact;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds phrases, each of which has a meaning. {@code phrases.txt} describes their syntax.
 *
 * @param <T> the type of the meanings
 */
public final class PhraseMatcher<T> {

  private static final int KEY_LENGTH = 3;

  /** Alone, it matches any word. Before an element, it marks the value of the phrase. */
  private static final String ANY = "@";

  /** Skips as many words as the caller of {@link #find} allows, or fewer. */
  private static final String GAP = "~";

  // These match the two ends of the text, and consume no word.
  private static final String START = "START";
  private static final String END = "END";

  /** A word, which a phrase can name by its text or by its type. */
  public interface Token {
    String text();

    default String type() {
      return "";
    }
  }

  /**
   * A phrase in a text.
   *
   * @param words the positions of its words, without those in gaps
   * @param value the position of the word marked with {@code @}, or else of the first
   */
  public record Found<T>(T meaning, BitSet words, int value) {}

  private record Phrase<T>(T meaning, List<Element> elements) {}

  /** One position of a phrase, with the words and the beginnings of words that it accepts. */
  private record Element(
      Set<String> words, List<String> prefixes, boolean isOptional, boolean isValue) {

    boolean accepts(Token token) {
      return words.contains(token.text())
          || words.contains(token.type())
          || words.contains(ANY)
          || (!prefixes.isEmpty() && prefixes.stream().anyMatch(token.text()::startsWith));
    }
  }

  private final Map<String, List<String>> sets = new HashMap<>();

  /** The phrases by the first letters of the words with which they can begin. */
  private final Map<String, List<Phrase<T>>> byOpener = new HashMap<>();

  /** Adds words to a set, for the phrases that are added later. */
  public void define(String set, List<String> words) {
    sets.computeIfAbsent(set, absent -> new ArrayList<>()).addAll(words);
  }

  public boolean contains(String set, String word) {
    return sets.getOrDefault(set, List.of()).contains(word);
  }

  public void add(T meaning, String text) {
    Phrase<T> phrase =
        new Phrase<>(meaning, Stream.of(text.strip().split(" +")).map(this::element).toList());
    Set<String> keys = new TreeSet<>();
    for (Element element : phrase.elements()) {
      Stream.concat(element.words().stream(), element.prefixes().stream())
          .forEach(word -> keys.add(key(word)));
      if (!element.isOptional() && !element.words().contains(START)) {
        break;
      }
    }
    keys.forEach(key -> byOpener.computeIfAbsent(key, absent -> new ArrayList<>()).add(phrase));
  }

  private Element element(String part) {
    List<String> all = expand(part.replace("?", "").replaceFirst("^@(?=.)", "")).toList();
    return new Element(
        all.stream().filter(word -> !word.endsWith("*")).collect(Collectors.toSet()),
        all.stream().filter(word -> word.endsWith("*")).map(word -> word.replace("*", "")).toList(),
        part.endsWith("?"),
        part.startsWith(ANY));
  }

  private Stream<String> expand(String choices) {
    return Stream.of(choices.split("\\|"))
        .flatMap(
            word ->
                word.startsWith("$")
                    ? Objects.requireNonNull(sets.get(word), word).stream().flatMap(this::expand)
                    : Stream.of(word));
  }

  private static String key(String word) {
    return word.substring(0, Math.min(KEY_LENGTH, word.length()));
  }

  /**
   * The phrases in a text, from left to right.
   *
   * @param gap the number of words that a gap can skip from a position on
   */
  public List<Found<T>> find(List<? extends Token> tokens, IntUnaryOperator gap) {
    return new Search(tokens, gap).all();
  }

  /** Matches phrases in one text by backtracking. Only a match that succeeds sets its positions. */
  private final class Search {
    private final List<? extends Token> tokens;
    private final IntUnaryOperator gap;
    private final BitSet matched = new BitSet();
    private int value;

    Search(List<? extends Token> tokens, IntUnaryOperator gap) {
      this.tokens = tokens;
      this.gap = gap;
    }

    List<Found<T>> all() {
      List<Found<T>> all = new ArrayList<>();
      for (int i = 0; i < tokens.size(); i++) {
        for (String key : List.of(key(tokens.get(i).text()), key(tokens.get(i).type()), ANY)) {
          for (Phrase<T> phrase : byOpener.getOrDefault(key, List.of())) {
            matched.clear();
            value = i;
            if (matches(phrase.elements(), 0, i)) {
              all.add(new Found<>(phrase.meaning(), (BitSet) matched.clone(), value));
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
      if (element.words().contains(GAP)) {
        return IntStream.rangeClosed(position, position + gap.applyAsInt(position))
            .anyMatch(next -> matches(elements, index + 1, next));
      }
      if ((position == 0 && element.words().contains(START))
          || (position == tokens.size() && element.words().contains(END))) {
        return matches(elements, index + 1, position);
      }
      if (position < tokens.size()
          && element.accepts(tokens.get(position))
          && matches(elements, index + 1, position + 1)) {
        matched.set(position);
        value = element.isValue() ? position : value;
        return true;
      }
      return element.isOptional() && matches(elements, index + 1, position);
    }
  }
}
