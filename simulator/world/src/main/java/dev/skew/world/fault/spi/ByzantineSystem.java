package dev.skew.world.fault.spi;

import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Untruth;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Set;

/** A system whose nodes {@code chaos node lie} applies to. */
public interface ByzantineSystem extends Plugin {

  /** Whether its nodes can show these behaviors. */
  boolean supports(Set<Untruth> behaviors);

  List<NodeId> selectByzantine(NodeSelector selector, Choices choices);
}
