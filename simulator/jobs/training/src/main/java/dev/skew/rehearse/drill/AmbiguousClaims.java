package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultProvider;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;

/** Asks what a claim means if its place is unclear. It never reads the faults. */
final class AmbiguousClaims {
  /** These classes can describe a system without naming any part of it. */
  private static final List<String> PLACELESS =
      List.of("retry-storm", "overload", "lost-telemetry");

  /** These describe a group of servers as a whole. */
  private static final List<FaultClass> OF_GROUP =
      List.of(FaultClass.VERSIONS, FaultClass.RELEASE, FaultClass.SETTING, FaultClass.DNS);

  /** With these, a database cannot stand for its primary. */
  private static final List<String> OF_REPLICA = List.of("replica-lag", "errant-write");

  private AmbiguousClaims() {}

  /** Whether it is the cause of a fault of a whole consensus store, such as a full quota. */
  private static boolean isOfWholeStore(FaultClass claimed) {
    return Plugins.of(FaultProvider.class).stream()
        .filter(
            each ->
                each instanceof SystemSchema system
                    && system.electsLeader()
                    && !FaultLocations.isDatabase(system.name()))
        .flatMap(each -> each.faults().stream())
        .anyMatch(
            type -> type.verb().nodes() == Verb.Nodes.NONE && type.classes().indexOf(claimed) == 0);
  }

  /** Returns empty if the claim is clear. */
  static Optional<String> question(Claim claim, Scenario scenario, boolean isByPerson) {
    ModelFeature asking = isByPerson ? ModelFeature.REPAIR_SCORING : ModelFeature.UNIFORM_CLAIMS;
    FaultClass claimed = claim.faultClass();
    if (claimed == null
        || PLACELESS.contains(claimed.label())
        || isOfWholeStore(claimed)
        || !asking.isIn(scenario.model())) {
      return Optional.empty();
    }
    if (claim.nodes().isEmpty()) {
      return Optional.of(
          "not counted yet: where? Add the service or the nodes, as in claim %s NAME; claim alone lists them"
              .formatted(claimed.label()));
    }
    if (claim.named().size() > 1 || claim.nodes().size() == 1 || OF_GROUP.contains(claimed)) {
      return Optional.empty();
    }
    String group = claim.named().get(0);
    boolean meansPrimary =
        FaultLocations.isDatabase(group)
            && !OF_REPLICA.contains(claimed.general().orElse(claimed).label());
    if (meansPrimary || new FaultLocations(scenario).isService(group)) {
      return Optional.empty();
    }
    return Optional.of(
        "not counted yet: which nodes of %s? Name those at fault, or all of them: claim %s %s"
            .formatted(group, claimed.label(), String.join(",", claim.nodes())));
  }
}
