package dev.skew.system.pekko;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ReactionTimes;
import dev.skew.rehearse.scenario.RequiredCode;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.system.pekko.process.GuardianName;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.rewrite.NodeClassPath;
import dev.skew.system.pekko.rewrite.NodeCode;
import dev.skew.system.pekko.settings.PekkoSettings;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.spi.AimedFault;
import dev.skew.world.fault.spi.FaultFamily;
import dev.skew.world.fault.spi.RoleTargets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the Pekko nodes offer to searches and recordings. */
interface PekkoTesting extends SimulatedSystem {

  /**
   * With Pekko's defaults, a failure is detected after 5 s and the resolver waits for 20 s. A
   * singleton or shard moves after a margin of another 20 s.
   */
  @Override
  default Optional<ReactionTimes> reactionTimes() {
    return Optional.of(new ReactionTimes(Duration.ofSeconds(15), Duration.ofSeconds(50)));
  }

  /** Unlike a crash, a restart makes a node leave the cluster and hand over its actors. */
  @Override
  default List<AimedFault> aimedFaults(FaultScope scope) {
    RoleTargets nodes = new RoleTargets(scope, name());
    if (nodes.nodes().isEmpty()) {
      return List.of();
    }
    String restart = chaos(UnitAct.Restart.class).toString();
    return List.of(
        new AimedFault(nodes.name("restart"), restart, nodes.groups(), List.of(""))
            .in(FaultFamily.CRASH));
  }

  @Override
  default Optional<RequiredCode> requiredCode(Scenario.Machinery machinery) {
    PekkoSettings settings = machinery.section(PekkoSettings.class);
    if (settings.isBuiltIn()) {
      return Optional.empty();
    }
    List<String> classes =
        Stream.of(
                settings.guardian().map(GuardianName::className).stream(),
                settings.adapter().stream(),
                settings.invariants().stream())
            .flatMap(names -> names)
            .toList();
    NodeCode code = settings.code();
    return Optional.of(new RequiredCode(name(), runtimeOf(code), classes, code.fingerprint()));
  }

  /** A run refuses such a version, and says why. */
  private static String runtimeOf(NodeCode code) {
    try {
      return "Pekko " + code.pekkoVersion();
    } catch (NodeCodeException e) {
      return "an unsupported Pekko";
    }
  }

  @Override
  default Optional<String> whyUnavailable(RequiredCode code) {
    return code.classes().stream()
        .filter(name -> !NodeCode.ofTeam().hasClass(name))
        .findFirst()
        .map(
            name ->
                "there is no class %s; start Skew with the application's jars and directories in %s"
                    .formatted(name, NodeClassPath.VARIABLE));
  }
}
