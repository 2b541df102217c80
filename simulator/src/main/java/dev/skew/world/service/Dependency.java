package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.service.CallCounters.Counter;
import dev.skew.world.service.ServiceEvent.AttemptEnded;
import dev.skew.world.service.ServiceEvent.AttemptSent;
import dev.skew.world.service.ServiceEvent.BreakerChanged;
import dev.skew.world.service.ServiceEvent.CallWithheld;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** An instance's client for one dependency, with its retries, breaker, bulkhead and cache. */
public final class Dependency {

  private static final String TIMEOUT = "timeout";
  private static final String UNREACHABLE = "unreachable";

  private final ServiceContext context;
  private final LongSupplier callIds;
  private final CircuitBreaker breaker;
  private final RetryBudget budget;
  private final ReadCache cache;
  private final Map<Long, Attempt> attempts = new TreeMap<>();
  private EdgeSettings settings;
  private final LatencyScores scores;
  private final CallCounters counters = new CallCounters();
  private final ProxyCounters proxy = new ProxyCounters();
  private final OutlierDetector outliers;
  private int roundRobinIndex;

  /**
   * @param callIds supplies ids that are unique across all dependencies of the instance
   */
  Dependency(ServiceContext context, EdgeSettings settings, LongSupplier callIds) {
    this.context = context;
    this.settings = settings;
    this.callIds = callIds;
    this.breaker = new CircuitBreaker(settings.breaker());
    this.budget = new RetryBudget(settings.budget());
    this.cache = new ReadCache(settings.cache());
    this.scores = new LatencyScores(context.random);
    this.outliers = new OutlierDetector(settings.outliers());
  }

  public EdgeSettings settings() {
    return settings;
  }

  public CircuitBreaker breaker() {
    return breaker;
  }

  public CallCounters counters() {
    return counters;
  }

  /** The calls as a proxy between the instance and the service counts them. */
  public ProxyCounters proxyCounters() {
    return proxy;
  }

  public OutlierDetector outliers() {
    return outliers;
  }

  /** The instances of the service. */
  public List<NodeId> instances() {
    return context.graph().instancesOf(settings.name().to());
  }

  /** How many of them are neither cordoned nor ejected. */
  public long healthyInstances(long nowNanos) {
    return instances().stream()
        .filter(each -> !context.graph().cordoned().contains(each))
        .filter(each -> !outliers.isEjected(each, nowNanos))
        .count();
  }

  /** The number of entries in the read cache. */
  public int cachedEntries() {
    return cache.size();
  }

  /** The number of attempts in flight. */
  public int underWay() {
    return attempts.size();
  }

  /** Whether an attempt to this instance is in flight. */
  public boolean isWaitingFor(NodeId instance) {
    return attempts.values().stream().anyMatch(attempt -> attempt.to.equals(instance));
  }

  void configure(EdgeSettings newSettings) {
    settings = newSettings;
    CircuitBreaker.State before = breaker.state();
    breaker.configure(newSettings.breaker());
    recordBreakerChange(before);
    budget.configure(newSettings.budget());
    cache.configure(newSettings.cache());
  }

  /**
   * Calls the dependency on behalf of a job.
   *
   * @param done called once with the result, possibly immediately
   */
  void call(Job job, Consumer<Status> done) {
    check(job.outstanding == null, "call %d waits for two dependencies", job.call.id());
    if (cache.hits(context.nowNanos(), job.request())) {
      done.accept(Status.OK);
      return;
    }
    budget.deposit(context.nowNanos());
    LogicalCall call = new LogicalCall(job, done);
    job.outstanding = call;
    call.attempt();
  }

  /** Handles a reply, and returns whether it matched an attempt in flight. */
  boolean onReply(ServiceMessage.Reply reply) {
    Attempt attempt = attempts.remove(reply.id());
    if (attempt == null) {
      return false;
    }
    counters.increment(Counter.REPLIES);
    attempt.end(reply.status(), reply.status().label());
    return true;
  }

  /** Fails all attempts to an instance whose connection was lost. */
  void onPeerLost(NodeId peer) {
    List<Attempt> lost = new ArrayList<>(attempts.values());
    for (Attempt attempt : lost) {
      if (attempt.to.equals(peer) && attempts.remove(attempt.id) != null) {
        proxy.countReset();
        attempt.end(Status.ERROR, UNREACHABLE);
      }
    }
  }

