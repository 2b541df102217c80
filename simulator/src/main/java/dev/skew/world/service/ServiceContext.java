package dev.skew.world.service;

import dev.skew.kernel.RandomSource;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.Signals;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/** The state that all parts of an instance share: identity, clock and pending effects. */
final class ServiceContext {

  final NodeId self;
  final RandomSource random;
  final ServiceCounters counters = new ServiceCounters();
  final Signals signals = new Signals();
  private List<ServiceEffect> effects = new ArrayList<>();
  private ServiceGraph graph;
  private ServiceSettings service;
  private final NodeClock clock;
  private long nowNanos;

  ServiceContext(NodeId self, ServiceGraph graph, NodeClock clock, RandomSource random) {
    this.self = self;
    this.clock = clock;
    this.random = random;
    this.graph = graph;
    this.service = graph.serviceOf(self);
  }

  void begin(long now) {
    nowNanos = now;
  }

  List<ServiceEffect> takeEffects() {
    if (effects.isEmpty()) { // for example, after a cancelled timer
      return List.of();
    }
    List<ServiceEffect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }

  void configure(ServiceGraph newGraph) {
    graph = newGraph;
    service = newGraph.serviceOf(self);
  }

  long nowNanos() {
    return nowNanos;
  }

  /** Reads the service's latency clock; 0 if it has none. */
  long readLatencyClock() {
    return switch (service.latencyClock()) {
      case NONE -> 0;
      case WALL -> clock.wallNanos(nowNanos);
      case MONOTONIC -> clock.monotonicNanos(nowNanos);
    };
  }

  ServiceGraph graph() {
    return graph;
  }

  ServiceSettings service() {
    return service;
  }

  void send(NodeId to, ServiceMessage message) {
    effects.add(new ServiceEffect.Ask(to, message));
  }

  /** Responds to a job's caller; external load is only counted. */
  void respond(Job job, Status status) {
    if (job.caller != null) {
      counters.onResponse(status, nowNanos - job.arrivedNanos);
      signals
          .durations(Signal.REQUEST_DURATION, "", "", Integer.toString(status.code()))
          .observe(nowNanos - job.arrivedNanos, 1);
      ServiceMessage.Reply reply = new ServiceMessage.Reply(job.call.id(), status);
      effects.add(new ServiceEffect.Answer(job.caller, reply));
    } else {
      counters.onExternalResponse(status, nowNanos - job.arrivedNanos);
    }
  }

  void record(ServiceEvent event) {
    effects.add(new ServiceEffect.Note(event));
  }

  /** Writes to disk, then runs {@code done}, or {@code failed} if the disk is full. */
  void save(Runnable done, Runnable failed) {
    effects.add(new ServiceEffect.Save(new ServiceTimer(done), new ServiceTimer(failed)));
  }

  /** Schedules an action. */
  ServiceTimer after(long nanos, Runnable action) {
    ServiceTimer timer = new ServiceTimer(action);
    effects.add(new ServiceEffect.SetTimer(timer, nanos));
    return timer;
  }
}
