package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.sheet.Quantity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** How much a change matters to the users of an application. */
final class Weights {
  /** This part of a change counts even if the entry does not show it, as there can be others. */
  private static final double MIN_SHOWN = 0.1;

  /** The entry confirms a change that accounts for a rise of this part of its level. */
  private static final double MIN_CONFIRMED = 0.25;

  /** Fewer failures per minute count only if the entry shows them. */
  private static final double FEW_FAILURES = 3;

  private final List<Measured> series;
  private final Map<Measured, Double> medians = new HashMap<>(); // never iterated

  /** The mean requests per second of the services that have traffic. */
  final Map<String, Double> rates = new TreeMap<>();

  /** Of the busy services that no other calls, the one in which requests spend the most time. */
  final String entry;

  Weights(List<Measured> series, Calls calls) {
    this.series = series;
    for (Measured each : series) {
      medians.put(each, each.curve().median());
      if (each.quantity() == Quantity.TRAFFIC) {
        rates.put(each.service(), each.curve().values().average().orElse(0));
      }
    }
    List<String> all = series.stream().map(Measured::service).distinct().toList();
    List<String> roots = all.stream().filter(each -> !calls.isCalled(each, all)).toList();
    ToDoubleFunction<String> rate = each -> rates.getOrDefault(each, rates.isEmpty() ? 1.0 : 0.0);
    double busy = roots.stream().mapToDouble(rate).max().orElse(0) / 10;
    Comparator<String> order =
        Comparator.comparing(calls::contains)
            .thenComparingDouble(each -> rate.applyAsDouble(each) * latency(each))
            .thenComparingDouble(rate);
    entry = roots.stream().filter(each -> !(rate(each) < busy)).max(order).orElse("");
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
      double[] peers =
          series.stream()
              .filter(each -> each.quantity() == quantity && each.unit().equals(measured.unit()))
              .mapToDouble(medians::get)
              .sorted()
              .toArray();
      return Math.max(
          measured.unit().matches("cores|%") ? 0.01 : 1e-9, peers[(peers.length - 1) / 2] / 10);
    }
    return quantity.isLatency() ? 0.001 : quantity == Quantity.ERRORS ? 0.005 : 0.2;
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
   * The geometric mean of its strength and of the strength that it accounts for at the entry. Along
   * a chain of calls only the first differs, and it is highest at the origin.
   */
  double score(Change change) {
    Change seen = during(additive(change), entry, additive(change).quantity());
    double passed = passedOn(change, entry);
    double shown = Math.min(passed, seen.rise() * Math.signum(change.rise()));
    double part = StrictMath.log1p(Math.max(MIN_SHOWN * passed, shown) / seen.base());
    return change.quantity().isResource() ? change.strength() : Math.sqrt(change.strength() * part);
  }

  /** Whether it is more than noise. A change that the entry confirms needs less evidence. */
  boolean isReal(Change change) {
    double rate = rate(change.service());
    if (Double.isNaN(rate) || !change.isSymptom()) {
      return !change.isSymptom() || change.isLarge();
    }
    double passed = passedOn(change, entry);
    Change seen = during(additive(change), entry, additive(change).quantity());
    boolean isShown =
        seen.rise() >= passed / 2 && Math.min(passed, seen.rise()) >= MIN_CONFIRMED * seen.base();
    boolean isFew = change.quantity().isError() && 60 * rate * change.rise() < FEW_FAILURES;
    boolean isClear = change.isLarge() && change.deviations(Change.MIN_FACTOR, rate) >= 3;
    boolean isConfirmed = isShown && !seen.service().equals(change.service());
    return isConfirmed ? change.deviations(1, rate) >= 2 : isClear && (isShown || !isFew);
  }
}
