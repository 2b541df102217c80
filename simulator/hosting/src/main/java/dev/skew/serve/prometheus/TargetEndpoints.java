package dev.skew.serve.prometheus;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.TargetConfig;
import dev.skew.observe.telemetry.TargetStatus;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The endpoint for scrape targets and their last scrapes. */
record TargetEndpoints(Monitoring monitoring, ClockMap clock) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Targets that relabeling drops are not listed. */
  ApiResult targets(ApiParameters parameters) {
    boolean includesActive = List.of("", "any", "active").contains(parameters.text("state"));
    List<TargetStatus> targets = includesActive ? monitoring.targets() : List.of();
    return ApiResult.of(
        json ->
            json.putObjects("activeTargets", targets, this::write)
                .put("droppedTargets", List.of()));
  }

  private void write(JsonObject json, TargetStatus target) {
    TargetConfig settings = target.config();
    String interval = Durations.format(settings.intervalNanos() / NANOS_PER_MILLI);
    String timeout = Durations.format(settings.timeoutNanos() / NANOS_PER_MILLI);
    String address = settings.identity().get("instance");
    String probed = settings.identity().get(DiscoveredTarget.PROBED_URL);
    String path = probed.isEmpty() ? "/metrics" : "/probe";
    String query =
        probed.isEmpty() ? "" : "?target=" + URLEncoder.encode(probed, StandardCharsets.UTF_8);
    String url = "http://" + address + path + query;
    Map<String, String> discovered = target.labels().toMap();
    discovered.remove("instance");
    discovered.put("__address__", address);
    discovered.put("__metrics_path__", path);
    discovered.put("__scheme__", "http");
    discovered.put("__scrape_interval__", interval);
    discovered.put("__scrape_timeout__", timeout);
    json.put("discoveredLabels", discovered)
        .put("labels", target.labels().toMap())
        .put("scrapePool", target.labels().get("job"))
        .put("scrapeUrl", url)
        .put("globalUrl", url);
    writeLastScrape(target.lastScrape(), address, url, json);
    json.put("scrapeInterval", interval).put("scrapeTimeout", timeout);
  }

  private void writeLastScrape(
      TargetStatus.@Nullable Scrape scrape, String address, String url, JsonObject json) {
    json.put("lastError", scrape == null ? "" : error(scrape.answer(), address, url))
        .put(
            "lastScrape",
            clock.toWallDate(
                scrape == null ? OptionalLong.empty() : OptionalLong.of(scrape.atMillis())))
        .putSeconds("lastScrapeDuration", scrape == null ? 0 : scrape.tookNanos())
        .put("health", scrape == null ? "unknown" : health(scrape.answer()));
  }

  private static String health(ScrapeAnswer.Kind result) {
    return result == ScrapeAnswer.Kind.PAGE ? "up" : "down";
  }

  /** The messages of Go's HTTP client, with the host name instead of its IP address. */
  private static String error(ScrapeAnswer.Kind result, String address, String url) {
    return switch (result) {
      case PAGE -> "";
      case REFUSAL ->
          "Get \"%s\": dial tcp %s: connect: connection refused".formatted(url, address);
      case SILENCE -> "Get \"%s\": context deadline exceeded".formatted(url);
    };
  }
}
