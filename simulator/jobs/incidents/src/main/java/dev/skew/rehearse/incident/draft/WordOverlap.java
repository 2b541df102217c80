package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Passage;
import dev.skew.rehearse.incident.Timeline;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Ranks faults by the words that they share with the record of an incident. As in TF-IDF, repeating
 * a word has diminishing returns, a word that few faults have counts more, and a long description
 * gives no advantage.
 */
final class WordOverlap {

  private static final Pattern WORD = Pattern.compile("[a-z]{3,}");

  /** The headings under which a postmortem states its cause; its introduction has none. */
  private static final Pattern ABOUT_CAUSE = Pattern.compile("(?i)cause|trigger|summary|title|^$");

  private static final int CAUSE_SECTION_WEIGHT = 3;
  private static final int FAULT_NAME_WEIGHT = 3;

  /** Words match by their first letters, as "expired" and "expiry" do. */
  private static final int STEM_LENGTH = 5;

  private final List<Mechanism> faults;

  /** The weighted number of times that the record has each stem. Never iterated. */
  private final Map<String, Integer> mentions = new HashMap<>();

  /** The number of faults that have each stem. Never iterated. */
  private final Map<String, Integer> faultsWith = new HashMap<>();

  WordOverlap(Timeline record, List<Mechanism> faults) {
    this.faults = faults;
    record.rows().forEach(row -> count(row.message(), 1));
    for (Passage each : record.prose()) {
      count(each.text(), ABOUT_CAUSE.matcher(each.section()).find() ? CAUSE_SECTION_WEIGHT : 1);
    }
    faults.stream()
        .flatMap(WordOverlap::stems)
        .forEach(stem -> faultsWith.merge(stem, 1, Integer::sum));
  }

  /** The faults, best score first; those with equal scores keep their order. */
  List<Mechanism> ranked() {
    record Scored(Mechanism fault, double score) {}
    return faults.stream()
        .map(fault -> new Scored(fault, score(fault)))
        .sorted(Comparator.comparingDouble(Scored::score).reversed())
        .map(Scored::fault)
        .toList();
  }

  private void count(String text, int weight) {
    stems(text).forEach(stem -> mentions.merge(stem, weight, Integer::sum));
  }

  private double score(Mechanism fault) {
    List<String> stems = stems(fault).toList();
    return stems.stream().mapToDouble(stem -> weight(stem, fault)).sum() / Math.sqrt(stems.size());
  }

  private double weight(String stem, Mechanism fault) {
    double frequency = Math.log1p(mentions.getOrDefault(stem, 0));
    double commonness = Math.sqrt(faultsWith.getOrDefault(stem, 1));
    return frequency / commonness * (fault.name().contains(stem) ? FAULT_NAME_WEIGHT : 1);
  }

  /** The name of a component says nothing about the kind of fault. */
  private static Stream<String> stems(Mechanism mechanism) {
    String text = mechanism.description() + " " + mechanism.command();
    return stems(mechanism.name() + " " + text.replace(mechanism.component(), " ")).distinct();
  }

  private static Stream<String> stems(String text) {
    return WORD.matcher(text.toLowerCase(Locale.ROOT))
        .results()
        .map(word -> word.group().replaceFirst("(?<=...)s$", ""))
        .map(word -> word.substring(0, Math.min(STEM_LENGTH, word.length())));
  }
}
