package dev.skew.system.postgres;

import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.system.postgres.server.PostgresSettings;
import java.util.List;
import java.util.Map;

/**
 * What the products in a team's files become in a draft. Their titles are those of {@code
 * products.txt}.
 */
final class PostgresDraft {
  private PostgresDraft() {}

  static InitSupport.ConnectionLimit connectionLimit(Map<String, Integer> instances) {
    return instances.containsKey("PgBouncer")
        ? new InitSupport.ConnectionLimit(
            "max_client_conn", 100, List.of(PostgresSettings.ROLE, "pgbouncer", "maxClientConn"))
        : new InitSupport.ConnectionLimit(
            "max_connections",
            100,
            List.of(PostgresSettings.ROLE, "parameters", "max_connections"));
  }

  /** Only one product counts as servers. The others run on their hosts, or in front of them. */
  static InitSupport.Servers servers(Map<String, Integer> instances) {
    boolean hasPatroni = instances.containsKey("Patroni");
    Map<String, Object> settings =
        Entries.of(
            "patroni",
            Entries.of("enabled", hasPatroni),
            "pgbouncer",
            instances.containsKey("PgBouncer") ? Entries.of("enabled", true) : null);
    return new InitSupport.Servers(
        instances.getOrDefault(hasPatroni ? "Patroni" : "PostgreSQL", 1),
        hasPatroni ? Map.of(PostgresSettings.dcsRole(), 3) : Map.of(),
        Entries.of(PostgresSettings.ROLE, settings));
  }
}
