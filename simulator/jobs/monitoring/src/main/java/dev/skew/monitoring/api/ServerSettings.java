package dev.skew.monitoring.api;

import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The scrape and evaluation settings that a server's status endpoints report. */
public record ServerSettings(
    Optional<Mode> mode,
    Optional<Long> intervalMillis,
    Optional<Long> scrapeMillis,
    Optional<Long> lookbackMillis,
    Labels externalLabels) {
  public static final ServerSettings UNKNOWN =
      new ServerSettings(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Labels.EMPTY);

  /** Checks access to the server and reads its settings. */
  public static ServerSettings read(PrometheusClient client) {
    client.checkAccess();
    Map<?, ?> global = global(client);
    Map<String, String> labels = new TreeMap<>();
    if (global.get("external_labels") instanceof Map<?, ?> external) {
      external.forEach((name, value) -> labels.put(String.valueOf(name), String.valueOf(value)));
    }
    return new ServerSettings(
        client.status("buildinfo").flatMap(ServerSettings::modeOf),
        ScrapeConfig.interval(String.valueOf(global.get("evaluation_interval"))),
        ScrapeConfig.interval(String.valueOf(global.get("scrape_interval"))),
        client
            .status("flags")
            .flatMap(flags -> ScrapeConfig.interval(flags.field("query.lookback-delta"))),
        Labels.of(labels));
  }

  /** The versions of Mimir, which names its application, and of Thanos are not Prometheus's. */
  private static Optional<Mode> modeOf(ApiResponse build) {
    String version = build.field("version");
    return build.field("application").isEmpty() && version.matches("[2-9]\\..*")
        ? Optional.of(version.startsWith("2") ? Mode.V2 : Mode.V3)
        : Optional.empty();
  }

  private static Map<?, ?> global(PrometheusClient client) {
    return client.status("config").map(config -> global(config.field("yaml"))).orElse(Map.of());
  }

  private static Map<?, ?> global(String yaml) {
    try {
      Object config =
          new Load(LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build())
              .loadFromString(yaml);
      return config instanceof Map<?, ?> root && root.get("global") instanceof Map<?, ?> global
          ? global
          : Map.of();
    } catch (YamlEngineException e) {
      return Map.of();
    }
  }
}
