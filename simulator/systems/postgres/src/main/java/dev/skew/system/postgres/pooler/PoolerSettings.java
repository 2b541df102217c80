package dev.skew.system.postgres.pooler;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;
import java.util.Locale;

/**
 * The configuration of PgBouncer.
 *
 * @param maxUserConnections 0 for no limit
 * @param queryWaitTimeout zero for no limit
 */
public record PoolerSettings(
    boolean enabled,
    int poolSize,
    int maxClientConn,
    int maxUserConnections,
    Duration queryWaitTimeout) {

  public static final PoolerSettings DEFAULT =
      new PoolerSettings(/* enabled= */ false, 20, 100, 0, Duration.ofMinutes(2));

  /** The settings that the admin console can change. */
  public enum Name implements Keyword {
    DEFAULT_POOL_SIZE,
    MAX_CLIENT_CONN,
    MAX_USER_CONNECTIONS,
    QUERY_WAIT_TIMEOUT;

    @Override
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public int get(Name name) {
    return switch (name) {
      case DEFAULT_POOL_SIZE -> poolSize;
      case MAX_CLIENT_CONN -> maxClientConn;
      case MAX_USER_CONNECTIONS -> maxUserConnections;
      case QUERY_WAIT_TIMEOUT -> (int) queryWaitTimeout.toSeconds();
    };
  }

  PoolerSettings with(Name name, int value) {
    return new PoolerSettings(
        enabled,
        name == Name.DEFAULT_POOL_SIZE ? value : poolSize,
        name == Name.MAX_CLIENT_CONN ? value : maxClientConn,
        name == Name.MAX_USER_CONNECTIONS ? value : maxUserConnections,
        name == Name.QUERY_WAIT_TIMEOUT ? Duration.ofSeconds(value) : queryWaitTimeout);
  }

  /** The most connections that it opens to the server. */
  int serverLimit() {
    return maxUserConnections > 0 ? Math.min(poolSize, maxUserConnections) : poolSize;
  }
}
