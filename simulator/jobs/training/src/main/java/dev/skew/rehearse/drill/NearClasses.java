package dev.skew.rehearse.drill;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Suggestions;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the fault classes that an unknown name may mean. It reads only that name, and never a
 * scenario, so a suggestion reveals nothing about a drill.
 */
final class NearClasses {

  private static final int MAX_SUGGESTIONS = 3;

  /** A class is suggested if it fits at least this fraction as well as the best one. */
  private static final double MIN_RELATIVE_FIT = 0.5;

  /** A term of a label counts this much more than one of an alias. */
  private static final double LABEL_WEIGHT = 2;

  /** Words that fit almost any fault. */
  private static final Set<String> VAGUE = Set.of("", "high", "no", "node", "of", "to", "too");

  private static final Map<String, String> SYNONYMS = readSynonyms(); // never iterated

  private record Candidate(String label, List<String> labelTerms, List<String> allTerms) {

    static Candidate of(FaultClass faultClass) {
      return new Candidate(
          faultClass.label(),
          terms(faultClass.label()),
          names(faultClass).flatMap(name -> terms(name).stream()).toList());
    }
  }

  private record Match(String label, double fit) {}

  private final List<FaultClass> classes = FaultTypes.classes();
  private final List<Candidate> candidates = classes.stream().map(Candidate::of).toList();

  /** The labels of the classes that a name may mean, the most likely first. */
  List<String> meantBy(String name) {
    List<String> terms = terms(name);
    List<String> corrected = terms.stream().allMatch(this::isKnown) ? List.of() : correctTypo(name);
    return corrected.isEmpty() ? bestMatches(terms) : corrected;
  }

  /** Whether a word is a part of the name of a class, or a synonym of one. */
  boolean isTerm(String word) {
    List<String> terms = terms(word);
    return terms.size() == 1 && isKnown(terms.get(0));
  }

  private boolean isKnown(String term) {
    return classesWith(term) > 0;
  }

  private List<String> correctTypo(String name) {
    List<String> known = classes.stream().flatMap(NearClasses::names).toList();
    return Suggestions.closest(name.toLowerCase(Locale.ROOT), known).stream()
        .flatMap(nearest -> classes.stream().filter(each -> names(each).anyMatch(nearest::equals)))
        .map(FaultClass::label)
        .toList();
  }

  private List<String> bestMatches(List<String> terms) {
    List<Match> matches =
        candidates.stream()
            .map(each -> new Match(each.label(), fit(each, terms)))
            .filter(each -> each.fit() > 0)
            .sorted(Comparator.comparingDouble(Match::fit).reversed())
            .toList();
    return matches.stream()
        .filter(each -> each.fit() >= MIN_RELATIVE_FIT * matches.get(0).fit())
        .limit(MAX_SUGGESTIONS)
        .map(Match::label)
        .toList();
  }

  /** A term that many classes share says little. A class fits better the more terms it has. */
  private double fit(Candidate candidate, List<String> terms) {
    List<String> shared = terms.stream().filter(candidate.allTerms()::contains).toList();
    double weight = 0;
    for (String term : shared) {
      weight += (candidate.labelTerms().contains(term) ? LABEL_WEIGHT : 1) / classesWith(term);
    }
    return weight * shared.size();
  }

  private long classesWith(String term) {
    return candidates.stream().filter(each -> each.allTerms().contains(term)).count();
  }

  private static Stream<String> names(FaultClass faultClass) {
    return Stream.concat(Stream.of(faultClass.label()), faultClass.aliases().stream());
  }

  /** The words of a name such as {@code bad_deploys} or {@code BadDeploy}, in their usual form. */
  private static List<String> terms(String name) {
    return Arrays.stream(name.split("[^\\p{Alnum}]+|(?<=\\p{Lower})(?=\\p{Upper})"))
        .map(NearClasses::singular)
        .map(word -> SYNONYMS.getOrDefault(word, word))
        .filter(term -> !VAGUE.contains(term))
        .distinct()
        .toList();
  }

  private static String singular(String word) {
    return word.toLowerCase(Locale.ROOT)
        .replaceFirst("(?<=..)ies$", "y")
        .replaceFirst("(?<=..[^s])s$", "");
  }

  private static Map<String, String> readSynonyms() {
    Map<String, String> synonyms = new HashMap<>();
    for (String line : BundledText.lines(NearClasses.class, "claim-synonyms.txt")) {
      List<String> words = Arrays.stream(line.split(" ")).map(NearClasses::singular).toList();
      words.forEach(word -> synonyms.put(word, words.get(0)));
    }
    return synonyms;
  }
}
