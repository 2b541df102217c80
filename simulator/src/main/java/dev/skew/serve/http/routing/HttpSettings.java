package dev.skew.serve.http.routing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The server's settings and limits, as documented in {@code reference.conf}.
 *
 * @param runbooks the directory of custom runbooks; empty for none
 * @param alertmanager the Alertmanager URL; empty for none
 * @param token empty to disable authentication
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

  public record Limits(
      int sandboxes, int nodes, long bodyBytes, int streams, int commandRate, Duration queryTime) {}

  /** Reads the {@code skew} section of a configuration. */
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
   * Checks that remote access needs a token.
   *
   * @throws ConfigException if the server would listen on a non-loopback address without a token
   */
  public void requireTokenUnlessLoopback() {
    boolean isLoopback = host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
    if (!isLoopback && token.isEmpty()) {
      throw new ConfigException.BadValue(
          "skew.http.token",
          "listening on " + host + " requires authentication; set a token with SKEW_TOKEN");
    }
  }
}
