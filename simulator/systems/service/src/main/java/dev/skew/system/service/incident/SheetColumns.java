package dev.skew.system.service.incident;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.incident.sheet.SheetSeries;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Combines the series of CSV files by service and quantity, and supplies missing units. */
final class SheetColumns {
  /** A usual latency without a unit is taken for milliseconds from this value. */
  private static final double MIN_MILLISECONDS = 20;

  private static final double MIN_BYTES = 1e6;

  private final Map<Labels, Curve> columns;
  private final Set<String> assumptions;
  private final Map<Quantity, Unit> inferred = new EnumMap<>(Quantity.class);

  /** Zero at each time of the data. */
  private final Curve zeros;

  private SheetColumns(Map<Labels, Curve> columns, Set<String> assumptions) {
    this.columns = columns;
    this.assumptions = assumptions;
    zeros = Curve.merge(columns.values(), Math::max).map(value -> 0);
  }

  /** Adds a sentence to the assumptions for each unit that it has to infer. */
  static List<Measured> of(Map<Labels, Curve> columns, Set<String> assumptions) {
    SheetColumns sheet = new SheetColumns(columns, assumptions);
    Map<String, Map<Quantity, Map<Labels, Curve>>> byService = new TreeMap<>();
    for (var each : columns.entrySet()) {
      Labels labels = each.getKey();
      String service = Measured.nameOf(labels.get(SheetSeries.SERVICE));
      byService
          .computeIfAbsent(service, key -> new EnumMap<>(Quantity.class))
          .computeIfAbsent(quantityOf(labels), key -> new TreeMap<>())
          .put(labels, sheet.filled(labels, each.getValue()).map(value -> Math.max(0, value)));
    }
    List<Measured> all = new ArrayList<>();
    for (var service : byService.entrySet()) {
      Map<Quantity, Measured> own = new EnumMap<>(Quantity.class);
      for (var series : service.getValue().entrySet()) {
        Measured each = sheet.combine(service.getKey(), series.getKey(), series.getValue());
        own.putIfAbsent(each.quantity(), each);
      }
      Set<Labels> traffic = service.getValue().getOrDefault(Quantity.TRAFFIC, Map.of()).keySet();
      relateFailures(own, traffic.stream().allMatch(each -> each.has(SheetSeries.STATUS)));
      all.addAll(own.values());
    }
    return all;
  }

  /** A series of errors that is never zero exists only while there are errors. */
  private Curve filled(Labels series, Curve curve) {
    boolean isSparse =
        quantityOf(series).isError()
            && !series.get(SheetSeries.SIGNAL).equals("success")
            && curve.quantile(0) > 0;
    long step = Math.max(curve.spacingMillis(), zeros.spacingMillis()) - 1;
    Curve gaps =
        isSparse ? zeros.without(time -> curve.at(time + step, 2 * step) > 0) : Curve.EMPTY;
    if (gaps.isEmpty()) {
      return curve;
    }
    assumptions.add(
        "Where the errors of %s have no value, they are read as zero."
            .formatted(series.get(SheetSeries.SERVICE)));
    return Curve.merge(List.of(curve, gaps), Math::max);
  }

  private record Unit(Quantity quantity, String base, double factor) {}

  private static Quantity quantityOf(Labels series) {
    return Quantity.valueOf(series.get(SheetSeries.QUANTITY));
  }

  /** Pods and routes add up, or are averaged. A total takes precedence over parts by status. */
  private Measured combine(String service, Quantity quantity, Map<Labels, Curve> series) {
    boolean hasTotal = series.keySet().stream().anyMatch(each -> !each.has(SheetSeries.STATUS));
    Unit unit = null;
    Map<Map<String, String>, Map<String, Curve>> bySource = new LinkedHashMap<>();
    for (var each : series.entrySet()) {
      String status = each.getKey().get(SheetSeries.STATUS);
      if (hasTotal && !status.isEmpty()) {
        continue;
      }
      String written = each.getKey().get(SheetSeries.UNIT);
      Unit own =
          written.isEmpty()
              ? inferred.computeIfAbsent(quantity, this::infer)
              : new Unit(quantity, written, 1);
      unit = unit == null ? own : unit;
      if (!own.base.equals(unit.base)) {
        assumptions.add(
            "The %s series of %s have different kinds of unit, and only one kind is used; export them in one unit."
                .formatted(quantity.label(), service));
        continue;
      }
      boolean isPart = !hasTotal && (quantity.isError() || quantity == Quantity.TRAFFIC);
      Map<String, String> source = isPart ? sourceOf(each.getKey()) : each.getKey().toMap();
      // The same status again, under another header, comes from another source.
      if (bySource.getOrDefault(source, Map.of()).containsKey(status)) {
        source = each.getKey().toMap();
      }
      bySource
          .computeIfAbsent(source, any -> new TreeMap<>())
          .put(status, each.getValue().map(value -> value * own.factor));
    }
    Unit used = Objects.requireNonNull(unit);
    List<Curve> curves =
        bySource.values().stream().map(each -> total(each, used.quantity)).toList();
    Curve sum = Curve.merge(curves, Double::sum);
    Curve count =
        Curve.merge(curves.stream().map(each -> each.map(value -> 1)).toList(), Double::sum);
    boolean isMean = used.base.matches("s|%");
    return new Measured(
        service, used.quantity, used.base, isMean ? sum.with(count, (total, n) -> total / n) : sum);
  }

