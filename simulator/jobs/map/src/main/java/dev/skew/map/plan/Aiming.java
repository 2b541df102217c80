package dev.skew.map.plan;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.CheckRequests;
import dev.skew.rehearse.adopt.Reading;
import dev.skew.rehearse.tune.Aim;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.rule.Trend;
import dev.skew.rehearse.tune.rule.Triggers;
import dev.skew.rehearse.tune.rule.Triggers.Trigger;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Matches the aims of planned faults with what one alert reads. */
public final class Aiming {

  /** How closely an aim must fit the alert. */
  private enum Matching {
    /** Ignores fallback aims, and tests a prediction only with a fault that grows steadily. */
    STRICT,
    /** Includes fallback aims, and assumes that any change can set off a prediction. */
    LOOSE;

    boolean allows(Aim aim) {
      return this == LOOSE || !aim.isFallback();
    }

    /** The trend that an aim must cause for an alert that fires on the given one. */
    Trend requiredTrend(Trend trend) {
      return this == LOOSE && trend == Trend.PREDICTED ? Trend.DIFFERS : trend;
    }
  }

  /**
   * What an alert reads, and how that must change.
   *
   * @param bindings the bindings of one signal; a metric can combine several
   */
  private record Target(Reading reading, Trigger trigger, List<Binding> bindings) {

    String metric() {
      return reading.series().get(0).metric();
    }

    String signal() {
      return bindings.isEmpty() ? "" : bindings.get(0).signal().name().toLowerCase(Locale.ROOT);
    }

    Aim.Part part() {
      boolean isDuration =
          !metric().endsWith("_count")
              && bindings.stream()
                  .anyMatch(
                      each ->
                          each.signal().type() == Signal.Type.HISTOGRAM
                              && each.form() != Binding.Form.COUNTER);
      return isDuration ? Aim.Part.DURATION : Aim.Part.COUNT;
    }

    /** Whether it matches a series with these labels or, if it is bound, these attributes. */
    boolean selects(Map<String, String> values) {
      return bindings.isEmpty()
          ? hasSeries(values)
          : bindings.stream()
              .flatMap(each -> each.labelsFor(values).stream())
              .anyMatch(this::hasSeries);
    }

    /** Whether it reads only health checks, which the faults of requests do not affect. */
    boolean isOfHealthChecks() {
      return reading.series().stream().allMatch(CheckRequests::areOfRuntime);
    }

    /** Whether it is the total of a ratio, a source of labels, or a minimum of traffic. */
    boolean isAuxiliary() {
      boolean isTraffic = signal().matches(TRAFFIC) && part() == Aim.Part.COUNT;
      return trigger.trend() == Trend.NONE
          || metric().matches(".*_(info|labels)")
          || (isTraffic && trigger.trend() == Trend.RISES && selects(Map.of("status", "200")));
    }

    private boolean hasSeries(Map<String, String> labels) {
      return reading.series().stream()
          .anyMatch(
              series ->
                  labels.entrySet().stream()
                      .allMatch(each -> series.get(each.getKey()).equals(each.getValue())));
    }

    /** How far a gauge is from 0 or from the present at its limit, in seconds if it is a time. */
    double distance() {
      boolean isMillis =
          bindings.stream().anyMatch(each -> each.unit() == Binding.Unit.MILLISECONDS);
      return Math.abs(trigger.limit()) / (isMillis ? 1_000 : 1);
    }
  }

  /**
   * A fault that is aimed at the alert.
   *
   * @param seconds how long it takes to move a value to its limit, apart from {@code requests}
   * @param requests how many requests of users that takes
   */
  record Hit(PlannedFault fault, double seconds, double requests) {

    /** A fault that moves the value at once. */
    static Hit immediate(PlannedFault fault) {
      return new Hit(fault, 0, 0);
    }

    /**
     * The time from the injection until the value is at its limit, at a rate of requests per
     * second.
     */
    long delayMillis(int rate) {
      return FaultSelection.buildUpMillis(fault) + growthMillis(rate);
    }

    long growthMillis(int rate) {
      return (long) (1_000 * Math.min(Math.max(seconds, requests / rate), Integer.MAX_VALUE));
    }
  }

  /** A limit on a number of requests per second. */
  record RateLimit(double perSecond, Trend trend) {}

  private static final String TRAFFIC =
      "request_duration|ingress_duration|ingress_server_responses";

  private final List<Target> targets = new ArrayList<>();

  private final Optional<String> runtime;

  /** For a team's own system, whose faults do not depend on a runtime. */
  public Aiming(AdoptedAlert alert, List<Binding> bindings) {
    this(alert, bindings, Optional.empty());
  }

  /**
   * @param bindings the metric bindings of all services
   * @param runtime the runtime of the planned application; empty for none
   */
  public Aiming(AdoptedAlert alert, List<Binding> bindings, Optional<String> runtime) {
    this.runtime = runtime;
    List<Trigger> triggers = Triggers.of(alert.rule(), alert.groups());
    for (Reading reading : alert.readings()) {
      String metric = reading.series().get(0).metric();
      Map<Signal, List<Binding>> bySignal =
          bindings.stream()
              .filter(each -> reading.signal().isPresent() && each.sampleNames().contains(metric))
              .collect(Collectors.groupingBy(Binding::signal, TreeMap::new, Collectors.toList()));
      for (List<Binding> own :
          bySignal.isEmpty() ? List.of(List.<Binding>of()) : bySignal.values()) {
        triggers.stream()
            .filter(each -> each.selector().equals(reading.selector()))
            .forEach(each -> targets.add(new Target(reading, each, own)));
      }
    }
  }

