package dev.skew.observe.alert;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the skipped rules of a file, and one note per topic. */
final class RuleNotes {
  private static final int MAX_LISTED = 8;

  private final Map<String, Set<String>> topics = new LinkedHashMap<>();
  private final List<SkippedRule> skipped = new ArrayList<>();

  void add(String topic, String subject) {
    topics.computeIfAbsent(topic, unused -> new LinkedHashSet<>()).add(YamlNodes.shorten(subject));
  }

  void skip(String name, YamlValue rule, UnsupportedRuleException cause) {
    Problem at = rule.problem(0, String.valueOf(cause.getMessage()));
    skipped.add(
        new SkippedRule(name, at.file() + ":" + at.line() + ":" + at.column(), at.message()));
  }

  RuleFile toFile(String file, List<RuleGroup> groups) {
    List<String> notes = new ArrayList<>();
    topics.forEach(
        (topic, subjects) ->
            notes.add(file + ": " + topic + ": " + Listing.of(subjects, MAX_LISTED)));
    if (skipped.isEmpty() && groups.stream().allMatch(group -> group.rules().isEmpty())) {
      notes.add(file + ": contains no rules");
    }
    return new RuleFile(file, groups, notes, skipped);
  }
}
