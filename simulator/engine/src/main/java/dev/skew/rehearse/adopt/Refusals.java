package dev.skew.rehearse.adopt;

import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

  /** Adds matchers that select a name which the system states differently. */
  void addMissing(List<LabelMatcher> matchers, String instead) {
    for (LabelMatcher each : matchers) {
      String line = "selects %s, but the system has %s".formatted(each, instead);
      lines.add(missing.computeIfAbsent(each, key -> line));
    }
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
   * The missing name that keeps an alert from ever firing. Any other gap could be something that is
   * only not simulated, and through which it fires.
   */
  Optional<String> missingName(RuleCoverage coverage) {
    if (coverage.isTestable() || coverage.firesWithoutData()) {
      return Optional.empty();
    }
    List<Optional<String>> causes = new ArrayList<>();
    for (Gap gap : coverage.gaps()) {
      causes.add(
          gap.mismatches().stream()
              .flatMap(each -> Optional.ofNullable(missing.get(each.matcher())).stream())
              .findFirst());
    }
    return causes.isEmpty() || causes.contains(Optional.empty()) ? Optional.empty() : causes.get(0);
  }
}
