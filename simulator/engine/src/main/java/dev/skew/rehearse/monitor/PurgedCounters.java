package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The counters that celery-exporter keeps for the workers of a queue. A scrape removes them once
 * the workers have been gone for ten minutes ({@code purge_worker_metrics}), and they return from
 * zero. Like the real exporter, this remembers what earlier scrapes saw.
 */
final class PurgedCounters implements Consumer<SignalSink> {

  private static final String PRESET = "celery";
  private static final long PURGE_NANOS = 600 * SimTime.SECOND;
  private static final Set<Signal> OF_WORKERS =
      Set.of(Signal.QUEUE_ACKNOWLEDGED, Signal.QUEUE_REDELIVERED, Signal.QUEUE_DEAD_LETTERED);

  private record Counter(Signal signal, List<String> attributes) {}

  private final Consumer<SignalSink> source;
  private final MachineClock clock;
  private Map<Counter, Double> purged = Map.of();
  private long workerSeenNanos;

  PurgedCounters(Consumer<SignalSink> source, MachineClock clock) {
    this.source = source;
    this.clock = clock;
    this.workerSeenNanos = clock.virtualNanos();
  }

  /** Whether a binding of a service is such a counter. One that the user wrote is not. */
  static boolean includes(Binding binding, String service, Scenario scenario) {
    return ModelFeature.PURGED_TASK_COUNTERS.isIn(scenario.model())
        && OF_WORKERS.contains(binding.signal())
        && scenario.monitoring().metrics().isFromPreset(PRESET, binding.name(), service);
  }

  @Override
  public void accept(SignalSink sink) {
    Map<Counter, Double> totals = new LinkedHashMap<>();
    source.accept(
        new SignalSink() {
          @Override
          public void value(Signal signal, List<String> attributes, double value) {
            if (OF_WORKERS.contains(signal)) {
              totals.merge(new Counter(signal, attributes), value, Double::sum);
            } else if (signal == Signal.QUEUE_CONSUMERS && value > 0) {
              workerSeenNanos = clock.virtualNanos();
            }
          }

          @Override
          public void durations(Signal signal, List<String> attributes, Durations durations) {}
        });
    if (clock.virtualNanos() - workerSeenNanos > PURGE_NANOS) {
      purged = totals;
      return;
    }
    // A restart of the queue resets its totals.
    if (purged.entrySet().stream()
        .anyMatch(each -> totals.getOrDefault(each.getKey(), 0.0) < each.getValue())) {
      purged = Map.of();
    }
    totals.forEach(
        (counter, total) ->
            sink.value(
                counter.signal, counter.attributes, total - purged.getOrDefault(counter, 0.0)));
  }
}
