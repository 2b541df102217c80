package dev.skew.rehearse.scenario;

import dev.skew.kernel.SimTime;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adapts PromQL that was written for the default profile to the profile of a scenario. */
public final class BuiltInQueries {
  private static final Pattern DURATION = Pattern.compile("\\d{1,4}[smh]");
  private static final Pattern JOB = Pattern.compile("\\bjob=\"(\\w+)\"");
  private static final Pattern RATE_WINDOW =
      Pattern.compile(
          "(\\b(?:rate|irate|deriv|last_over_time)\\([^()\\[]+\\[)(\\d{1,4}[smh])](\\)\\[\\w+:\\w+])?");

  /** Final target labels, by default job name. */
  private final Map<String, List<Labels>> targets = new TreeMap<>();

  private long longestIntervalNanos;

  public BuiltInQueries(Scenario scenario) {
    for (DiscoveredTarget target : DiscoveredTarget.of(scenario.topology())) {
      target
          .resolveIfValid(scenario.monitoring())
          .ifPresent(
              resolved -> {
                targets
                    .computeIfAbsent(target.job().label(), job -> new ArrayList<>())
                    .add(resolved.labels());
                longestIntervalNanos =
                    Math.max(longestIntervalNanos, resolved.config().intervalNanos());
              });
    }
  }

  /** Renames jobs and widens rate windows to two scrapes, in an expression or a rule file. */
  public String adapt(String text) {
    String renamed = renameJobs(text);
    if (longestIntervalNanos <= ScrapeSettings.DEFAULT.intervalNanos()) {
      return renamed;
    }
    long minMillis = 2 * longestIntervalNanos / SimTime.MILLISECOND;
    return RATE_WINDOW.matcher(renamed).replaceAll(match -> widened(match, minMillis));
  }

  /**
   * A subquery over the rate is stretched too, so that it keeps its number of independent points.
   */
  private static String widened(MatchResult match, long minMillis) {
    long millis = Durations.parse(match.group(2));
    if (millis == 0 || millis >= minMillis) {
      return "$0";
    }
    String subquery =
        match.group(3) == null
            ? ""
            : DURATION
                .matcher(match.group(3))
                .replaceAll(
                    part -> Durations.format(Durations.parse(part.group()) * minMillis / millis));
    return "$1" + Durations.format(minMillis) + "]" + subquery;
  }

  /** Replaces each matcher of a default job name with one that selects the same targets. */
  public String renameJobs(String text) {
    return JOB.matcher(text)
        .replaceAll(
            match -> Matcher.quoteReplacement(selector(match.group(1)).orElse(match.group())));
  }

  private Optional<String> selector(String job) {
    List<Labels> own = targets.get(job);
    if (own == null) {
      return Optional.empty();
    }
    Set<String> names = values(own, "job");
    boolean isShared =
        targets.entrySet().stream()
            .filter(other -> !other.getKey().equals(job))
            .anyMatch(other -> !Collections.disjoint(names, values(other.getValue(), "job")));
    return Optional.of(
        matcher("job", names)
            + (isShared ? "," + matcher("instance", values(own, "instance")) : ""));
  }

  private static Set<String> values(List<Labels> targets, String label) {
    return targets.stream()
        .map(each -> each.get(label))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String matcher(String label, Set<String> values) {
    return values.size() == 1
        ? label + "=" + quoted(values.iterator().next())
        : label
            + "=~"
            + quoted(
                values.stream()
                    .map(com.google.re2j.Pattern::quote)
                    .collect(Collectors.joining("|")));
  }

  /** Escapes everything that could end a PromQL string or the YAML scalar around it. */
  private static String quoted(String value) {
    return value
        .codePoints()
        .mapToObj(
            c ->
                Character.isLetterOrDigit(c) || "-_./:|".indexOf(c) >= 0
                    ? Character.toString(c)
                    : "\\U%08x".formatted(c))
        .collect(Collectors.joining("", "\"", "\""));
  }
}