  /** The labels of its pod or route, without those that give the status. */
  private static Map<String, String> sourceOf(Labels series) {
    Map<String, String> labels = new TreeMap<>(series.toMap());
    labels.keySet().removeIf(name -> name.startsWith("__"));
    labels.values().removeIf(series.get(SheetSeries.STATUS)::equalsIgnoreCase);
    return labels;
  }

  /** Adds up the statuses of one source. A class, such as 5xx, already includes its codes. */
  private static Curve total(Map<String, Curve> byStatus, Quantity quantity) {
    List<Curve> failed = new ArrayList<>();
    List<Curve> others = new ArrayList<>();
    for (var each : byStatus.entrySet()) {
      String digit = each.getKey().matches("\\d+") ? each.getKey().substring(0, 1) : "";
      if (!byStatus.containsKey(digit + "xx") && !byStatus.containsKey(digit + "..")) {
        (each.getKey().startsWith("5") ? failed : others).add(each.getValue());
      }
    }
    // A share of successes is stored as its complement.
    double overlap = quantity == Quantity.ERRORS ? 1 : 0;
    return failed.isEmpty()
        ? Curve.merge(others, (a, b) -> Math.max(0, a + b - overlap))
        : Curve.merge(failed, Double::sum);
  }

  /** Turns failed requests per second into a ratio, if the traffic is known. */
  private static void relateFailures(Map<Quantity, Measured> own, boolean isByStatus) {
    Measured traffic = own.get(Quantity.TRAFFIC);
    Measured failures = traffic == null ? null : own.remove(Quantity.FAILURES);
    if (traffic != null && failures != null) {
      Curve total =
          isByStatus
              ? Curve.merge(List.of(traffic.curve(), failures.curve()), Double::sum)
              : traffic.curve();
      // Panels are exported one by one, so their times can differ.
      long age = Math.max(0, failures.curve().spacingMillis() - 1);
      Curve failed = total.compute(time -> failures.curve().at(time, age));
      Curve ratio =
          total.with(failed, (all, bad) -> Math.min(1, (Double.isNaN(bad) ? 0 : bad) / all));
      own.put(Quantity.TRAFFIC, traffic.with(total));
      own.putIfAbsent(
          Quantity.ERRORS, new Measured(traffic.service(), Quantity.ERRORS, "%", ratio));
    }
  }

  /** Changes are found by ratios, so the unit matters mostly for the scenario. */
  private Unit infer(Quantity quantity) {
    Predicate<Quantity> isAlike = quantity.isLatency() ? Quantity::isLatency : quantity::equals;
    List<Curve> curves =
        columns.entrySet().stream()
            .filter(each -> !each.getKey().has(SheetSeries.UNIT) && !each.getValue().isEmpty())
            .filter(each -> isAlike.test(quantityOf(each.getKey())))
            .map(Map.Entry::getValue)
            .toList();
    double usual = curves.stream().mapToDouble(Curve::baseline).max().orElse(0);
    double peak = curves.stream().mapToDouble(Curve::max).max().orElse(0);
    if (quantity.isLatency()) {
      boolean isMillis =
          usual >= MIN_MILLISECONDS || curves.stream().allMatch(each -> each.baseline() >= 1);
      assume("Latencies", isMillis ? "milliseconds" : "seconds", "(ms) or (s)");
      return new Unit(quantity, "s", isMillis ? 1e-3 : 1);
    }
    if (quantity == Quantity.ERRORS) {
      assume("Errors", errorUnit(peak), "ratio, (%) or (req/s)");
      return peak <= 100
          ? new Unit(quantity, "%", peak <= 1 ? 1 : 0.01)
          : new Unit(Quantity.FAILURES, "/s", 1);
    }
    if (quantity.isResource()) {
      return new Unit(quantity, quantity == Quantity.MEMORY && usual >= MIN_BYTES ? "B" : "", 1);
    }
    assume("Request rates", "per second", "(req/s) or (req/min)");
    return new Unit(quantity, "/s", 1);
  }

  private static String errorUnit(double peak) {
    if (peak <= 1) {
      return "ratios";
    }
    return peak <= 100 ? "percentages" : "requests per second";
  }

  private void assume(String subject, String unit, String examples) {
    assumptions.add(
        "%s without a unit are read as %s; add %s to the header to confirm or change that."
            .formatted(subject, unit, examples));
  }
}
