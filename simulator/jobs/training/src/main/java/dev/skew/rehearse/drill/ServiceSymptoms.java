package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.SignalSource;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.node.NodeHandle;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** Measures which services fail, are slow or run out of connections. It does not change the run. */
final class ServiceSymptoms {
  /** The latency objective of the built-in alerts. */
  private static final long[] SLOW_NANOS = {500 * SimTime.MILLISECOND};

  /** A smaller share of the requests can be chance. */
  private static final double MIN_SHARE = 0.05;

  private final Cluster cluster;

  /** The previous counts of each process. */
  private IdentityHashMap<NodeHandle, Counts> previous = new IdentityHashMap<>(); // never iterated

  record Symptom(FaultClass faultClass, String service) {}

  ServiceSymptoms(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The symptoms since the previous call. */
  List<Symptom> sample(long atNanos) {
    SignalSource source = cluster.find(SignalSource.class).orElse(null);
    if (source == null) {
      return List.of();
    }
    List<NodeHandle> servers = new ArrayList<>(cluster.guests().servers());
    cluster.hosts().forEach(host -> servers.add(host.handle()));
    List<Symptom> symptoms = new ArrayList<>();
    IdentityHashMap<NodeHandle, Counts> current = new IdentityHashMap<>();
    for (NodeHandle server : servers) {
      Optional<String> service = source.serviceOf(server);
      if (service.isPresent()) {
        Counts counts = new Counts(server.life());
        source.collectMeasured(server, atNanos, counts);
        current.put(server, counts);
        counts
            .symptomsSince(earlierCounts(server))
            .forEach(each -> symptoms.add(new Symptom(each, service.get())));
      }
    }
    previous = current;
    return symptoms;
  }

  /** A restart resets the counts. */
  private Counts earlierCounts(NodeHandle server) {
    Counts earlier = previous.get(server);
    return earlier != null && earlier.incarnation == server.life()
        ? earlier
        : new Counts(server.life());
  }

  /** What a process has counted since its start. */
  private static final class Counts implements SignalSink {
    private final int incarnation;
    private long requests;
    private long failed;
    private long slow;
    private double poolTimeouts;

    Counts(int incarnation) {
      this.incarnation = incarnation;
    }

    @Override
    public void value(Signal signal, List<String> attributes, double value) {
      if (signal == Signal.POOL_TIMEOUTS) {
        poolTimeouts += value;
      }
    }

    @Override
    public void durations(Signal signal, List<String> attributes, Durations durations) {
      if (signal == Signal.REQUEST_DURATION || signal == Signal.INGRESS_DURATION) {
        String status = attributes.get(signal.attributes().indexOf("status"));
        requests += durations.count();
        failed += status.startsWith("5") ? durations.count() : 0;
        slow += durations.buckets(SLOW_NANOS)[1];
      } else if (signal == Signal.MESSAGE_DURATION) {
        String result = attributes.get(signal.attributes().indexOf("result"));
        requests += durations.count();
        failed += result.equals("failure") ? durations.count() : 0;
      }
    }

    List<FaultClass> symptomsSince(Counts earlier) {
      double chance = MIN_SHARE * (double) (requests - earlier.requests);
      List<FaultClass> symptoms = new ArrayList<>();
      if (failed - earlier.failed > chance) {
        symptoms.add(FaultClass.FAILING_SERVICE);
      }
      if (slow - earlier.slow > chance) {
        symptoms.add(FaultClass.SLOW_SERVICE);
      }
      if (poolTimeouts > earlier.poolTimeouts) {
        FaultTypes.classNamed("pool-exhaustion").ifPresent(symptoms::add);
      }
      return symptoms;
    }
  }
}
