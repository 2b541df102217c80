package dev.skew.rehearse.scenario;

import dev.skew.world.host.EscalationPolicy;
import dev.skew.world.host.HostSpec;
import java.util.Map;

/**
 * The {@code hosts} section.
 *
 * @param byNode complete settings by node name
 * @param causes whether a repair removes only faults with the cause that it addresses
 */
public record HostSettings(
    HostSpec standard, Map<String, HostSpec> byNode, boolean causes, EscalationPolicy escalation) {

  public static final HostSettings DEFAULT =
      new HostSettings(HostSpec.DEFAULT, Map.of(), /* causes= */ true, EscalationPolicy.DEFAULT);

  /** The defaults of model 1, which is frozen. */
  static final HostSettings MODEL_1 =
      new HostSettings(HostSpec.PASSIVE, Map.of(), /* causes= */ false, EscalationPolicy.DEFAULT);

  public HostSettings {
    byNode = OrderedMaps.copy(byNode);
  }

  public HostSpec of(String node) {
    return byNode.getOrDefault(node, standard);
  }
}
