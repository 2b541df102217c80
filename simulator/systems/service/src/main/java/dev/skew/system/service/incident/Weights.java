package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.sheet.Quantity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How much a change in the metrics of one service matters to the users of an application. Users are
 * taken to see what the entry service shows.
 */
final class Weights {
  /**
   * This part of a change counts even if the entry does not show it, because an application can
   * have other entries.
   */
  private static final double MIN_SHOWN = 0.1;

  /** The entry confirms a change that accounts for a rise of this part of its level. */
  private static final double MIN_CONFIRMED = 0.25;

  /** Fewer failures per minute count only if the entry shows them. */
  private static final double FEW_FAILURES = 3;

  /** A rate or a use of resources is negligible if comparable ones are this many times as high. */
  private static final double NEGLIGIBLE_FACTOR = 10;

  // The standard errors by which a change must stand out, with and without the entry's
  // confirmation.
  private static final double CONFIRMED_DEVIATIONS = 2;
  private static final double UNCONFIRMED_DEVIATIONS = 3;

  // The smallest values that matter, each in the unit of its quantity.
  private static final double LATENCY_FLOOR = 0.001;
  private static final double ERROR_SHARE_FLOOR = 0.005;
  private static final double OTHER_FLOOR = 0.2;
  private static final double UTILIZATION_FLOOR = 0.01;

  /** For a resource in any other unit, it only prevents a division by zero. */
  private static final double RESOURCE_FLOOR = 1e-9;

  private final List<Measured> series;
  private final Map<Measured, Double> medians = new HashMap<>(); // never iterated

  /** The mean requests per second of the services that have traffic. */
  final Map<String, Double> rates = new TreeMap<>();

  /** The service in which requests spend the most time, among the busy ones that no other calls. */
  final String entry;

  Weights(List<Measured> series, Calls calls) {
    this.series = series;
    for (Measured each : series) {
      medians.put(each, each.curve().median());
      if (each.quantity() == Quantity.TRAFFIC) {
        rates.put(each.service(), each.curve().values().average().orElse(0));
      }
    }
    entry = findEntry(calls);
  }

  private String findEntry(Calls calls) {
    List<String> all = series.stream().map(Measured::service).distinct().toList();
    List<String> roots = all.stream().filter(service -> !calls.isCalled(service, all)).toList();
    double minRate =
        roots.stream().mapToDouble(this::rateOrDefault).max().orElse(0) / NEGLIGIBLE_FACTOR;
    Comparator<String> likelihood =
        Comparator.comparing(calls::contains)
            .thenComparingDouble(service -> rateOrDefault(service) * latency(service))
            .thenComparingDouble(this::rateOrDefault);
    Predicate<String> isKnownToBeQuiet = service -> rate(service) < minRate;
    return roots.stream().filter(isKnownToBeQuiet.negate()).max(likelihood).orElse("");
  }

  /** If no traffic was recorded at all, the services count as equally busy. */
  private double rateOrDefault(String service) {
    return rates.getOrDefault(service, rates.isEmpty() ? 1.0 : 0.0);
  }

  /** The first series of a service with such a quantity. */
  Optional<Measured> of(String service, Predicate<Quantity> quantity) {
    return series.stream()
        .filter(each -> each.service().equals(service) && quantity.test(each.quantity()))
        .findFirst();
  }

  private double latency(String service) {
    return of(service, Quantity::isLatency).map(each -> each.curve().baseline()).orElse(0.0);
  }

  /** Requests per second; NaN if they were not recorded. */
  double rate(String service) {
    return rates.getOrDefault(service, Double.NaN);
  }

  /** The size below which a quantity does not matter, or is dominated by chance. */
  double floor(Measured measured) {
    Quantity quantity = measured.quantity();
    if (quantity.isResource()) {
      double least = measured.unit().matches("cores|%") ? UTILIZATION_FLOOR : RESOURCE_FLOOR;
      return Math.max(least, medianOfPeers(measured) / NEGLIGIBLE_FACTOR);
    }
    if (quantity.isLatency()) {
      return LATENCY_FLOOR;
    }
    return quantity == Quantity.ERRORS ? ERROR_SHARE_FLOOR : OTHER_FLOOR;
  }

  /** The typical level of all series with the same quantity and unit. */
  private double medianOfPeers(Measured measured) {
    double[] peers =
        series.stream()
            .filter(
                each ->
                    each.quantity() == measured.quantity() && each.unit().equals(measured.unit()))
            .mapToDouble(medians::get)
            .sorted()
            .toArray();
    return peers[(peers.length - 1) / 2];
  }

  /** What a quantity of a service did during a change, or else the change itself. */
  private Change during(Change change, String service, Quantity quantity) {
    return of(service, quantity::equals)
        .map(each -> change.seenIn(each, floor(each)))
        .filter(each -> !Double.isNaN(each.rise()))
        .orElse(change);
  }

  /** Means add up along calls, and percentiles do not. */
  private Change additive(Change change) {
    boolean isPercentile = change.quantity().rank() > 0;
    return isPercentile ? during(change, change.service(), Quantity.LATENCY) : change;
  }

  /** What a change adds to the value of a caller, if all its requests come from there. */
  double passedOn(Change change, String caller) {
    double share = change.series().unit().equals("/s") ? 1 : rate(change.service()) / rate(caller);
    return Math.abs(additive(change).rise()) * (Double.isFinite(share) ? share : 1);
  }

  /**
   * The geometric mean of the strength of a change and of the strength that it accounts for at the
   * entry. Along a chain of calls only the first differs, and it is highest at the origin.
   */
  double score(Change change) {
    if (change.quantity().isResource()) {
      return change.strength();
    }
    Change atEntry = atEntry(change);
    double expectedRise = passedOn(change, entry);
    double shownRise = Math.min(expectedRise, atEntry.rise() * Math.signum(change.rise()));
    double strengthAtEntry =
        StrictMath.log1p(Math.max(MIN_SHOWN * expectedRise, shownRise) / atEntry.base());
    return Math.sqrt(change.strength() * strengthAtEntry);
  }

  /** What the entry showed during a change. If it lacks that quantity, the change itself. */
  private Change atEntry(Change change) {
    Change additive = additive(change);
    return during(additive, entry, additive.quantity());
  }

  /** Whether a change is more than noise. One that the entry confirms needs less evidence. */
  boolean isReal(Change change) {
    if (!change.isSymptom()) {
      return true;
    }
    double rate = rate(change.service());
    if (Double.isNaN(rate)) {
      return change.isLarge();
    }
    Change atEntry = atEntry(change);
    boolean reachesUsers = shows(atEntry, passedOn(change, entry));
    if (reachesUsers && !atEntry.service().equals(change.service())) {
      return change.deviations(1, rate) >= CONFIRMED_DEVIATIONS;
    }
    boolean hasFewFailures =
        change.quantity().isError() && 60 * rate * change.rise() < FEW_FAILURES;
    boolean isClear =
        change.isLarge() && change.deviations(Change.MIN_FACTOR, rate) >= UNCONFIRMED_DEVIATIONS;
    return isClear && (reachesUsers || !hasFewFailures);
  }

  /** Whether the entry shows at least half of an expected rise, and that rise matters there. */
  private static boolean shows(Change atEntry, double expectedRise) {
    return atEntry.rise() >= expectedRise / 2
        && Math.min(expectedRise, atEntry.rise()) >= MIN_CONFIRMED * atEntry.base();
  }
}
