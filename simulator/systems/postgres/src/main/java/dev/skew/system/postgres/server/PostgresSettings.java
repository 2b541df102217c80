package dev.skew.system.postgres.server;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.patroni.PatroniSettings;
import dev.skew.system.postgres.pooler.PoolerSettings;
import dev.skew.world.fault.FaultTargets.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The scenario section {@code postgres}.
 *
 * @param parameters the values in {@code postgresql.conf}
 * @param connectionLifetime the age at which the application closes a connection after using it
 * @param rows the number of rows that the table has when the run begins
 */
public record PostgresSettings(
    PatroniSettings patroni,
    Map<Parameter, String> parameters,
    PoolerSettings pgbouncer,
    Routing routing,
    Duration connectionLifetime,
    int rows) {

  public static final String ROLE = "postgres";

  public static final PostgresSettings DEFAULT = defaults(PatroniSettings.DEFAULT);

  /** The defaults up to model 5, which is frozen. */
  public static final PostgresSettings MODEL_5 = defaults(PatroniSettings.MODEL_5);

  private static PostgresSettings defaults(PatroniSettings patroni) {
    return new PostgresSettings(
        patroni, Map.of(), PoolerSettings.DEFAULT, Routing.DRIVER, Duration.ofMinutes(30), 100_000);
  }

  public static boolean hasPatroni(Scenario scenario) {
    return scenario
        .machinery()
        .section(PostgresSettings.class)
        .hasPatroni(scenario.topology().members());
  }

  /** Patroni needs a store for its keys. */
  public boolean hasPatroni(List<Member> members) {
    return patroni.enabled()
        && members.stream()
            .anyMatch(
                each -> !each.isClient() && SystemSchema.of(each.role()).isCoordinationStore());
  }

  /** The role of the nodes that Patroni needs. */
  public static String dcsRole() {
    return SystemSchema.all().stream()
        .filter(SystemSchema::isCoordinationStore)
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** How clients find the primary. */
  public enum Routing implements Keyword {
    /** A host list with {@code target_session_attrs=read-write}. */
    DRIVER,
    /** A load balancer that checks Patroni's {@code /primary}. */
    PROXY
  }
}
