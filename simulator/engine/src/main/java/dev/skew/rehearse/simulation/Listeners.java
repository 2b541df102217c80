package dev.skew.rehearse.simulation;

import dev.skew.kernel.TraceListener;
import dev.skew.observe.alert.RuleGroup;
import java.util.List;
import java.util.Optional;

/** Combines several listeners of one run. */
public record Listeners(List<RunListener> all) implements RunListener {

  public Listeners {
    all = List.copyOf(all);
  }

  @Override
  public void onCheckpoint(Checkpoint checkpoint) {
    all.forEach(listener -> listener.onCheckpoint(checkpoint));
  }

  @Override
  public boolean endsRun(long atNanos) {
    return all.stream().anyMatch(listener -> listener.endsRun(atNanos));
  }

  @Override
  public Optional<TraceListener> traceListener() {
    List<TraceListener> traces =
        all.stream().flatMap(listener -> listener.traceListener().stream()).toList();
    return switch (traces.size()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(traces.get(0));
      default ->
          Optional.of(
              (atNanos, event) -> traces.forEach(trace -> trace.onTraceEvent(atNanos, event)));
    };
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    return all.stream().flatMap(listener -> listener.onlookers(cluster).stream()).toList();
  }

  @Override
  public boolean discardsMeasures() {
    return all.stream().anyMatch(RunListener::discardsMeasures);
  }

  @Override
  public List<Alarm> alarms() {
    return all.stream().flatMap(listener -> listener.alarms().stream()).toList();
  }

  @Override
  public List<RuleGroup> ruleGroups() {
    return all.stream().flatMap(listener -> listener.ruleGroups().stream()).toList();
  }

  @Override
  public Optional<AlertingConfig> alerting() {
    return all.stream().flatMap(listener -> listener.alerting().stream()).findFirst();
  }
}
