package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Vocabulary;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Services, or the workloads, among which monitors select. */
final class Candidates {
  private static final Pattern SUFFIX = Pattern.compile("-(service|svc|metrics)$");

  private final List<Candidate> all;

  /** The candidates, by their names and by the values of their labels. */
  private final Map<String, List<Candidate>> byWord = new TreeMap<>();

  private final Vocabulary words;

  /**
   * The candidates, by the name and the value of a label, if the value is known. Never iterated.
   */
  private final Map<String, Map<Optional<String>, List<Candidate>>> byLabel = new HashMap<>();

  /** An object with its labels, which for a workload are those of its pods. */
  record Candidate(Manifest object, PartialLabels labels, Optional<String> namespace) {

    /**
     * The labels that are often selected by mistake: those of a Service's pods, or a workload's
     * own.
     */
    PartialLabels confusedLabels() {
      return object.isService()
          ? object.file().labels("spec", "selector")
          : object.file().labels("metadata", "labels");
    }

    /** The names that a monitor for it usually has. */
    List<String> monitorNames() {
      return List.of(
          object.name(),
          object.name() + "-metrics",
          SUFFIX.matcher(object.name()).replaceFirst(""));
    }

    /** No names stand for all namespaces. */
    Answer isIn(List<String> names) {
      if (names.isEmpty() || namespace.filter(names::contains).isPresent()) {
        return Answer.YES;
      }
      return namespace.isEmpty() || names.stream().anyMatch(Placeholders::areIn)
          ? Answer.UNKNOWN
          : Answer.NO;
    }
  }

  Candidates(List<Manifest> objects, Overlays overlays) {
    all =
        objects.stream()
            .map(
                each ->
                    new Candidate(
                        each, overlays.labelsOf(each.template()), overlays.namespaceOf(each)))
            .toList();
    for (Candidate each : all) {
      Stream.of(
              each.monitorNames(),
              each.labels.known().values(),
              each.confusedLabels().known().values())
          .flatMap(Collection::stream)
          .distinct()
          .forEach(word -> byWord.computeIfAbsent(word, key -> new ArrayList<>()).add(each));
    }
    words = new Vocabulary(byWord.keySet());
  }

  /** The candidates with a name or a label value that equals a word, or that the word misspells. */
  List<Candidate> mentioning(String word) {
    return byWord.getOrDefault(words.correct(word).orElse(word), List.of());
  }

  /** The candidates of any namespace whose labels can match. */
  List<Candidate> matching(LabelSelector selector) {
    return selector.requiredLabels().known().entrySet().stream()
        .map(label -> mayHave(label.getKey(), label.getValue()))
        .min(Comparator.comparingInt(List::size))
        .orElse(all)
        .stream()
        .filter(each -> selector.selects(each.labels).isPossible())
        .toList();
  }

  private List<Candidate> mayHave(String label, String value) {
    Map<Optional<String>, List<Candidate>> byValue =
        byLabel.computeIfAbsent(
            label,
            key -> all.stream().collect(Collectors.groupingBy(each -> each.labels.value(label))));
    List<Candidate> found = new ArrayList<>(byValue.getOrDefault(Optional.of(value), List.of()));
    found.addAll(byValue.getOrDefault(Optional.empty(), List.of()));
    return found;
  }
}
