package dev.skew.system.postgres.fault;

import dev.skew.kernel.Reason;
import dev.skew.system.postgres.cluster.PostgresDeployment;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import java.util.List;
import java.util.Optional;

/** {@code chaos postgres stop}, which {@code pg_ctl stop} records. */
final class ServerActions {
  private static final Flag<Boolean> IMMEDIATE =
      Flag.toggle("immediate", "skip the clean shutdown, so that the next start needs recovery");

  static final List<FaultType<?>> ALL =
      List.of(
          PostgresCommands.onPrimary("postgres", "stop", PostgresAction.Stop.class)
              .atOnce()
              .with(IMMEDIATE, PostgresAction.Stop::isImmediate)
              .make(
                  "stop PostgreSQL, but not Patroni, which may start it again",
                  args -> new PostgresAction.Stop(args.get(IMMEDIATE)))
              .phrase("stop PostgreSQL[{immediate} at once], but not Patroni")
              .select(PostgresCommands::select)
              .requiring(PatroniActions::lacksPatroni)
              .refuse(ServerActions::refuse)
              .answered()
              .apply(ServerActions::stop));

  private ServerActions() {}

  private static Optional<Reason> refuse(ActiveFault<?> active) {
    return active.get(PostgresDeployment.class).dcs().isEmpty()
        ? Optional.of(PostgresReason.PATRONI_NOT_INSTALLED.with())
        : PostgresCommands.refuseUnlessRunning(active);
  }

  private static void stop(ActiveFault<PostgresAction.Stop> active) {
    PostgresCommands.request(
        active,
        active.nodes(),
        (host, response) -> {
          Runnable answer = () -> response.send(/* isDone= */ true, "server stopped");
          if (active.fault().isImmediate()) {
            host.control().stopImmediately();
            answer.run();
          } else {
            host.control().stop(answer);
          }
        });
  }
}
