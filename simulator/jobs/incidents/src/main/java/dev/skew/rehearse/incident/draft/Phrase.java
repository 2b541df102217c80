package dev.skew.rehearse.incident.draft;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A sequence of words with alternatives and gaps. {@code vocabulary.txt} describes the syntax. */
final class Phrase {

  private static final int GAP = 3;

  /** An element without words is a gap. */
  private record Element(Set<String> words, List<String> prefixes, boolean isOptional) {

    boolean isGap() {
      return words.isEmpty() && prefixes.isEmpty();
    }

    boolean accepts(String word) {
      return words.contains(word)
          || (!prefixes.isEmpty() && prefixes.stream().anyMatch(word::startsWith));
    }
  }

  private final List<Element> elements = new ArrayList<>();

  Phrase(String text, Map<String, List<String>> sets) {
    for (String part : text.strip().split(" +", -1)) {
      List<String> words =
          part.equals("~") ? List.of() : expand(List.of(part.replace("?", "").split("\\|")), sets);
      elements.add(
          new Element(
              words.stream().filter(word -> !word.endsWith("*")).collect(Collectors.toSet()),
              words.stream()
                  .filter(word -> word.endsWith("*"))
                  .map(word -> word.replace("*", ""))
                  .toList(),
              part.endsWith("?")));
    }
  }

  /** Replaces each {@code $name} with the words of its set. */
  private static List<String> expand(List<String> words, Map<String, List<String>> sets) {
    return words.stream()
        .flatMap(
            word ->
                word.startsWith("$")
                    ? expand(Objects.requireNonNull(sets.get(word), word), sets).stream()
                    : Stream.of(word))
        .toList();
  }

  /** The words and prefixes with which a match can begin. */
  Set<String> openers() {
    Set<String> openers = new TreeSet<>();
    for (Element element : elements) {
      openers.addAll(element.words());
      openers.addAll(element.prefixes());
      if (!element.isOptional() && !element.words().contains("START")) {
        break;
      }
    }
    return openers;
  }

  /** The positions of the words that match from a position on, without those in gaps. */
  Optional<BitSet> match(Clause clause, int position) {
    BitSet matched = new BitSet();
    return matches(clause, 0, position, matched) ? Optional.of(matched) : Optional.empty();
  }

  /** "On db-1" does not count toward a gap. */
  private static boolean namesHost(Clause clause, int position) {
    return clause.word(position + 1).equals(RowToken.HOST)
        || clause.word(position + 2).equals(RowToken.HOST);
  }

  private boolean matches(Clause clause, int index, int position, BitSet matched) {
    if (index == elements.size()) {
      return true;
    }
    Element element = elements.get(index);
    if (element.isGap()) {
      return IntStream.rangeClosed(position, position + GAP + (namesHost(clause, position) ? 2 : 0))
          .anyMatch(next -> matches(clause, index + 1, next, matched));
    }
    if ((position == 0 && element.accepts("START"))
        || (position == clause.tokens().size() && element.accepts("END"))) {
      return matches(clause, index + 1, position, matched);
    }
    if (element.accepts(clause.word(position))
        && matches(clause, index + 1, position + 1, matched)) {
      matched.set(position);
      return true;
    }
    return element.isOptional() && matches(clause, index + 1, position, matched);
  }
}
