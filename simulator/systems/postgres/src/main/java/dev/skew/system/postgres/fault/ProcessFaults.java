package dev.skew.system.postgres.fault;

import static dev.skew.system.postgres.fault.PostgresCommands.fault;
import static dev.skew.system.postgres.fault.PostgresCommands.onHosts;
import static dev.skew.system.postgres.fault.PostgresCommands.searchOnPrimary;

import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** Faults that stop one of the programs on a database host. */
public final class ProcessFaults {

  public record FreezePatroni() implements PostgresFault.Outage {}

  public record KillPostmaster() implements PostgresFault.Outage {}

  static final List<FaultType<?>> ALL =
      List.of(
          PatroniActions.withPatroni(
                  fault("freeze-patroni", FreezePatroni.class)
                      .makeRecord("stop Patroni with SIGSTOP, while PostgreSQL keeps running"),
                  PatroniActions::refuseUnlessResponding)
              .reconcile(ProcessFaults::updateFrozen)
              .search(searchOnPrimary("frozen Patroni", "")),
          fault("kill-postmaster", KillPostmaster.class)
              .atOnce()
              .makeRecord("kill PostgreSQL, while Patroni keeps running")
              .select(PostgresCommands::select)
              .refuse(PostgresCommands::refuseUnlessRunning)
              .apply(
                  active -> onHosts(active, host -> host.control().crash("killed by signal 9"))));

  private ProcessFaults() {}

  private static void updateFrozen(ActiveFault<FreezePatroni> active) {
    PostgresDeployment deployment = active.get(PostgresDeployment.class);
    for (NodeId node : active.nodes()) {
      boolean isFrozen = !active.activeOn(node, FreezePatroni.class).isEmpty();
      deployment.runOn(node, host -> host.patroni().orElseThrow().setFrozen(isFrozen));
      PostgresCommands.releaseWhen(
          active,
          node,
          () ->
              deployment
                  .servers()
                  .host(node)
                  .flatMap(DatabaseHost::patroni)
                  .filter(Patroni::isFrozen)
                  .isEmpty());
    }
  }
}
