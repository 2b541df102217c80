package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * How often a document names each system, by which words, and with which size. {@link
 * SystemTerms#DATABASE} counts as a system of its own until it is named or dropped.
 */
final class NamedSystems {

  /** The mentions of each system, in the order of the first mention, which breaks ties. */
  private final Map<String, Integer> mentions = new LinkedHashMap<>();

  /** The system that stands in for each product that is not simulated. */
  private final Map<String, String> standIns = new TreeMap<>();

  private final Set<String> inCurrentRow = new LinkedHashSet<>();
  private final Map<String, Integer> rows = new HashMap<>(); // never iterated
  private final Set<String> words = new HashSet<>(); // never iterated
  private final Map<String, Integer> statedSizes = new HashMap<>(); // never iterated
  private Optional<Integer> sizeWithoutSystem = Optional.empty();

  /** Counts a mention of a system or of one of its hosts. */
  void count(String system) {
    mentions.merge(system, 1, Integer::sum);
    inCurrentRow.add(system);
  }

  void endRow() {
    inCurrentRow.forEach(system -> rows.merge(system, 1, Integer::sum));
    inCurrentRow.clear();
  }

  /** Adds a system in the last place, unless it is known. */
  void addUncounted(String system) {
    mentions.putIfAbsent(system, 0);
  }

  /** Notes a word by which the document refers to a system. */
  void addWord(String word, String system) {
    words.add(word);
    if (SystemTerms.findOrDatabase(each -> each.words(Setting.STAND_INS).contains(word))
        .isPresent()) {
      standIns.put(word, system);
    }
  }

  /** Notes the size of a cluster. The first size of each system is kept. */
  void addSize(Optional<String> system, int size) {
    if (system.isPresent()) {
      statedSizes.putIfAbsent(system.get(), size);
    } else if (sizeWithoutSystem.isEmpty()) {
      sizeWithoutSystem = Optional.of(size);
    }
  }

  /** Attributes everything about "the database" to a system. */
  void nameDatabase(String database) {
    UnaryOperator<String> rename = each -> each.equals(SystemTerms.DATABASE) ? database : each;
    Map<String, Integer> before = new LinkedHashMap<>(mentions);
    mentions.clear();
    before.forEach((system, count) -> mentions.merge(rename.apply(system), count, Integer::sum));
    standIns.replaceAll((product, system) -> rename.apply(system));
    // One row can have both names, so a sum could count it twice.
    rows.merge(database, rowsNaming(SystemTerms.DATABASE), Math::max);
    statedSize(SystemTerms.DATABASE).ifPresent(size -> addSize(Optional.of(database), size));
  }

  /** Leaves out "the database", for a document that does not say which product it is. */
  void dropDatabase() {
    mentions.remove(SystemTerms.DATABASE);
    standIns.values().removeIf(SystemTerms.DATABASE::equals);
    statedSize(SystemTerms.DATABASE).ifPresent(size -> addSize(Optional.empty(), size));
  }

  /** Attributes a size as in "a cluster of 5 nodes" to a system, unless it has its own. */
  void assignSizeWithoutSystem(String system) {
    sizeWithoutSystem.ifPresent(size -> statedSizes.putIfAbsent(system, size));
  }

  /** All systems, the most mentioned first. */
  List<String> ranked() {
    return mentions.keySet().stream()
        .sorted(Comparator.comparing(mentions::get).reversed())
        .toList();
  }

  int rowsNaming(String system) {
    return rows.getOrDefault(system, 0);
  }

  Optional<Integer> statedSize(String system) {
    return Optional.ofNullable(statedSizes.get(system));
  }

  /** The document's words for systems. Some imply a further system or a section of the scenario. */
  Set<String> words() {
    return Set.copyOf(words);
  }

  List<String> assumptions() {
    return standIns.entrySet().stream()
        .map(each -> "The %s nodes stand in for %s.".formatted(each.getValue(), each.getKey()))
        .toList();
  }
}
