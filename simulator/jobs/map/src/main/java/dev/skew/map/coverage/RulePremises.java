package dev.skew.map.coverage;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the assumed targets and the undecided delivery that the alerts of one rule need.
 *
 * @param name the unique name of the rule
 * @param mayBeUnsent whether the audit cannot tell that its alerts arrive
 * @param isPagePresumed whether its alerts page only by presumption
 */
record RulePremises(
    String name,
    AdoptedAlert adopted,
    MonitoringProfile profile,
    boolean mayBeUnsent,
    boolean isPagePresumed) {

  /** The premises of an alert with the given labels. */
  List<Premise> of(Labels alert) {
    Stream<Premise> targets =
        assumedTargets(alert).stream()
            .map(each -> new Premise(Premise.Kind.TARGET, ScrapeFacts.nameOf(each)));
    Stream<Premise> delivery =
        mayBeUnsent ? Stream.of(new Premise(Premise.Kind.DELIVERY, name)) : Stream.empty();
    Stream<Premise> pager =
        isPagePresumed ? Stream.of(new Premise(Premise.Kind.PAGER, name)) : Stream.empty();
    return Stream.concat(targets, Stream.concat(delivery, pager)).distinct().toList();
  }

  /** A join can also need a target whose labels its alerts do not have. */
  private List<DiscoveredTarget> assumedTargets(Labels alert) {
    List<DiscoveredTarget> read = assumedAmong(adopted.targetsBehind(Labels.EMPTY));
    if (read.isEmpty()) {
      return read;
    }
    List<DiscoveredTarget> named = assumedAmong(adopted.targetsBehind(alert));
    return named.isEmpty() && !adopted.coverage(each -> !isAssumed(each)).isTestable()
        ? read
        : named;
  }

  private List<DiscoveredTarget> assumedAmong(List<DiscoveredTarget> targets) {
    return targets.stream().filter(this::isAssumed).toList();
  }

  private boolean isAssumed(DiscoveredTarget target) {
    return target.settings(profile).scraping().isAssumed();
  }
}
