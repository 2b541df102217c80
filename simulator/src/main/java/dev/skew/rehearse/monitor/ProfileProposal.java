package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A monitoring profile under which more alerts can be exercised.
 *
 * @param builtIn the name of a built-in profile; empty for a generated one
 * @param yaml the text of a profile file
 * @param testable the number of alerts that it can exercise
 */
public record ProfileProposal(
    Optional<String> builtIn, String yaml, MonitoringProfile profile, int testable) {

  private static final int MAX_CANDIDATES = 24;

  /** The best profile found, if it beats the current one. A built-in profile wins a tie. */
  public static Optional<ProfileProposal> find(List<RuleGroup> groups, MonitoringProfile current) {
    return find(groups, ReferenceSeries.coverage(groups, current));
  }

  /** The same, given the coverage of the reference series under the current profile. */
  public static Optional<ProfileProposal> find(List<RuleGroup> groups, SelectorCoverage current) {
    List<RuleCoverage> now = AlertingConfig.of(groups).alerts().stream().map(current::of).toList();
    boolean labelsMatch =
        now.stream()
            .filter(each -> !each.isTestable())
            .flatMap(each -> each.gaps().stream())
            .allMatch(
                gap ->
                    (gap.cause() == Gap.Cause.UNKNOWN_METRIC
                            && ProfileDraft.presetFor(gap).isEmpty())
                        || gap.cause() == Gap.Cause.SHORT_RANGE);
    if (labelsMatch) {
      return Optional.empty();
    }
    List<ProfileProposal> candidates = new ArrayList<>();
    for (String name : MonitoringProfile.BUILT_IN) {
      MonitoringProfile profile = MonitoringProfile.builtIn(name).orElseThrow();
      candidates.add(
          new ProfileProposal(
              Optional.of(name),
              "extends: " + name + "\n",
              profile,
              count(coverage(groups, profile))));
    }
    generate(groups).ifPresent(candidates::add);
    return candidates.stream()
        .reduce((best, next) -> next.testable() > best.testable() ? next : best)
        .filter(best -> best.testable() > count(now));
  }

  /** Tries the settings that each untested alert needs, and keeps those that raise the count. */
  private static Optional<ProfileProposal> generate(List<RuleGroup> groups) {
    ProfileDraft draft = ProfileDraft.EMPTY;
    List<RuleCoverage> coverage = coverage(groups, MonitoringProfile.DEFAULT);
    Set<ProfileDraft> tried = new HashSet<>(Set.of(draft));
    Optional<ProfileProposal> best = Optional.empty();
    for (int i = 0; i < coverage.size() && tried.size() <= MAX_CANDIDATES; i++) {
      ProfileDraft next =
          coverage.get(i).isTestable() ? draft : closingGaps(draft, groups, coverage, i);
      Optional<MonitoringProfile> profile = tried.add(next) ? next.read() : Optional.empty();
      if (profile.isPresent()) {
        List<RuleCoverage> result = coverage(groups, profile.get());
        if (result.get(i).isTestable() && count(result) > count(coverage)) {
          draft = next;
          coverage = result;
          best =
              Optional.of(
                  new ProfileProposal(Optional.empty(), next.yaml(), profile.get(), count(result)));
        }
      }
    }
    return best;
  }

  /** The labels that a rule needs show only once its metrics exist, so presets come first. */
  private static ProfileDraft closingGaps(
      ProfileDraft draft, List<RuleGroup> groups, List<RuleCoverage> coverage, int rule) {
    ProfileDraft named = draft.withPresets(coverage.get(rule).gaps());
    List<RuleCoverage> remaining =
        named.equals(draft)
            ? coverage
            : named.read().map(each -> coverage(groups, each)).orElse(coverage);
    return named.closingGaps(remaining.get(rule).gaps());
  }

  private static List<RuleCoverage> coverage(List<RuleGroup> groups, MonitoringProfile profile) {
    SelectorCoverage coverage =
        ReferenceSeries.coverage(
            groups, profile, ReferenceSeries.of(profile, SelectorCoverage.metricsReadBy(groups)));
    return AlertingConfig.of(groups).alerts().stream().map(coverage::of).toList();
  }

  private static int count(List<RuleCoverage> coverage) {
    return (int) coverage.stream().filter(RuleCoverage::isTestable).count();
  }
}