  /** The given faults that are aimed at the alert. */
  List<Hit> hits(List<PlannedFault> faults) {
    List<Hit> hits = hits(faults, Matching.STRICT);
    return hits.isEmpty() ? hits(faults, Matching.LOOSE) : hits;
  }

  /** The faults of a system that the alert may notice, whether they are aimed at it or not. */
  List<PlannedFault> noticed(PlannedSystem system) {
    return hits(system.faults(), Matching.LOOSE).stream().map(Hit::fault).toList();
  }

  /**
   * Whether a routine event moves the series of the alert, and the alert is not meant to report it.
   */
  boolean isTestedBy(CatalogEvent event, PlannedFault occurrence) {
    return !hits(List.of(occurrence)).isEmpty() && !fits(event.spares());
  }

  /** Whether any of some aims fits the alert. */
  public boolean fits(List<Aim> aims) {
    return aims.stream()
        .anyMatch(aim -> targets.stream().anyMatch(target -> fits(aim, target, Matching.LOOSE)));
  }

  /** The selectors at which none of some faults is aimed. */
  public Set<String> unaimed(List<PlannedFault> faults) {
    Set<String> open = new TreeSet<>();
    targets.forEach(each -> open.add(PromqlEngine.format(each.reading.selector())));
    for (Hit hit : hits(faults)) {
      Optional<List<Aim>> aims = hit.fault().use().map(FaultUse::aims);
      for (Target each : targets) {
        boolean isAimed =
            aims.isEmpty() || aims.get().stream().anyMatch(it -> fits(it, each, Matching.LOOSE));
        if (isAimed || each.isAuxiliary()) {
          open.remove(PromqlEngine.format(each.reading.selector()));
        }
      }
    }
    return open;
  }

  /** Whether only the fallback aims of a system, if any, fit the alert. */
  boolean needsFallback(PlannedSystem system) {
    return hits(system.faults(), Matching.STRICT).isEmpty();
  }

  private List<Hit> hits(List<PlannedFault> faults, Matching matching) {
    List<Hit> hits = new ArrayList<>();
    Map<String, String> familyByGroup = new HashMap<>(); // never iterated
    for (PlannedFault fault : faults) {
      FaultUse use = fault.use().orElse(null);
      if (use == null) {
        if (targets.isEmpty()
            || targets.stream().anyMatch(each -> each.trigger.trend() != Trend.ABSENT)) {
          hits.add(Hit.immediate(fault));
        }
        continue;
      }
      boolean suitsRuntime = use.runtime().isEmpty() || use.runtime().equals(runtime);
      Optional<Hit> hit = hit(fault, use, matching);
      if (suitsRuntime && hit.isPresent()) {
        // The first family that fits takes its choice group.
        Optional<String> chosen =
            use.choiceGroup()
                .map(group -> familyByGroup.computeIfAbsent(group, key -> fault.family()));
        if (chosen.isEmpty() || chosen.get().equals(fault.family())) {
          hits.add(hit.get());
        }
      }
    }
    return hits;
  }

  /** Of several limits, the farthest counts. */
  private Optional<Hit> hit(PlannedFault fault, FaultUse use, Matching matching) {
    List<Hit> hits = new ArrayList<>();
    for (Aim aim : use.aims()) {
      for (Target target : targets) {
        if (matching.allows(aim) && fits(aim, target, matching)) {
          hits.add(
              new Hit(
                  fault,
                  quotient(target.distance(), aim.growsPerSecond()),
                  quotient(target.distance(), aim.growsPerRequest())));
        }
      }
    }
    return hits.stream().max(Comparator.comparingLong(each -> each.growthMillis(1)));
  }

  private static double quotient(double limit, double growth) {
    return growth > 0 && Double.isFinite(limit) ? limit / growth : 0;
  }

  private boolean fits(Aim aim, Target target, Matching matching) {
    Trend trend = target.trigger.trend();
    return aim.causes(matching.requiredTrend(trend))
        && target.metric().matches(aim.metric())
        && target.signal().matches(aim.signal())
        && target.reading.job().matches(aim.job())
        && (aim.part() == Aim.Part.ANY || aim.part() == target.part())
        && hasForm(target, aim.form())
        && target.selects(aim.selects())
        && (!target.isOfHealthChecks()
            || trend == Trend.ABSENT
            || aim.selects().containsKey("route"))
        && (aim.rejects().isEmpty() || !target.selects(aim.rejects()))
        && (aim.unless().isEmpty()
            || targets.stream().noneMatch(each -> each.metric().matches(aim.unless().get())));
  }

  /** A quotient of the same series, as with an offset, is a change and no share. */
  private boolean hasForm(Target target, Aim.Form form) {
    return switch (form) {
      case ANY -> true;
      case NONZERO -> target.trigger.limit() == 0;
      case SHARE ->
          Double.isNaN(target.trigger.limit())
              && targets.stream()
                  .filter(each -> each.trigger.trend() == Trend.NONE)
                  .filter(each -> each.signal().equals(target.signal()))
                  .anyMatch(each -> !each.reading.series().equals(target.reading.series()));
    };
  }

  /** Whether the alert fires below some request rate. */
  boolean needsTraffic() {
    return rateLimits().stream().anyMatch(each -> each.trend() == Trend.FALLS);
  }

  /** The absolute numbers of requests or errors with which the alert compares. */
  List<RateLimit> rateLimits() {
    return targets.stream()
        .filter(each -> each.signal().matches(TRAFFIC) && each.part() == Aim.Part.COUNT)
        .filter(each -> each.trigger.limit() > 0)
        .map(each -> new RateLimit(each.trigger.limit(), each.trigger.trend()))
        .toList();
  }
}
