package dev.skew.system.service;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.placement.Placement;
import dev.skew.system.service.RolloutFaults.Change;
import dev.skew.system.service.RolloutFaults.Configure;
import dev.skew.system.service.RolloutFaults.Release;
import dev.skew.system.service.RolloutFaults.Rollback;
import dev.skew.world.fault.spi.ActiveFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The releases and variables of services on shared nodes. A defect belongs to a release or to a
 * value, so it affects every instance that starts with it, however that came about.
 */
final class PodRollouts {
  private final Supplier<Placement> placement;
  private final Map<List<String>, Flaws> defects = new HashMap<>(); // never iterated
  private final List<ActiveFault<? extends Change>> active = new ArrayList<>();
  private final Map<String, List<Map<String, String>>> environments =
      new HashMap<>(); // never iterated

  PodRollouts(Supplier<Placement> placement) {
    this.placement = placement;
  }

  List<Flaws> flawsOf(String service, String tag, Map<String, String> environment) {
    return Stream.concat(
            Stream.of(List.of(service, tag)),
            environment.entrySet().stream()
                .map(each -> List.of(service, each.getKey(), each.getValue())))
        .map(defects::get)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Numbers the environments with which the instances of a service have started, from 0. */
  int revisionOf(String service, Map<String, String> environment) {
    List<Map<String, String>> seen =
        environments.computeIfAbsent(service, name -> new ArrayList<>());
    if (!seen.contains(environment)) {
      seen.add(Map.copyOf(environment));
    }
    return seen.indexOf(environment);
  }

  /** Refuses a new defect in what is already deployed, because no instance would start with it. */
  Optional<Reason> checkReplacesPods(Change change) {
    if (change.flaws().isHarmless() || change.flaws().equals(defects.get(keyOf(change)))) {
      return Optional.empty();
    }
    String service = change.service();
    if (change instanceof Configure setting) {
      return placement
          .get()
          .variableOf(service, setting.variable())
          .filter(setting.value()::equals)
          .map(value -> ServiceRefusal.VALUE_OF_PODS.with(service, setting.variable(), value));
    }
    return placement
        .get()
        .tagOf(service)
        .filter(valueOf(change)::equals)
        .map(tag -> ServiceRefusal.VERSION_OF_PODS.with(service, tag));
  }

  private static List<String> keyOf(Change change) {
    return change instanceof Configure setting
        ? List.of(change.service(), setting.variable(), setting.value())
        : List.of(change.service(), valueOf(change));
  }

  /** Rolls out a change until it is withdrawn or replaced. */
  void start(ActiveFault<? extends Change> fault) {
    Change change = fault.fault();
    defects.put(keyOf(change), change.flaws());
    active.add(fault);
    fault.onEnd(() -> withdraw(List.of(fault)));
    deploy(change);
  }

  void rollBack(Rollback rollback) {
    List<ActiveFault<? extends Change>> ended = rollback.select(active);
    withdraw(ended);
    ended.forEach(ActiveFault::end);
  }

  private void withdraw(List<ActiveFault<? extends Change>> faults) {
    if (active.removeAll(faults)) {
      faults.forEach(each -> deploy(each.fault()));
    }
  }

  /** Rolls out the latest remaining value of what a change sets. */
  private void deploy(Change change) {
    List<ActiveFault<? extends Change>> rivals = rivalsOf(change);
    String value = rivals.isEmpty() ? null : valueOf(rivals.get(rivals.size() - 1).fault());
    if (change instanceof Configure setting) {
      placement.get().setVariable(change.service(), setting.variable(), value);
    } else {
      placement.get().setRelease(change.service(), value);
    }
  }

  /** The active changes that set the same thing as one, oldest first. */
  private List<ActiveFault<? extends Change>> rivalsOf(Change change) {
    return active.stream()
        .filter(
            each ->
                each.fault().service().equals(change.service())
                    && subjectOf(each.fault()).equals(subjectOf(change)))
        .toList();
  }

  private static String subjectOf(Change change) {
    return change instanceof Configure setting ? setting.variable() : "";
  }

  private static String valueOf(Change change) {
    return change instanceof Configure setting
        ? setting.value()
        : ((Release) change).version().toString();
  }

  /** Ends the changes that an operator's change of the workload has undone. */
  void onChanged(String service, String tag, Map<String, String> variables) {
    List<ActiveFault<? extends Change>> undone = new ArrayList<>();
    for (ActiveFault<? extends Change> each : active) {
      List<ActiveFault<? extends Change>> rivals = rivalsOf(each.fault());
      String deployed =
          each.fault() instanceof Configure setting ? variables.get(setting.variable()) : tag;
      if (each.fault().service().equals(service)
          && rivals.subList(rivals.indexOf(each), rivals.size()).stream()
              .noneMatch(later -> valueOf(later.fault()).equals(deployed))) {
        undone.add(each);
      }
    }
    active.removeAll(undone);
    undone.forEach(ActiveFault::end);
  }
}
