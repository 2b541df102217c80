package dev.skew.serve.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.CoordinatedShutdown;

/**
 * Where a server meets others that share its sandboxes.
 *
 * @param host the address at which others of the cluster reach this one
 * @param port for what servers say to each other
 * @param url by which others pass on what this server is asked over HTTP
 * @param frameBytes how long a message may be
 */
public record ClusterSettings(String host, int port, String url, long frameBytes) {

  private static final String SECTION = "skew.cluster";

  /** What a message holds besides a scenario that was sent with a request. */
  private static final long ENVELOPE_BYTES = 256 * 1024;

  /**
   * Reads the section {@code skew.cluster}.
   *
   * @return empty where the server is alone
   * @throws ConfigException that says what to do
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
    String given = config.getString(SECTION + ".url");
    if (!given.isEmpty()) {
      if (!given.matches("https?://[^/]+")) {
        throw new ConfigException.BadValue(
            SECTION + ".url", "must have the form http://10.0.0.1:8321, got " + given);
      }
      return given;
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

  /** Why a member ended, where nobody ended it. */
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

  /** What makes Pekko a member of the cluster; goes before the application's own. */
  public Config pekkoConfig() {
    Map<String, Object> own =
        Map.of(
            "pekko.remote.artery.canonical.hostname",
            host,
            "pekko.remote.artery.canonical.port",
            port,
            "pekko.remote.artery.advanced.maximum-frame-size",
            frameBytes);
    return ConfigFactory.parseMap(own, SECTION)
        .withFallback(
            ConfigFactory.parseResources(
                ClusterSettings.class,
                "pekko.conf",
                ConfigParseOptions.defaults().setAllowMissing(false)));
  }
}
