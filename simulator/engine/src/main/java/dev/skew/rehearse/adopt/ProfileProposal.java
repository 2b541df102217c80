package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A monitoring profile under which more alerts can be exercised.
 *
 * @param builtIn the name of a built-in profile; empty for a generated one
 * @param yaml the text of a profile file
 * @param testable the number of alerts that it can exercise
 */
public record ProfileProposal(
    Optional<String> builtIn, String yaml, MonitoringProfile profile, int testable) {

  /** The best profile found, if it beats the current one. A built-in profile wins a tie. */
  public static Optional<ProfileProposal> find(List<RuleGroup> groups, MonitoringProfile current) {
    List<RuleCoverage> coverage =
        Adoption.asWritten(groups, current).alerts().stream().map(AdoptedAlert::coverage).toList();
    // A range that is too short for the user's scrape interval is no matter of names.
    long now =
        coverage.stream()
            .filter(
                each ->
                    each.isTestable()
                        || each.gaps().stream()
                            .allMatch(gap -> gap.cause() == Gap.Cause.SHORT_RANGE))
            .count();
    if (now == coverage.size()) {
      return Optional.empty();
    }
    List<ProfileProposal> candidates = new ArrayList<>();
    for (String name : MonitoringProfile.BUILT_IN) {
      MonitoringProfile profile = MonitoringProfile.builtIn(name).orElseThrow();
      candidates.add(
          new ProfileProposal(
              Optional.of(name), "extends: " + name + "\n", profile, testable(groups, profile)));
    }
    Adoption adoption = Adoption.of(groups, MonitoringProfile.DEFAULT);
    adoption.groups().stream()
        .findFirst()
        .flatMap(group -> generated(groups, adoption.profileText(group)))
        .ifPresent(candidates::add);
    return candidates.stream()
        .reduce((best, next) -> next.testable() > best.testable() ? next : best)
        .filter(best -> best.testable() > now);
  }

  private static Optional<ProfileProposal> generated(List<RuleGroup> groups, String yaml) {
    try {
      MonitoringProfile profile = MonitoringProfile.read("profile.yml", yaml);
      return Optional.of(
          new ProfileProposal(Optional.empty(), yaml, profile, testable(groups, profile)));
    } catch (BadFileException e) {
      return Optional.empty(); // there is nothing to adopt, or more than a profile can hold
    }
  }

  private static int testable(List<RuleGroup> groups, MonitoringProfile profile) {
    return (int)
        Adoption.asWritten(groups, profile).alerts().stream()
            .filter(each -> each.coverage().isTestable())
            .count();
  }
}
