package dev.skew.map.response;

import dev.skew.map.trial.NamedFault;
import dev.skew.observe.lint.Finding;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.world.meter.Signal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known about an alert before it runs.
 *
 * @param group its independent group; empty if it belongs to every group
 * @param names the adopted names, as {@code label="value"}
 * @param assumed the assumed bindings that it reads
 * @param signals the signals that its metrics are bound to, by metric name
 * @param findings its lint findings, and those of the recording rules that it reads
 * @param isPlanned whether the runs are those of an automatic plan, whose traffic and sizes are
 *     assumptions
 * @param isOnOwnSystem whether that plan is for a system that the team has described
 * @param aimed the planned faults that are aimed at it
 */
public record AlertFacts(
    String group,
    Basis basis,
    List<String> names,
    List<AssumedBinding> assumed,
    Map<String, Signal> signals,
    List<Finding> findings,
    boolean isPlanned,
    boolean isOnOwnSystem,
    List<PlannedFault> aimed) {

  /** Whether a fault is one that the alert is for. Any fault of a user's scenario can be. */
  public boolean isAimed(NamedFault fault) {
    return !isPlanned || aimed.stream().anyMatch(each -> each.name().equals(fault.label()));
  }

  public AlertFacts withBasis(Basis other) {
    return new AlertFacts(
        group, other, names, assumed, signals, findings, isPlanned, isOnOwnSystem, aimed);
  }

  /** The facts of a verdict that rests on recorded series alone, and so assumes nothing. */
  public AlertFacts measured() {
    return new AlertFacts(
        group, Basis.KNOWN, names, List.of(), signals, findings, isPlanned, isOnOwnSystem, aimed);
  }

  /** The facts of a verdict that rests on these bindings. */
  public AlertFacts assuming(List<AssumedBinding> bindings) {
    return new AlertFacts(
        group, Basis.ASSUMED, names, bindings, signals, findings, isPlanned, isOnOwnSystem, aimed);
  }

  public AlertFacts withAimed(List<PlannedFault> faults) {
    return new AlertFacts(
        group, basis, names, assumed, signals, findings, isPlanned, isOnOwnSystem, faults);
  }

  public List<String> assumedMetrics() {
    return assumed.stream().map(AssumedBinding::metric).toList();
  }

  /** The finding with the most severe proven effect. */
  public Optional<Finding> proof() {
    return findings.stream()
        .filter(each -> each.effect() != Finding.Effect.NONE)
        .min(Comparator.comparing(Finding::effect));
  }
}
