package dev.skew.serve.http.routing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.skew.serve.history.HistorySources;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    ExternalUrl externalUrl,
    AuthProxy proxy,
    Path scenarios,
    String runbooks,
    String alertmanager,
    String alertmanagerToken,
    HistorySources historySources,
    Limits limits,
    Map<Quotas.Kind, Integer> quotas) {

  public record Limits(
      int sandboxes,
      int nodes,
      long bodyBytes,
      int streams,
      int commandRate,
      Duration queryTime,
      Duration auditTime,
      int sandboxesPerPerson,
      Duration attemptTime) {}

  /** Reads the {@code skew} section of a configuration. */
  public static HttpSettings of(Config skew) {
    Config limits = skew.getConfig("limits");
    return new HttpSettings(
        skew.getString("http.interface"),
        skew.getInt("http.port"),
        skew.getString("http.token"),
        skew.getStringList("http.allowed-origins"),
        ExternalUrl.of(skew.getString("http.external-url")),
        AuthProxy.of(skew.getConfig("auth-proxy")),
        Path.of(skew.getString("scenarios")),
        skew.getString("runbooks"),
        skew.getString("alertmanager"),
        skew.getString("alertmanager-token"),
        HistorySources.of(skew),
        new Limits(
            limits.getInt("sandboxes"),
            limits.getInt("nodes"),
            limits.getBytes("body"),
            limits.getInt("streams"),
            limits.getInt("command-rate"),
            limits.getDuration("query-time"),
            limits.getDuration("audit-time"),
            limits.getInt("sandboxes-per-person"),
            limits.getDuration("attempt-time")),
        Stream.of(Quotas.Kind.values())
            .collect(Collectors.toMap(kind -> kind, kind -> limits.getInt(kind.setting()))));
  }

  /** Whether requests need no authentication. */
  public boolean isOpen() {
    return token.isEmpty();
  }

  /** Whether the value of a Host header, which may be empty, names this machine. */
  static boolean isLocal(String authority) {
    return authority.matches("(localhost|127\\.[\\d.]+|\\[::1])(:\\d+)?|");
  }

  /** Omits the settings that hold credentials. */
  @Override
  public String toString() {
    return "HttpSettings[" + host + ":" + port + "]";
  }

  /**
   * Checks that remote access needs a token.
   *
   * @throws ConfigException if the server would be reachable from other machines without a token
   */
  public void requireTokenUnlessLoopback() {
    boolean isLoopback = host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
    requireTokenIf(!isLoopback, "listening on " + host);
    requireTokenIf(
        !isLocal(externalUrl.origin().replaceFirst("^https?://", "")), ExternalUrl.SETTING);
    requireTokenIf(!proxy.header().isEmpty(), "skew.auth-proxy.header");
  }

  private void requireTokenIf(boolean isRemote, String reason) {
    if (isRemote && isOpen()) {
      throw new ConfigException.BadValue(
          "skew.http.token", reason + " requires authentication; set a token with SKEW_TOKEN");
    }
  }
}
