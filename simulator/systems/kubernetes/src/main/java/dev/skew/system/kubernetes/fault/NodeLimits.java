package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.Reason;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.spi.FaultLimits;
import dev.skew.world.topology.NodeId;
import java.util.Optional;

/** The faults that cannot affect a node. Its disk can fill, but no pod waits for it. */
public interface NodeLimits extends FaultLimits {

  @Override
  default Optional<Reason> whyUnaffected(NodeId node, Fault fault, FaultScope scenario) {
    return fault instanceof NodeFault.Disk disk && disk.trouble() != NodeFault.DiskTrouble.FULL
        ? Optional.of(KubeRefusal.PODS_WAIT_FOR_NO_DISK.with(node))
        : Optional.empty();
  }
}
