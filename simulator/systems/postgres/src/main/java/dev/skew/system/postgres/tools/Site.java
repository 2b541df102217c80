package dev.skew.system.postgres.tools;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The database hosts of a run, as a shell sees them. */
record Site(Hosts hosts, PostgresDeployment deployment) {
  /** Returns empty if the scenario has no database hosts. */
  static Optional<Site> of(Hosts hosts) {
    return hosts
        .premises()
        .find(PostgresDeployment.class)
        .filter(each -> !each.members().isEmpty())
        .map(each -> new Site(hosts, each));
  }

  boolean hasPatroni() {
    return deployment.dcs().isPresent();
  }

  Optional<NodeId> member(String name) {
    return deployment.members().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  Optional<Patroni> patroni(NodeId node) {
    return deployment.servers().host(node).flatMap(DatabaseHost::patroni);
  }

  /** A host's server, while it accepts connections. */
  Optional<Postgres> postgres(NodeId node) {
    return deployment.servers().postgres(node);
  }

  /** The keys on a server of the DCS that a host reaches. They can be out of date. */
  Optional<ClusterState> keys(@Nullable NodeId from) {
    return deployment
        .dcs()
        .flatMap(
            store ->
                store.read(
                    ClusterState.PREFIX,
                    server -> hosts.reach(from, server) == Hosts.Reach.ANSWERS))
        .map(ClusterState::new);
  }

  /** What a request to a member's REST API meets. A frozen Patroni is silent. */
  Hosts.Reach reach(@Nullable NodeId from, NodeId member) {
    if (hosts.reach(from, member, Patroni.PORT) == Hosts.Reach.SILENT
        || patroni(member).filter(Patroni::isFrozen).isPresent()) {
      return Hosts.Reach.SILENT;
    }
    return patroni(member).filter(Patroni::answers).isPresent()
        ? Hosts.Reach.ANSWERS
        : Hosts.Reach.REFUSES;
  }
}
