package dev.skew.system.postgres.fault;

import dev.skew.system.postgres.fault.PostgresAction.PausePooler;
import dev.skew.system.postgres.fault.PostgresAction.ReconnectPooler;
import dev.skew.system.postgres.fault.PostgresAction.ResumePooler;
import dev.skew.system.postgres.fault.PostgresAction.SetPooler;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.pooler.PoolerSettings;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import java.util.List;
import java.util.function.BiConsumer;

/** The declarations of {@code chaos pgbouncer}: the commands of its admin console. */
final class PoolerActions {

  static final List<FaultType<?>> ALL =
      List.of(
          declare(
              action("pause", PausePooler.class)
                  .makeRecord("make clients wait, and close server connections"),
              (action, pooler) -> pooler.setPaused(true)),
          declare(
              action("resume", ResumePooler.class).makeRecord("end a pause"),
              (action, pooler) -> pooler.setPaused(false)),
          declare(
              action("reconnect", ReconnectPooler.class)
                  .makeRecord("replace each server connection once it is idle"),
              (action, pooler) -> pooler.reconnect()),
          declare(
              action("set", SetPooler.class)
                  .with(
                      Flag.choice("name", PoolerSettings.Name.values(), null, "setting"),
                      SetPooler::name)
                  .with(
                      Flag.count("value", null, "new value; seconds for a timeout"),
                      SetPooler::value)
                  .makeRecord("change a setting until the next restart")
                  .phrase("set {name} to {value} in PgBouncer"),
              (action, pooler) -> pooler.set(action.name(), action.value())));

  private PoolerActions() {}

  private static <F extends Fault> Verb.Builder<F> action(String name, Class<F> type) {
    return PostgresCommands.onPrimary("pgbouncer", name, type).atOnce();
  }

  private static <F extends Fault> FaultType<F> declare(
      FaultType<F> type, BiConsumer<F, PgBouncer> work) {
    return type.select(PostgresCommands::select)
        .validate(
            (action, scope) ->
                scope
                    .find(PostgresSettings.class)
                    .filter(settings -> !settings.pgbouncer().enabled())
                    .map(any -> PostgresReason.PGBOUNCER_NOT_INSTALLED.with()))
        .refuse(
            active ->
                active.nodes().stream()
                    .filter(node -> PostgresCommands.servers(active).host(node).isEmpty())
                    .findFirst()
                    .map(node -> PostgresReason.PGBOUNCER_NOT_RUNNING.with(node.name())))
        .apply(
            active ->
                PostgresCommands.onHosts(
                    active, host -> work.accept(active.fault(), host.pgbouncer().orElseThrow())));
  }
}