  /** Picks the instance to call; empty if the selection panics. */
  private Optional<NodeId> pickInstance(ServiceRequest request) {
    if (isStateful()) { // only the owner has the key's state, even if cordoned
      List<NodeId> owners = instances();
      return Optional.of(owners.get(Digests.slot(request.key(), owners.size())));
    }
    List<NodeId> instances =
        outliers.eligible(
            context.graph().balancedInstancesOf(settings.name().to()), context.nowNanos());
    if (context.service().latencyClock() != LatencyClock.NONE) {
      return scores.choose(instances);
    }
    roundRobinIndex = (roundRobinIndex + 1) % instances.size();
    return Optional.of(instances.get(roundRobinIndex));
  }

  private boolean isStateful() {
    for (ServiceSettings service : context.graph().services()) {
      if (service.name().equals(settings.name().to())) {
        return service.stateful();
      }
    }
    return false;
  }

  private void recordBreakerChange(CircuitBreaker.State before) {
    if (breaker.state() != before) {
      context.record(new BreakerChanged(context.self, settings.name(), before, breaker.state()));
    }
  }

  /** An invalid response does not count as a failure of the callee. */
  private static boolean isFailure(Status status) {
    return status != Status.OK && status != Status.INVALID;
  }

  private boolean tryAcquirePermit() {
    CircuitBreaker.State before = breaker.state();
    boolean passes = breaker.tryAcquire(context.nowNanos());
    recordBreakerChange(before);
    return passes;
  }

  private void record(boolean failure) {
    CircuitBreaker.State before = breaker.state();
    breaker.record(context.nowNanos(), failure);
    recordBreakerChange(before);
  }

  /** A call with all of its attempts. */
  private final class LogicalCall implements Job.Call {

    private final Job job;
    private final Consumer<Status> done;
    private int count;
    private long current;
    private @Nullable ServiceTimer pause;
    private long sentNanos;
    private boolean sent;
    private final long startNanos = context.nowNanos();

    /** The proxy's response if no further attempt is made; null until the first has ended. */
    private @Nullable Status response;

    private boolean isAnswered;
    private boolean isTimedOut;

    LogicalCall(Job job, Consumer<Status> done) {
      this.job = job;
      this.done = done;
    }

    void attempt() {
      count++;
      if (job.isExpired(context.nowNanos())) {
        complete(Status.EXPIRED);
      } else if (settings.bulkhead() > 0 && attempts.size() >= settings.bulkhead()) {
        counters.increment(Counter.OVER_BULKHEAD);
        supersede(Status.OVERLOADED);
        failLocally("bulkhead");
      } else if (!tryAcquirePermit()) {
        counters.increment(Counter.NOT_PERMITTED);
        failLocally("breaker");
      } else {
        Optional<NodeId> to = pickInstance(job.request());
        to.ifPresentOrElse(this::send, this::onPanic);
      }
    }

    /** The panic is recovered, and the request fails. */
    private void onPanic() {
      breaker.release();
      failLocally("panic");
    }

    /** Fails the call without a retry, because the cause is local and would persist. */
    private void failLocally(String reason) {
      recordWithheld(reason);
      complete(Status.ERROR);
    }

    private void recordWithheld(String reason) {
      context.record(new CallWithheld(context.self, settings.name(), job.request().id(), reason));
    }

    private void send(NodeId to) {
      counters.increment(Counter.ATTEMPTS);
      if (count > 1) {
        counters.increment(Counter.RETRIES);
        supersede(null);
      }
      sentNanos = context.nowNanos();
      sent = true;
      current = callIds.getAsLong();
      long remaining = Math.min(settings.timeoutNanos(), job.deadlineNanos - context.nowNanos());
      attempts.put(
          current,
          new Attempt(
              current, to, this, startTimeout(current, remaining), context.readLatencyClock()));
      context.record(new AttemptSent(context.self, settings.name(), job.request().id(), count));
      context.send(
          to,
          new ServiceMessage.Call(
              current,
              job.request(),
              count,
              context.graph().propagation().deadlines() ? remaining : 0));
    }

