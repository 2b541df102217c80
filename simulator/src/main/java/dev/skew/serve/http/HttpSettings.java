package dev.skew.serve.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How the server is reached, and what it allows; {@code reference.conf} describes each.
 *
 * @param runbooks the folder of a team's own; empty where there is none
 * @param alertmanager its address; empty where there is none
 * @param token empty where everybody who reaches the server may do everything
 */
public record HttpSettings(
    String host,
    int port,
    String token,
    List<String> allowedOrigins,
    Path scenarios,
    String runbooks,
    String alertmanager,
    String alertmanagerToken,
    Limits limits) {

  /** How much of anything there may be. */
  record Limits(
      int sandboxes, int nodes, long bodyBytes, int streams, int commandRate, Duration queryTime) {}

  /** The section {@code skew} of a configuration. */
  public static HttpSettings of(Config skew) {
    Config limits = skew.getConfig("limits");
    return new HttpSettings(
        skew.getString("http.interface"),
        skew.getInt("http.port"),
        skew.getString("http.token"),
        skew.getStringList("http.allowed-origins"),
        Path.of(skew.getString("scenarios")),
        skew.getString("runbooks"),
        skew.getString("alertmanager"),
        skew.getString("alertmanager-token"),
        new Limits(
            limits.getInt("sandboxes"),
            limits.getInt("nodes"),
            limits.getBytes("body"),
            limits.getInt("streams"),
            limits.getInt("command-rate"),
            limits.getDuration("query-time")));
  }

  /** Omits the settings that hold credentials. */
  @Override
  public String toString() {
    return "HttpSettings[" + host + ":" + port + "]";
  }

  /**
   * Refuses to be open to the world.
   *
   * @throws ConfigException that says what to do
   */
  void requireTokenWhereStrangersCome() {
    boolean isOwn = host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
    if (!isOwn && token.isEmpty()) {
      throw new ConfigException.BadValue(
          "skew.http.token",
          "listening on " + host + " requires authentication; set a token with SKEW_TOKEN");
    }
  }
}
