package dev.skew.serve.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.CoordinatedShutdown;

/**
 * The network settings of a cluster member.
 *
 * @param host the address at which other members reach this one
 * @param port the port for messages between members
 * @param url the base URL to which other members forward HTTP requests
 * @param frameBytes the maximum message size
 */
public record ClusterSettings(String host, int port, String url, long frameBytes) {

  private static final String SECTION = "skew.cluster";

  /** The allowance for a message's contents other than the request body. */
  private static final long ENVELOPE_BYTES = 256 * 1024;

  /**
   * Reads the section {@code skew.cluster}.
   *
   * @return empty for a standalone server
   * @throws ConfigException if a setting is invalid
   */
  public static Optional<ClusterSettings> from(Config config) {
    if (!config.getBoolean(SECTION + ".enabled")) {
      return Optional.empty();
    }
    if (config.getString("skew.journal.kind").equals("file")) {
      throw new ConfigException.BadValue(
          "skew.journal.kind",
          "a cluster requires a shared journal; set kind to postgresql, with url, user and"
              + " password");
    }
    String host = config.getString(SECTION + ".host");
    return Optional.of(
        new ClusterSettings(
            host,
            config.getInt(SECTION + ".port"),
            url(config, host),
            config.getBytes("skew.limits.body") + ENVELOPE_BYTES));
  }

  private static String url(Config config, String host) {
    String configured = config.getString(SECTION + ".url");
    if (!configured.isEmpty()) {
      if (!configured.matches("https?://[^/]+")) {
        throw new ConfigException.BadValue(
            SECTION + ".url", "must have the form http://10.0.0.1:8321, got " + configured);
      }
      return configured;
    }
    int port = config.getInt("skew.http.port");
    if (port == 0) {
      throw new ConfigException.BadValue(
          "skew.http.port",
          "a cluster member cannot use port 0; set a fixed port or skew.cluster.url");
    }
    if (isLoopback(config.getString("skew.http.interface")) && !isLoopback(host)) {
      throw new ConfigException.BadValue(
          "skew.http.interface",
          "other cluster members cannot forward requests to a loopback address; set it to "
              + host
              + " and set a token");
    }
    return "http://" + host + ":" + port;
  }

  private static boolean isLoopback(String host) {
    return host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
  }

  /** Explains a shutdown that the operator did not request. */
  public static Optional<String> explain(CoordinatedShutdown.Reason reason) {
    if (reason.equals(CoordinatedShutdown.clusterJoinUnsuccessfulReason())) {
      return Optional.of(
          "cannot join the cluster: the other servers that use this journal did not respond;"
              + " check that all servers can reach each other's skew.cluster.host and port");
    }
    return reason.equals(CoordinatedShutdown.clusterDowningReason())
        ? Optional.of("shut down after a partition from the cluster majority; restart this server")
        : Optional.empty();
  }

  /** The Pekko cluster configuration, which takes precedence over the application's. */
  public Config pekkoConfig() {
    Map<String, Object> overrides =
        Map.of(
            "pekko.remote.artery.canonical.hostname",
            host,
            "pekko.remote.artery.canonical.port",
            port,
            "pekko.remote.artery.advanced.maximum-frame-size",
            frameBytes);
    return ConfigFactory.parseMap(overrides, SECTION)
        .withFallback(
            ConfigFactory.parseResources(
                ClusterSettings.class,
                "pekko.conf",
                ConfigParseOptions.defaults().setAllowMissing(false)));
  }
}
