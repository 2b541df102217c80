package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.RandomSource;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.service.ServiceEvent.EffectApplied;
import dev.skew.world.service.ServiceEvent.WorkDone;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One instance of a service, as a state machine from inputs to effects.
 *
 * <p>Its state is mutable, but all I/O goes through {@link #on}; time, randomness and configuration
 * are injected. A request holds a concurrency slot during its own work and its sequential
 * dependency calls, until it is answered. This continues after its caller gives up, unless
 * deadlines or cancellation are propagated.
 */
public final class ServiceNode {

  private static final double NANOS_PER_SECOND = 1e9;

  private final ServiceContext context;
  private final EffectLedger ledger;
  private final RequestAdmission admission;
  private final List<Dependency> dependencies = new ArrayList<>();
  private final Map<CallKey, Job> activeJobs = new LinkedHashMap<>();
  private long lastCall;
  private boolean hasExternalLoad;
  private boolean started;

  /** Identifies a call at the callee. */
  private record CallKey(NodeId caller, long call) {}

  /**
   * Creates a new incarnation of an instance.
   *
   * @param ledger the durable state of earlier incarnations
   * @param clock the machine's clock, for the service's own measurements
   * @param random this incarnation's own stream
   */
  public ServiceNode(
      NodeId self, ServiceGraph graph, EffectLedger ledger, NodeClock clock, RandomSource random) {
    this.context = new ServiceContext(self, graph, clock, random);
    this.ledger = ledger;
    this.admission = new RequestAdmission(context, this::startJob);
    for (EdgeSettings edge : graph.edgesFrom(context.service().name())) {
      dependencies.add(new Dependency(context, edge, () -> ++lastCall));
    }
  }

  /** The name of the service. */
  public String service() {
    return context.service().name();
  }

  /** The number of queued requests. */
  public int queueLength() {
    return admission.queueLength();
  }

  /** The number of requests in progress. */
  public int inHand() {
    return admission.active();
  }

  /** The counters of this process's incoming calls. */
  public ServiceCounters counters() {
    return context.counters;
  }

  /** Reports the current value of every signal. It does not change the instance. */
  public void collect(long nowNanos, SignalSink sink) {
    context.signals.collect(sink);
    sink.value(Signal.REQUEST_IN_FLIGHT, List.of(), inHand() + queueLength());
  }

  /** The services that it calls. */
  public List<Dependency> dependencies() {
    return Collections.unmodifiableList(dependencies);
  }

  /** The service of another instance. */
  public String serviceOf(NodeId instance) {
    return context.graph().serviceOf(instance).name();
  }

  /** The state of each dependency's circuit breaker. */
  public Map<EdgeName, CircuitBreaker.State> breakers() {
    Map<EdgeName, CircuitBreaker.State> states = new LinkedHashMap<>();
    for (Dependency each : dependencies) {
      states.put(each.settings().name(), each.breaker().state());
    }
    return states;
  }

  /**
   * Processes one input.
   *
   * @return the effects to execute, in order
   */
  public List<ServiceEffect> on(long nowNanos, ServiceInput input) {
    context.begin(nowNanos);
    if (input instanceof ServiceInput.Received received) {
      onMessage(received.from(), received.message());
    } else if (input instanceof ServiceInput.TimerFired fired) {
      fired.timer().fire();
    } else if (input instanceof ServiceInput.PeerLost lost) {
      dependencies.forEach(each -> each.onPeerLost(lost.peer()));
    } else if (input instanceof ServiceInput.Configured configured) {
      configure(configured.graph());
    } else if (input instanceof ServiceInput.Started) {
      check(!started, "%s was started twice in one incarnation", context.self);
      started = true;
      startExternalLoad();
    } else {
      throw new AssertionError("unknown input " + input);
    }
    return context.takeEffects();
  }

  private void onMessage(NodeId from, ServiceMessage message) {
    if (message instanceof ServiceMessage.Call call) {
      admission.onCall(from, call);
    } else if (message instanceof ServiceMessage.Reply reply) {
      onReply(from, reply);
    } else if (message instanceof ServiceMessage.Cancel cancel) {
      onCancel(from, cancel);
    }
  }

  /** A late reply matches no attempt, but is still counted. */
  private void onReply(NodeId from, ServiceMessage.Reply reply) {
    for (Dependency each : dependencies) {
      if (each.onReply(reply)) {
        return;
      }
    }
    String callee = serviceOf(from);
    for (Dependency each : dependencies) {
      if (each.settings().name().to().equals(callee)) {
        each.counters().increment(CallCounters.Counter.REPLIES);
      }
    }
  }

  private void onCancel(NodeId caller, ServiceMessage.Cancel cancel) {
    if (!context.graph().propagation().cancellation()
        || admission.cancelQueued(caller, cancel.id())) {
      return;
    }
    Job job = activeJobs.get(new CallKey(caller, cancel.id()));
    if (job == null) {
      return;
    }
    if (!job.cancelled) {
      context.counters.onCanceled(context.nowNanos() - job.arrivedNanos);
    }
    job.cancelled = true;
    Job.Call outstanding = job.outstanding;
    if (outstanding != null) {
      outstanding.abandon();
      job.outstanding = null;
      close(job);
    }
  }

  private void configure(ServiceGraph graph) {
    context.configure(graph);
    List<EdgeSettings> edges = graph.edgesFrom(service());
    check(edges.size() == dependencies.size(), "the edges of %s have changed", service());
    for (int i = 0; i < edges.size(); i++) {
      dependencies.get(i).configure(edges.get(i));
    }
    startExternalLoad();
  }

  /** Starts a job that has got a slot, skipping the work of a duplicate write. */
  private void startJob(Job job) {
    if (job.caller != null) {
      activeJobs.put(new CallKey(job.caller, job.call.id()), job);
    }
    if (isDuplicateWrite(job)) {
      // Deferred, because a queue full of such jobs would recurse as deep.
      context.after(0, () -> finish(job, Status.OK));
      return;
    }
    Trouble trouble = context.service().trouble();
    double sampledNanos = context.service().work().sampleNanos(context.random.nextDouble());
    long workNanos = Math.round(sampledNanos * trouble.slowness());
    context.after(workNanos, () -> onWorkDone(job, workNanos));
  }

  private boolean isDuplicateWrite(Job job) {
    return context.service().stateful()
        && context.service().idempotent()
        && job.request().write()
        && ledger.has(job.request().id());
  }

  /** Work runs to completion even if the caller has given up, like an uncancellable query. */
  private void onWorkDone(Job job, long workNanos) {
    context.record(new WorkDone(context.self, service(), job.request().id(), workNanos));
    Trouble trouble = context.service().trouble();
    if (trouble.failShare() > 0 && context.random.nextBoolean(trouble.failShare())) {
      finish(job, trouble.failsAs());
      return;
    }
    if (context.service().stateful() && job.request().write() && job.caller != null) {
      context.save(() -> onSaved(job), () -> finish(job, Status.ERROR));
    } else {
      proceed(job);
    }
  }

  private void onSaved(Job job) {
    apply(job.request().id());
    proceed(job);
  }

  /** Two attempts may have run concurrently; a unique key lets only one of them commit. */
  private void apply(long request) {
    if (context.service().idempotent() && ledger.has(request)) {
      return;
    }
    ledger.add(request);
    context.record(new EffectApplied(context.self, service(), request));
  }

  /** Calls the next dependency that the request needs, or responds if there is none. */
  private void proceed(Job job) {
    while (!job.cancelled && job.caller != null && job.step < dependencies.size()) {
      Dependency next = dependencies.get(job.step++);
      double fraction = next.settings().share();
      if (fraction >= 1 || context.random.nextBoolean(fraction)) {
        next.call(job, status -> onDependency(job, next.settings(), status));
        return;
      }
    }
    finish(job, Status.OK);
  }

  private void onDependency(Job job, EdgeSettings edge, Status status) {
    if (status == Status.OK || edge.optional()) {
      proceed(job);
    } else {
      finish(job, status == Status.EXPIRED ? Status.EXPIRED : Status.ERROR);
    }
  }

  private void finish(Job job, Status status) {
    if (!job.cancelled) {
      context.respond(job, status);
    }
    close(job);
  }

  private void close(Job job) {
    if (job.caller != null) {
      activeJobs.remove(new CallKey(job.caller, job.call.id()));
    }
    admission.onJobFinished();
    check(
        activeJobs.size() <= admission.active(),
        "%d jobs run in %d slots",
        activeJobs.size(),
        admission.active());
  }

  /** Starts external load, such as a batch job, a noisy neighbor or an ad hoc query. */
  private void startExternalLoad() {
    double rate = context.service().trouble().extraPerSecond();
    if (!hasExternalLoad && rate > 0) {
      hasExternalLoad = true;
      scheduleExternalRequest(rate);
    }
  }

  private void scheduleExternalRequest(double ratePerSecond) {
    int instances = context.graph().instancesOf(service()).size();
    double gap = context.random.nextExponential() * NANOS_PER_SECOND * instances / ratePerSecond;
    context.after((long) gap, this::onExternalRequest);
  }

  private void onExternalRequest() {
    double rate = context.service().trouble().extraPerSecond();
    hasExternalLoad = rate > 0;
    if (hasExternalLoad) {
      ServiceRequest extra = new ServiceRequest(-1, "", "", false, false);
      admission.onCall(null, new ServiceMessage.Call(++lastCall, extra, 1, 0));
      scheduleExternalRequest(rate);
    }
  }

  /** Estimated heap of queued and running requests, and caches. */
  public long estimatedBytes() {
    return (queueLength() + inHand()) * 400L
        + dependencies.stream().mapToLong(Dependency::estimatedBytes).sum();
  }
}
