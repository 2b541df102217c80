package dev.skew.rehearse.search;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The promises that a request means, in a scenario. */
record Promises(SearchRequest request, Scenario scenario, Stage stage) {

  /** Detection that earns gold in a drill. */
  private static final Duration GOLD = Duration.ofMinutes(2);

  /**
   * Makes them.
   *
   * @param noise alerts that fire when nothing is wrong
   */
  List<Promise> all(Set<String> noise) {
    List<Promise> made = new ArrayList<>();
    for (PromiseKind kind : PromiseKind.values()) {
      if (request.promises().contains(kind)) {
        made.addAll(of(kind, noise));
      }
    }
    return made;
  }

  private List<Promise> of(PromiseKind kind, Set<String> noise) {
    return switch (kind) {
      case INVARIANT ->
          List.of(
              new SafetyPromise(
                  expectations(true),
                  Arrays.stream(Invariant.values())
                      .map(Invariant::label)
                      .collect(Collectors.toSet())));
      case SERVICE_LEVEL ->
          List.of(
              new ServicePromise(
                  expectations(false), Math.toIntExact(scenario.duration().toSeconds())));
      case MEDAL ->
          List.of(
              new SafetyPromise(List.of(), Set.of(Invariant.ACKNOWLEDGED_WRITES.label())),
              new PagingPromise(GOLD, noise));
      case ALERT -> List.of(new PagingPromise(request.grace(), noise));
    };
  }

  /**
   * What the scenario expects of every run, of invariants or of anything else but alerts: those are
   * of its own faults, and have a promise of their own.
   */
  private List<String> expectations(boolean ofInvariants) {
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < scenario.expect().size(); i++) {
      Expectation each = scenario.expect().get(i);
      boolean isOpen =
          each.probe() instanceof Probe.OfInvariant invariant
              && invariant.verdict() != Expectation.Verdict.HOLDS;
      if (each.seeds() == Expectation.Seeds.EVERY
          && each.probe() instanceof Probe.OfInvariant == ofInvariants
          && !(each.probe() instanceof Probe.OfAlert)
          && !isOpen) {
        texts.add(stage.expectations().get(i));
      }
    }
    return texts;
  }

  /** Refuses what cannot be broken, and what is broken always. */
  void requireBreakable() throws NothingToSearchException {
    boolean needsPager = request.promises().stream().anyMatch(PromiseKind::needsPager);
    if (needsPager
        && (request.routing().isEmpty() || request.rules().isEmpty())
        && request.rules().stream().noneMatch(group -> mayWake(group.rules()))) {
      throw new NothingToSearchException(
          request.rulesName()
              + ": no alert has a paging severity, so every outage would be a blind spot; set"
              + " severity: page on at least one alert");
    }
    if (needsPager && scenario.workloads().isEmpty()) {
      throw new NothingToSearchException(
          request.file()
              + ": no workloads, so the SLO cannot be measured; add a workload or use "
              + "--promise invariant");
    }
    if (request.promises().equals(Set.of(PromiseKind.SERVICE_LEVEL))
        && expectations(false).isEmpty()) {
      throw new NothingToSearchException(
          request.file()
              + ": no service-level expectation to check; add one under expect, such as { "
              + "measure: longest-outage, comparator: at-most, value: 30s }");
    }
  }

  private static boolean mayWake(List<Rule> rules) {
    return rules.stream()
        .anyMatch(each -> each instanceof Rule.Alerting alert && Alarm.mayBeRaisedBy(alert));
  }
}
