package dev.skew.system.postgres.fault;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.system.postgres.server.PostgresSoftware;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import java.util.Optional;

/** {@code chaos patroni wipe}, which deleting a data directory records. */
final class DataActions {
  static final FaultType<PostgresAction.Wipe> WIPE =
      FaultType.of("patroni", "wipe", PostgresAction.Wipe.class)
          .atOnce()
          .make(
              "delete the data of stopped members, which take a base backup when they start",
              args -> new PostgresAction.Wipe())
          .select(PostgresCommands::select)
          .requiring(PatroniActions::lacksPatroni)
          .refuse(DataActions::refuse)
          .apply(
              active ->
                  active.nodes().stream()
                      .map(active.get(Cluster.class)::software)
                      .forEach(each -> ((PostgresSoftware) each).installation().erase()));

  private DataActions() {}

  private static Optional<Reason> refuse(ActiveFault<?> active) {
    if (active.get(PostgresDeployment.class).dcs().isEmpty()) {
      return Optional.of(PostgresReason.PATRONI_NOT_INSTALLED.with());
    }
    return active.nodes().stream()
        .filter(active.targets()::isUp)
        .findFirst()
        .map(PostgresReason.PATRONI_STILL_RUNNING::with);
  }
}
