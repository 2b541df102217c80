package dev.skew.rehearse.run;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.host.HostSpec;
import dev.skew.world.host.Inventory;
import dev.skew.world.host.Inventory.Strain;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** Draws the process IDs, agents and files of each host from the seed. */
final class Inventories {

  private Inventories() {}

  static Inventory of(
      Scenario scenario, Seed seed, NodeId host, HostSpec spec, List<NodeId> inService) {
    Seed own = seed.fork("host", host.name());
    if (!scenario.hasNoise()) {
      return scenario.model().hidesCauses() ? Inventory.bare(own) : Inventory.FIXED;
    }
    return Inventory.furnished(own, spec, strain(seed, inService.indexOf(host), inService.size()));
  }

  /** One or two hosts have a warning. */
  private static Strain strain(Seed seed, int index, int count) {
    if (index < 0) {
      return Strain.NONE;
    }
    RandomSource random = seed.fork("noise", "warnings").random();
    int first = random.nextInt(count);
    int second = random.nextInt(count);
    boolean hasFiles = random.nextBoolean(0.5);
    if (index != first && index != second) {
      return Strain.NONE;
    }
    return (index == first) == hasFiles ? Strain.FILES : Strain.CONNECTIONS;
  }
}