    private ServiceTimer startTimeout(long id, long nanos) {
      return context.after(nanos, () -> onTimeout(id));
    }

    private void onTimeout(long id) {
      Attempt attempt = attempts.remove(id);
      if (attempt != null) {
        if (context.graph().propagation().cancellation()) {
          context.send(attempt.to, new ServiceMessage.Cancel(id));
        }
        attempt.end(Status.ERROR, TIMEOUT);
      }
    }

    void onAttemptEnded(Attempt attempt, Status status, String outcome) {
      attempt.timer.cancel();
      countOutcome(status, outcome);
      isTimedOut = outcome.equals(TIMEOUT);
      isAnswered = !isTimedOut && !outcome.equals(UNREACHABLE);
      response = isAnswered ? status : isTimedOut ? Status.EXPIRED : Status.OVERLOADED;
      if (settings.outliers().enabled()) {
        outliers.record(attempt.to, isFailure(status), instances().size(), context.nowNanos());
      }
      measure(attempt, status == Status.OK);
      long request = job.request().id();
      context.record(new AttemptEnded(context.self, settings.name(), request, count, outcome));
      record(isFailure(status));
      if (!status.isRetryable()) {
        complete(status);
      } else if (!settings.retry().allowsAnother(count)) {
        counters.increment(Counter.RETRIES_EXHAUSTED);
        complete(status);
      } else if (!budget.tryWithdraw(context.nowNanos())) {
        counters.increment(Counter.RETRIES_OVER_BUDGET);
        recordWithheld("budget");
        complete(status);
      } else {
        pause =
            context.after(
                settings.retry().pauseNanos(count, context.random), LogicalCall.this::attempt);
      }
    }

    private void countOutcome(Status status, String outcome) {
      counters.durations().observeNanos(context.nowNanos() - sentNanos);
      if (isFailure(status)) {
        counters.increment(Counter.FAILED);
      } else {
        counters.increment(Counter.SUCCEEDED);
        if (count > 1) {
          counters.increment(Counter.RETRIES_SUCCEEDED);
        }
      }
      if (outcome.equals(TIMEOUT)) {
        counters.increment(Counter.TIMED_OUT);
      }
    }

    /** A failed attempt counts as its whole timeout. */
    private void measure(Attempt attempt, boolean succeeded) {
      if (context.service().latencyClock() != LatencyClock.NONE) {
        long latencyNanos =
            succeeded ? context.readLatencyClock() - attempt.startNanos : settings.timeoutNanos();
        scores.record(attempt.to, latencyNanos);
      }
    }

    /** Discards the outcome of the previous attempt. */
    private void supersede(@Nullable Status next) {
      if (isAnswered && response != null) {
        proxy.countRetried(response);
      }
      response = next;
      isAnswered = false;
      isTimedOut = false;
    }

    /** Envoy times only the requests that the upstream answered. */
    private void countResponse(Status last) {
      proxy.countResponse(last);
      if (isAnswered) {
        proxy.time(context.nowNanos() - startNanos);
      } else if (isTimedOut) {
        proxy.countTimeout();
      }
    }

    private void complete(Status status) {
      if (response != null) {
        countResponse(response);
      }
      job.outstanding = null;
      if (sent) { // an unsent call does not affect the cache
        cache.onResult(context.nowNanos(), job.request(), status == Status.OK);
      }
      done.accept(status);
    }

    @Override
    public void abandon() {
      if (pause != null) {
        pause.cancel();
      }
      Attempt attempt = attempts.remove(current);
      if (attempt != null) {
        attempt.timer.cancel();
        context.send(attempt.to, new ServiceMessage.Cancel(current));
        breaker.release();
      }
    }
  }

  /**
   * An attempt in flight.
   *
   * @param startNanos the latency clock's reading at its start
   */
  private record Attempt(
      long id, NodeId to, LogicalCall call, ServiceTimer timer, long startNanos) {

    void end(Status status, String outcome) {
      call.onAttemptEnded(this, status, outcome);
    }
  }

  /** Estimated heap of the cache and the calls in flight. */
  long estimatedBytes() {
    return attempts.size() * 250L + cache.estimatedBytes() + outliers.estimatedBytes();
  }
}
