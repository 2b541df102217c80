package dev.skew.setup.metrics;

import dev.skew.observe.telemetry.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What redis_exporter shows of the use of a server. */
public record RedisUsage(Program exporter) {

  static final String COMMANDS = "redis_commands_total";
  private static final String HITS = "redis_keyspace_hits_total";
  private static final String MISSES = "redis_keyspace_misses_total";
  private static final String KEYS = "redis_db_keys";
  private static final String EXPIRING_KEYS = "redis_db_keys_expiring";
  private static final String REMAINING_SECONDS = "redis_db_avg_ttl_seconds";
  private static final String MAX_BYTES = "redis_memory_max_bytes";
  private static final String INFO = "redis_instance_info";

  static final List<String> GAUGES =
      List.of(KEYS, EXPIRING_KEYS, REMAINING_SECONDS, MAX_BYTES, INFO);

  /** The commands with which caches are read. Job libraries mostly use lists, sets and hashes. */
  private static final List<String> GETS = List.of("get", "mget", "getex");

  /** The keys that expire, and how long they live. */
  public record Expiry(double keys, double ttlSeconds) {}

  /** The hit ratio of the lookups of all commands, including those of a job library. */
  public Optional<Double> hitRatio() {
    double hits = sum(HITS, any -> true);
    return hits > 0 && exporter.samples.containsKey(MISSES)
        ? Optional.of(hits / (hits + sum(MISSES, any -> true)))
        : Optional.empty();
  }

  /** The metric that suggests a cache. Counts by command can also rule one out. */
  public Optional<String> signOfCache() {
    if (exporter.samples.containsKey(COMMANDS)) {
      return gets() > 0 ? Optional.of(COMMANDS) : Optional.empty();
    }
    return hitRatio().map(any -> HITS);
  }

  public Optional<Double> getsPerSecond() {
    return Optional.of(gets()).filter(rate -> rate > 0 && exporter.hasRates);
  }

  /**
   * The expiry of the database with the most expiring keys; empty unless those are most of its
   * keys.
   */
  public Optional<Expiry> expiry() {
    return exporter
        .gaugesOf(EXPIRING_KEYS)
        .max(Comparator.comparingDouble(series -> beside(series, EXPIRING_KEYS)))
        .filter(series -> 2 * beside(series, EXPIRING_KEYS) > beside(series, KEYS))
        // On average, a key has half of its life left.
        .map(
            series ->
                new Expiry(beside(series, EXPIRING_KEYS), 2 * beside(series, REMAINING_SECONDS)))
        .filter(each -> each.ttlSeconds > 0);
  }

  /** 0 for a server without a limit. */
  public Optional<Long> maxBytes() {
    return exporter.gaugesOf(MAX_BYTES).map(series -> (long) beside(series, MAX_BYTES)).findFirst();
  }

  /** The value of {@code maxmemory-policy}. */
  public Optional<String> policy() {
    return exporter
        .gaugesOf(INFO)
        .map(each -> each.get("maxmemory_policy"))
        .filter(each -> !each.isEmpty())
        .findFirst();
  }

  private double gets() {
    return sum(COMMANDS, series -> GETS.contains(series.get("cmd")));
  }

  private double sum(String counter, Predicate<Labels> filter) {
    return exporter.samples.getOrDefault(counter, Map.of()).entrySet().stream()
        .filter(each -> filter.test(each.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** The value of a gauge with the labels of a series. */
  private double beside(Labels series, String gauge) {
    return exporter.gauges.getOrDefault(series.with(Labels.NAME, gauge), 0.0);
  }
}
