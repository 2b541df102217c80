package dev.skew.world.sampling;

import dev.skew.kernel.SimTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins the moments at which resources were near their limit into periods, and keeps those that
 * last.
 */
final class UnresolvedLimits {

  /** One unusually slow sample can cause a shorter period. */
  private static final long MIN_LENGTH_NANOS = 2 * SimTime.SECOND;

  /** A period ends after this time without such a moment. */
  private static final long MAX_PAUSE_NANOS = 10 * SimTime.SECOND;

  private final Map<String, UnresolvedLimit> latest = new HashMap<>(); // never iterated
  private final Map<String, UnresolvedLimit> lasting = new LinkedHashMap<>();

  void add(String resource, long nowNanos) {
    UnresolvedLimit previous = latest.get(resource);
    long startNanos =
        previous != null && nowNanos - previous.lastNanos() <= MAX_PAUSE_NANOS
            ? previous.firstNanos()
            : nowNanos;
    UnresolvedLimit period = new UnresolvedLimit(resource, startNanos, nowNanos);
    latest.put(resource, period);
    if (nowNanos - startNanos >= MIN_LENGTH_NANOS) {
      long firstNanos = lasting.getOrDefault(resource, period).firstNanos();
      lasting.put(resource, new UnresolvedLimit(resource, firstNanos, nowNanos));
    }
  }

  List<UnresolvedLimit> list() {
    return lasting.values().stream()
        .sorted(Comparator.comparingLong(UnresolvedLimit::firstNanos))
        .toList();
  }
}
