package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds one rule: if users are hurt and no fault explains it, the latest operator's change in the
 * timeline, or by the trainer, becomes the fault.
 */
class MistakeScoring extends OutcomeScoring {

  /** The events of the latest entry that is no fault by itself, while there is no other fault. */
  private final List<TimedEvent> suspect = new ArrayList<>();

  private record TimedEvent(long atNanos, FaultEvent event) {}

  MistakeScoring(RunRequest request) {
    super(request);
  }

  @Override
  public void onEvent(long atNanos, FaultEvent event) {
    super.onEvent(atNanos, event);
    if (!incidents().isHidden(event.entry())) {
      return;
    }
    Fault fault = event.command().fault();
    if (!FaultTypes.classify(fault).isEmpty()) {
      suspect.clear();
    } else if (!fault.isTelemetryOnly()) {
      onChange(atNanos, event);
    }
  }

  private void onChange(long atNanos, FaultEvent event) {
    List<FaultClass> classes = FaultTypes.classifyMistake(event.command().fault());
    if (incidents().isTracked(event, classes)) {
      incidents().track(atNanos, event, classes);
    } else if (incidents().all().isEmpty()) {
      if (event instanceof FaultEvent.Injected) {
        suspect.removeIf(each -> !each.event().entry().equals(event.entry()));
      }
      if (event instanceof FaultEvent.Injected
          || suspect.stream().anyMatch(each -> each.event().entry().equals(event.entry()))) {
        suspect.add(new TimedEvent(atNanos, event));
      }
    }
  }

  @Override
  void onSecond() {
    if (!suspect.isEmpty() && recovery().hasHurtUsers(suspect.get(0).atNanos())) {
      for (TimedEvent each : suspect) {
        Fault change = each.event().command().fault();
        incidents().track(each.atNanos(), each.event(), FaultTypes.classifyMistake(change));
      }
      suspect.clear();
    }
  }
}
