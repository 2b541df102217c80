package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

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
        .flatMap(group -> generated(adoption.profileText(group), each -> testable(groups, each)))
        .ifPresent(candidates::add);
    return candidates.stream()
        .reduce((best, next) -> next.testable() > best.testable() ? next : best)
        .filter(best -> best.testable() > now);
  }

  /**
   * The profile with the names that are adopted on a system, if it beats the system's own.
   *
   * @param known the rules on that system, which is not simulated again
   * @param adopts whether {@code known} adopts names
   */
  public static Optional<ProfileProposal> onSystem(
      List<RuleGroup> groups, Adoption known, boolean adopts) {
    Scenario system = known.system().orElseThrow();
    ToIntFunction<MonitoringProfile> count =
        each -> testable(Adoption.onSystem(groups, List.of(), system.withMonitoring(each), false));
    return (adopts ? known : Adoption.onSystem(groups, List.of(), system, /* adopts= */ true))
        .profileText(Optional.empty())
        .flatMap(yaml -> generated(yaml, count))
        .filter(
            best ->
                best.testable()
                    > (adopts ? count.applyAsInt(system.monitoring()) : testable(known)));
  }

  private static Optional<ProfileProposal> generated(
      String yaml, ToIntFunction<MonitoringProfile> count) {
    try {
      MonitoringProfile profile = MonitoringProfile.read("profile.yml", yaml);
      return Optional.of(
          new ProfileProposal(Optional.empty(), yaml, profile, count.applyAsInt(profile)));
    } catch (BadFileException e) {
      return Optional.empty(); // there is nothing to adopt, or more than a profile can hold
    }
  }

  private static int testable(List<RuleGroup> groups, MonitoringProfile profile) {
    return testable(Adoption.asWritten(groups, profile));
  }

  private static int testable(Adoption adoption) {
    return (int) adoption.alerts().stream().filter(each -> each.coverage().isTestable()).count();
  }
}
