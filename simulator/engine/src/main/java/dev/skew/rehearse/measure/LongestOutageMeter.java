package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.simulation.Alarm;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.function.Supplier;

/**
 * The longest time for which an outage lasted without a page.
 *
 * @param pages the pages so far; none for the whole length of each outage
 */
record LongestOutageMeter(DegradationMeter seconds, Supplier<List<Alarm>> pages)
    implements Meter.OfCompletions {

  @Override
  public void begin(long atNanos) {
    seconds.begin(atNanos);
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    seconds.onCompleted(invocation, completion);
  }

  @Override
  public double value(long atNanos) {
    List<Outage> outages = seconds.outages();
    List<Alarm> alarms = outages.isEmpty() ? List.of() : pages.get();
    long nanos = outages.stream().mapToLong(each -> each.unpagedNanos(alarms)).max().orElse(0);
    return (double) nanos / SimTime.SECOND;
  }

  @Override
  public boolean isStillGrowing() {
    return seconds
        .ongoingOutage()
        .filter(outage -> outage.unpagedNanos(pages.get()) == outage.nanos())
        .isPresent();
  }

  @Override
  public long estimatedBytes() {
    return seconds.estimatedBytes();
  }
}
