package dev.skew.system.etcd;

import dev.skew.rehearse.simulation.CoordinationPort;
import dev.skew.rehearse.simulation.CoordinationStore;
import dev.skew.system.etcd.server.CoordinationRequests;
import dev.skew.world.kv.Coordination;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The etcd cluster as the store in which other systems elect their leaders. */
interface EtcdCoordination extends CoordinationStore {

  ConsensusGroup group();

  @Override
  default Optional<List<Coordination.Entry>> read(String prefix, Predicate<NodeId> isReachable) {
    return Stream.concat(group().leader().stream(), group().members().stream())
        .filter(isReachable.and(group()::isServing))
        .findFirst()
        .map(group()::server)
        .map(server -> CoordinationRequests.entries(server.store(), prefix));
  }

  @Override
  default CoordinationPort.Status statusOf(String error) {
    return CoordinationRequests.statusOf(error);
  }
}
