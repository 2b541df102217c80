package dev.skew.rehearse.adopt;

import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Why names that one alert selects were not adopted. */
final class Refusals {
  private final Set<String> lines = new LinkedHashSet<>();
  private final Map<LabelMatcher, String> missing = new LinkedHashMap<>();
  private boolean lacksPart;

  void add(String line) {
    lines.add(line);
  }

  /** Adds a part that the system does not have at all. */
  void addLacking(String part) {
    lacksPart = true;
    lines.add("the system has no " + part);
  }

  /** Adds what the profile says about a metric that has no series. */
  void addStated(String fact) {
    lacksPart = true;
    lines.add("the profile says that " + fact);
  }

  /** Adds matchers that select a name which the system states differently. */
  void addMissing(List<LabelMatcher> matchers, String instead) {
    for (LabelMatcher each : matchers) {
      String line = "selects %s, but the system has %s".formatted(each, instead);
      lines.add(missing.computeIfAbsent(each, key -> line));
    }
  }

  void addUndrafted(List<LabelMatcher> matchers) {
    lacksPart = true;
    matchers.forEach(each -> lines.add("the draft has no target with " + each));
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Why an alert has gaps, given their description. */
  String explain(RuleCoverage coverage, String gaps) {
    if (gaps.isEmpty() || lines.isEmpty()) {
      return gaps;
    }
    String details = lacksPart && !coverage.isTestable() ? "" : "; " + gaps;
    return missingName(coverage).orElse(String.join("; ", lines) + details);
  }

  /**
   * The missing name that keeps an alert from ever firing. Every gap of the alert must come from a
   * missing name: any other could be a series that exists in production and fires the alert.
   */
  Optional<String> missingName(RuleCoverage coverage) {
    if (coverage.isTestable() || coverage.firesWithoutData()) {
      return Optional.empty();
    }
    boolean explainsAll = coverage.gaps().stream().allMatch(gap -> missingNameIn(gap).isPresent());
    return explainsAll
        ? coverage.gaps().stream().findFirst().flatMap(this::missingNameIn)
        : Optional.empty();
  }

  private Optional<String> missingNameIn(Gap gap) {
    return gap.mismatches().stream()
        .flatMap(mismatch -> Stream.ofNullable(missing.get(mismatch.matcher())))
        .findFirst();
  }
}
