package dev.skew.monitoring.evidence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A set of names, which finds the one that a word misspells without comparing it with each. */
public final class Vocabulary {

  private static final int MAX_LENGTH = 120;

  private final Set<String> names;

  /**
   * Two words that differ by one edit share a form with at most one letter less. Never iterated.
   */
  private final Map<String, List<String>> byForm = new HashMap<>();

  public Vocabulary(Collection<String> names) {
    this.names = new TreeSet<>(names);
    for (String name : this.names) {
      forms(name).forEach(form -> byForm.computeIfAbsent(form, key -> new ArrayList<>()).add(name));
    }
  }

  public boolean contains(String word) {
    return names.contains(word);
  }

  /** Returns empty for one of the names, and for a word that resembles none. */
  public Optional<String> correct(String word) {
    if (names.isEmpty() || contains(word)) {
      return Optional.empty();
    }
    return forms(word).stream()
        .flatMap(form -> byForm.getOrDefault(form, List.of()).stream())
        .filter(name -> Spellings.isMisspelling(word, name))
        .findFirst();
  }

  private static List<String> forms(String word) {
    String plain = Spellings.plain(word);
    List<String> forms = new ArrayList<>(List.of(plain));
    for (int i = 0; i < plain.length() && plain.length() <= MAX_LENGTH; i++) {
      if (!Character.isDigit(plain.charAt(i))) {
        forms.add(plain.substring(0, i) + plain.substring(i + 1));
      }
    }
    return forms;
  }
}
