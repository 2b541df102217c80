package dev.skew.serve.agent.author;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds topics by name, or ranks them by the words that they share with a question. */
final class TopicIndex {
  /** Also divides camel case. */
  private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z0-9]+|[A-Z]+(?![a-z])");

  private static final Pattern ENDING = Pattern.compile("(?<=...)(ing|ed|es|e|s)$");

  /** Words match by their first letters, as "expired" and "expiry" do. */
  private static final int STEM_LENGTH = 5;

  private static final double NAME_WEIGHT = 3;
  private static final double SUMMARY_WEIGHT = 2;

  private record Entry(Topic topic, Map<String, Double> weightByStem) {}

  private record Match(Topic topic, double score) {}

  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, Integer> topicsWithStem = new HashMap<>();

  TopicIndex(List<Topic> topics) {
    for (Topic topic : topics) {
      Map<String, Double> weights = new TreeMap<>();
      // The help of a key repeats the keys below it, which are topics of their own.
      if (topic.kind() != Topic.Kind.KEY) {
        stems(topic.help()).forEach(stem -> weights.put(stem, 1.0));
      }
      stems(topic.summary()).forEach(stem -> weights.put(stem, SUMMARY_WEIGHT));
      List<String> name = stems(topic.name());
      name.forEach(stem -> weights.put(stem, NAME_WEIGHT + 1.0 / name.size()));
      weights.keySet().forEach(stem -> topicsWithStem.merge(stem, 1, Integer::sum));
      entries.add(new Entry(topic, weights));
    }
  }

  List<Topic> all() {
    return entries.stream().map(Entry::topic).toList();
  }

  /** The path of a key may select items of lists, as in {@code services.graph[web].concurrency}. */
  List<Topic> named(String name) {
    String wanted = name.replaceAll("\\[[^\\]]*]", "");
    return all().stream()
        .filter(topic -> topic.names().stream().anyMatch(wanted::equalsIgnoreCase))
        .toList();
  }

  /** From the best match. As in TF-IDF, a word that few topics have counts more. */
  List<Topic> ranked(String words) {
    List<String> stems = stems(words);
    return entries.stream()
        .map(entry -> new Match(entry.topic(), score(entry, stems)))
        .filter(match -> match.score() > 0)
        .sorted(Comparator.comparingDouble(Match::score).reversed())
        .map(Match::topic)
        .toList();
  }

  private double score(Entry entry, List<String> stems) {
    return stems.stream()
        .mapToDouble(
            stem ->
                entry.weightByStem().getOrDefault(stem, 0.0)
                    * Math.log((double) entries.size() / topicsWithStem.getOrDefault(stem, 1)))
        .sum();
  }

  private static List<String> stems(String text) {
    return WORD.matcher(text)
        .results()
        .map(word -> ENDING.matcher(word.group().toLowerCase(Locale.ROOT)).replaceFirst(""))
        .filter(word -> word.length() > 1)
        .map(word -> word.substring(0, Math.min(STEM_LENGTH, word.length())))
        .distinct()
        .toList();
  }
}
