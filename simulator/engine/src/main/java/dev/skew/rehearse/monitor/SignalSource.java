package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.node.NodeHandle;
import java.util.List;
import java.util.Optional;

/** A deployment whose processes report signals, which the monitoring profile exports as metrics. */
public interface SignalSource {

  /** Reports the current series of a machine's process; none while it is down. */
  void collect(Cluster.Host host, MachineClock clock, SignalSink sink);

  /** Reports what a process, which can be that of a pod, measures itself. */
  void collectMeasured(NodeHandle server, long atNanos, SignalSink sink);

  /** The service that a process belongs to; empty while it is down, or if it is no service. */
  Optional<String> serviceOf(NodeHandle server);

  /** The servers of the queues that an application publishes to or consumes. */
  List<NodeHandle> queueServersOf(String service);

  /** How long a scrape of a running process would wait for a worker. */
  default long scrapeWaitNanos(Cluster.Host host, MachineClock clock) {
    return 0;
  }

  /** Reports the series that follow a schedule, as of a time in history since the epoch. */
  void collectScheduled(String service, long atMillis, SignalSink sink);

  /** The series that an instance of a service may report later, such as those of an error. */
  PossibleSignals possibleSignals(String service);
}
