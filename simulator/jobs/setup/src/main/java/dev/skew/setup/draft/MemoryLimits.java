package dev.skew.setup.draft;

import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Setting;
import dev.skew.setup.metrics.RedisUsage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the limit of an application's heap, and that of a Redis server. */
final class MemoryLimits {

  private static final long MIB = 1L << 20;
  private static final long MAX_BYTES = 1L << 40;

  /** A smaller heap would not hold what a simulated process uses while it is idle. */
  private static final long MIN_HEAP_BYTES = 48 * MIB;

  private static final Pattern JVM_EXIT = Pattern.compile("-XX:\\+(Exit|Crash)OnOutOfMemoryError");
  private static final Pattern JVM_HEAP =
      Pattern.compile("-(?:Xmx|XX:MaxHeapSize=)(\\d{1,13})([kmgKMG]?)\\b");
  private static final Pattern NODE_HEAP =
      Pattern.compile("--max[-_]old[-_]space[-_]size[= ](\\d{1,7})\\b");

  /** The variables of other programs, such as MAVEN_OPTS, do not reach the application. */
  private static final Pattern RUNTIME_OPTIONS =
      Pattern.compile("(_|JDK_)?(JAVA|JVM|CATALINA|NODE)_\\w+");

  private static final Pattern MAX_MEMORY =
      Pattern.compile("(?i)maxmemory[ =\"']{1,9}(\\d{1,13})([kmg]?)(b?)\\b");
  private static final Pattern POLICY =
      Pattern.compile("(?i)maxmemory[-_]policy[ =\"']{1,9}([a-z-]{1,30})");

  /** Each overrides those before it. */
  private static final List<Setting.Origin> PRECEDENCE =
      List.of(Setting.Origin.FILE, Setting.Origin.VARIABLE, Setting.Origin.ARGUMENTS);

  private MemoryLimits() {}

  /** The keys of a service that state its limit; empty if the inputs show none. */
  static Map<String, Object> of(Node node) {
    return switch (node.role()) {
      case APPLICATION -> ofApplication(node);
      case CACHE, QUEUE -> node.isRedis() ? ofRedis(node) : Map.of();
      case INGRESS, STAND_IN, EXTERNAL, SYSTEM -> Map.of();
    };
  }

  private static Map<String, Object> ofApplication(Node node) {
    List<Setting> options =
        node.settings.stream()
            .filter(
                each ->
                    each.origin() == Setting.Origin.ARGUMENTS
                        || RUNTIME_OPTIONS.matcher(each.key()).matches())
            .toList();
    Optional<Double> heap =
        last(JVM_HEAP, options)
            .map(each -> bytes(each, 1024))
            .or(
                () ->
                    last(NODE_HEAP, options).map(each -> Double.parseDouble(each.group(1)) * MIB));
    return Entries.of(
        "heap",
        heap.filter(bytes -> bytes >= MIN_HEAP_BYTES).flatMap(MemoryLimits::size).orElse(null),
        "onHeapFull",
        last(JVM_EXIT, options).map(any -> "exit").orElse(null));
  }

  /** Metrics outrank files, because {@code CONFIG SET} changes a running server. */
  private static Map<String, Object> ofRedis(Node node) {
    // In redis.conf, 1m is 1,000,000 bytes and 1mb is 1,048,576.
    Optional<Double> stated =
        last(MAX_MEMORY, node.settings)
            .map(each -> bytes(each, each.group(3).isEmpty() ? 1000 : 1024));
    Optional<String> limit =
        node.usage
            .flatMap(RedisUsage::maxBytes)
            .map(Long::doubleValue)
            .or(() -> stated)
            .flatMap(MemoryLimits::size);
    Optional<Boolean> evicts =
        node.usage
            .flatMap(RedisUsage::policy)
            .or(() -> last(POLICY, node.settings).map(each -> each.group(1)))
            .map(policy -> !policy.equalsIgnoreCase("noeviction"))
            .or(() -> stated.map(any -> false)); // the default of Redis
    return limit
        .map(each -> Entries.of("maxMemory", each, "evicts", evicts.orElse(null)))
        .orElse(Map.of());
  }

  /** The match that takes effect, outside of comments. */
  private static Optional<MatchResult> last(Pattern pattern, List<Setting> settings) {
    return PRECEDENCE.stream()
        .flatMap(origin -> settings.stream().filter(each -> each.origin() == origin))
        .flatMap(each -> (each.key() + "= " + each.value()).lines())
        .flatMap(line -> pattern.matcher(line.split("(^|\\s)#", 2)[0]).results())
        .reduce((earlier, later) -> later);
  }

  /** Converts a match whose groups are a number and the prefix of its unit. */
  private static double bytes(MatchResult amount, int base) {
    int power = List.of("", "k", "m", "g").indexOf(amount.group(2).toLowerCase(Locale.ROOT));
    return Double.parseDouble(amount.group(1)) * StrictMath.pow(base, power);
  }

  private static Optional<String> size(double bytes) {
    return bytes >= MIB && bytes <= MAX_BYTES
        ? Optional.of(Math.round(bytes / MIB) + "MiB")
        : Optional.empty();
  }
}
