package dev.skew.rehearse.lever;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.topology.Region;
import java.util.List;

/** The size and the placement of a group of machines. */
public final class GroupLevers {
  private GroupLevers() {}

  /** The number of members, without a choice. */
  public static Lever count(String component) {
    return Lever.below(keyOf(component), "count");
  }

  /**
   * More members, against a fault that takes some of them. Against a lost zone, placement is the
   * better choice.
   */
  public static Lever furtherMembers(FaultHit hit, Scenario scenario, int added, String price) {
    int members = MachineHits.membersOf(hit.component(), scenario).size();
    return count(hit.component())
        .offer(
            members + added,
            "Runs %s on %d machines instead of %d."
                .formatted(hit.component(), members + added, members),
            price)
        .offeredIf(MachineHits.canTakeHalf(hit, scenario) && hit.command().nodes().region() == null)
        .linkedIf(members > 0 && MachineHits.sparesFurtherMembers(hit, scenario));
  }

  /** The regions of the members. A fault that names its machines would follow them anywhere. */
  public static Lever placement(FaultHit hit, Scenario scenario) {
    List<String> regions = scenario.topology().regions().stream().map(Region::name).toList();
    int members = MachineHits.membersOf(hit.component(), scenario).size();
    int evenShare = (members + regions.size() - 1) / regions.size();
    return Lever.below(keyOf(hit.component()), "regions")
        .offer(
            "[" + String.join(", ", regions) + "]",
            "Spreads %s evenly over the zones.".formatted(hit.component()),
            "Traffic between zones adds latency and cost.")
        .offeredIf(hit.nodes().size() > evenShare)
        .linkedIf(members > 0 && hit.command().nodes().region() != null);
  }

  private static String keyOf(String component) {
    return "topology.nodes[" + component + "]";
  }
}
