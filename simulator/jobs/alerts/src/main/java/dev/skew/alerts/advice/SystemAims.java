package dev.skew.alerts.advice;

import dev.skew.alerts.coverage.Components;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.Targets;
import dev.skew.rehearse.tune.rule.RuleInputs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A testable alert with the faults of a team's system that are aimed at it. Of each kind of fault,
 * that is the one on the component which it watches and users depend on most.
 *
 * @param watched the components whose failures its series show
 * @param hits those faults, in the order of the catalogs
 * @param others the remaining faults whose aims fit it, on any component
 */
record SystemAims(
    AdoptedAlert alert,
    RuleInputs inputs,
    Set<String> watched,
    List<Aiming.Hit> hits,
    List<Aiming.Hit> others) {
  static SystemAims of(
      AdoptedAlert alert,
      List<Binding> bindings,
      List<ApplicableFault> faults,
      Components components) {
    Set<String> watched = components.withConsumers(components.readBy(alert));
    Map<String, ApplicableFault> byName = new LinkedHashMap<>();
    faults.stream().filter(canAimAt(alert)).forEach(each -> byName.put(each.name(), each));
    Function<Aiming.Hit, ApplicableFault> faultOf =
        hit -> Objects.requireNonNull(byName.get(hit.fault().name()));
    List<Aiming.Hit> all =
        new Aiming(alert, bindings, "")
            .hits(byName.values().stream().map(ApplicableFault::fault).toList());
    Predicate<Aiming.Hit> isWatched = hit -> watched.contains(faultOf.apply(hit).component());
    List<Aiming.Hit> near =
        all.stream().noneMatch(isWatched)
            ? all
            : all.stream()
                .filter(isWatched.or(hit -> faultOf.apply(hit).component().equals(Targets.SYSTEM)))
                .toList();
    Map<String, ApplicableFault> chosen = new HashMap<>(); // by kind; never iterated
    near.stream()
        .map(faultOf)
        .forEach(
            fault ->
                chosen.merge(
                    fault.kind(),
                    fault,
                    (one, next) ->
                        components.share(next.component()) > components.share(one.component())
                            ? next
                            : one));
    Predicate<Aiming.Hit> isChosen =
        hit ->
            Objects.requireNonNull(chosen.get(faultOf.apply(hit).kind()))
                .fault()
                .family()
                .equals(hit.fault().family());
    return new SystemAims(
        alert,
        new RuleInputs.Resolver(alert.groups()).of(alert.rule()),
        watched,
        near.stream().filter(isChosen).toList(),
        all.stream().filter(hit -> !near.contains(hit) || !isChosen.test(hit)).toList());
  }

  /** A fault without aims is for the rules on the exporter of its data store, or else on clocks. */
  static Predicate<ApplicableFault> canAimAt(AdoptedAlert alert) {
    Set<String> jobs = new TreeSet<>();
    alert.readings().forEach(each -> jobs.add(each.job()));
    boolean readsClocks =
        alert.metrics().stream().anyMatch(each -> each.matches(SystemChoice.OF_CLOCKS));
    return each ->
        each.fault().use().isPresent()
            || ((each.target().kind().equals(each.component())
                    && !each.component().equals(Targets.SYSTEM))
                ? jobs.contains(each.component())
                : readsClocks);
  }

  /** How long a fault must last for the alert to fire and notify; 0 if no run can be that long. */
  long millisFor(Aiming.Hit hit, int rate) {
    return FaultSelection.excess(inputs, hit, rate).isPresent()
        ? 0
        : PlanTiming.faultMillis(
            inputs, FaultSelection.buildUpMillis(hit.fault()) + hit.growthMillis(rate));
  }

  /** The same for any fault of a watched component, if the alert waits for a value to grow. */
  long growthMillis(String component, int rate) {
    return hits.stream()
        .filter(hit -> watched.contains(component) && hit.growthMillis(rate) > 0)
        .mapToLong(hit -> millisFor(hit, rate))
        .max()
        .orElse(0);
  }

  /** The same for a fault by name; 0 if it is not among some hits. */
  long millisFor(String fault, List<Aiming.Hit> among, int rate) {
    return among.stream()
        .filter(hit -> hit.fault().name().equals(fault))
        .mapToLong(hit -> millisFor(hit, rate))
        .max()
        .orElse(0);
  }
}
