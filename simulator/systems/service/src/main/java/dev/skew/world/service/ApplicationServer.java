package dev.skew.world.service;

import dev.skew.world.application.Component;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Server;
import dev.skew.world.application.Step;
import dev.skew.world.meter.Signal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A service that handles requests and messages with its endpoints and their calls. */
final class ApplicationServer implements Behavior {
  private static final Result RATE_LIMITED = new Result(Status.OVERLOADED, 429, "");

  private final ServiceContext context;
  private final Component component;
  private final StepRunner steps;
  private final Map<String, Endpoint> endpoints = new LinkedHashMap<>();
  private final @Nullable Selector<Endpoint> mix;
  private final @Nullable RateLimiter limiter;

  ApplicationServer(ServiceContext context, Component component, StepRunner steps) {
    this.context = context;
    this.component = component;
    this.steps = steps;
    component.endpoints().forEach(each -> endpoints.put(each.name(), each));
    this.mix =
        endpoints.isEmpty()
            ? null
            : new Selector<>(context, component.endpoints(), Endpoint::share);
    this.limiter =
        component.kind() instanceof Kind.External external
            ? new RateLimiter(context, external)
            : null;
  }

  @Override
  public void onArrival(Job job) {
    if (job.caller == null) {
      return;
    }
    if (probesHealth(job)) {
      return;
    }
    Endpoint endpoint = job.purpose() == Envelope.Purpose.MISROUTED ? null : endpointOf(job);
    job.endpoint = endpoint;
    job.handler = endpoint == null ? "" : endpoint.name();
    if (job.isMessage()) {
      job.tally = messageTally(context.queueOf(job));
    } else {
      job.tally =
          endpoint == null
              ? requestTally(job, "", "")
              : requestTally(job, endpoint.method(), endpoint.path());
    }
    int excess = limiter == null ? 0 : limiter.excess(job.unanswered);
    if (excess > 0) {
      context.reject(job, excess, RATE_LIMITED, "rate-limit");
    } else if (endpoint == null && mix != null && hasTypedPath(job) && !asksForHealth(job)) {
      int code = endpointsAt(job).findAny().isPresent() ? 405 : 404;
      context.respond(job, job.unanswered, Result.failure(code));
    }
  }

  /** Whether an operator chose its method and path, which may not exist. */
  private static boolean hasTypedPath(Job job) {
    return job.request().isManual()
        && job.purpose() == Envelope.Purpose.REQUEST
        && !job.call.envelope().endpoint().isEmpty();
  }

  private Stream<Endpoint> endpointsAt(Job job) {
    String name = job.call.envelope().endpoint();
    return endpoints.values().stream()
        .filter(each -> each.matches(name.substring(name.indexOf(' ') + 1)));
  }

  /** Whether a prober asks for the path of the health check, and no endpoint has that path. */
  private boolean probesHealth(Job job) {
    if (job.purpose() != Envelope.Purpose.PROBE
        || !context.conditions().features().checksEndpoints()) {
      return false;
    }
    String name = job.call.envelope().endpoint();
    return name.equals("GET " + component.server().health().path()) && !endpoints.containsKey(name);
  }

  /** In a pod it also answers the usual paths of a kubelet's probes. */
  private boolean asksForHealth(Job job) {
    String name = job.call.envelope().endpoint();
    return name.equals(component.server().health().endpoint())
        || (context.isPlaced(context.service().name())
            && name.matches("GET /(health|ready|live)z"));
  }

  /** A probe of a path that is no endpoint reads the first one that can be read. */
  private @Nullable Endpoint endpointOf(Job job) {
    Endpoint named = endpoints.get(job.call.envelope().endpoint());
    if (named != null || mix == null) {
      return named;
    }
    if (hasTypedPath(job)) {
      return endpointsAt(job)
          .filter(each -> job.call.envelope().endpoint().startsWith(each.method() + " "))
          .findFirst()
          .orElse(null);
    }
    return job.purpose() == Envelope.Purpose.PROBE
        ? endpoints.values().stream()
            .filter(each -> !each.isWrite())
            .findFirst()
            .orElseGet(mix::next)
        : mix.next();
  }

  private Job.Tally requestTally(Job job, String method, String route) {
    return (count, result, nanos) -> {
      String exception =
          result.code() == Status.ERROR.code() && context.conditions().features().detailed()
              ? job.exception
              : "";
      context
          .signals
          .durations(Signal.REQUEST_DURATION, method, route, result.codeText(), exception)
          .observe(nanos, count);
    };
  }

  private Job.Tally messageTally(String queue) {
    return (count, result, nanos) ->
        context
            .signals
            .durations(
                Signal.MESSAGE_DURATION,
                queue,
                result.status() == Status.OK ? "success" : "failure")
            .observe(nanos, count);
  }

  @Override
  public void handle(Job job, int count, Continuation done) {
    if (probesHealth(job)) {
      checkHealth(job, done);
      return;
    }
    Endpoint endpoint = job.endpoint;
    if (endpoint == null && hasTypedPath(job) && asksForHealth(job)) {
      Server.Health health = component.server().health();
      boolean isOwn = job.call.envelope().endpoint().equals(health.endpoint());
      runChecks(job, isOwn ? health.calls() : List.of(), done);
      return;
    }
    int rest = count;
    // Redirects and client errors stand for what users ask, which a probe does not vary.
    if (endpoint != null
        && job.purpose() == Envelope.Purpose.REQUEST
        && !job.request().isManual()) {
      double restShare = 1;
      for (Map.Entry<Integer, Double> status : endpoint.statuses().entrySet()) {
        int some = context.draw(rest, status.getValue() / restShare);
        rest -= some;
        restShare = Math.max(Double.MIN_VALUE, restShare - status.getValue());
        if (some > 0) {
          done.accept(some, resultOf(status.getKey()));
        }
      }
    }
    if (rest > 0) {
      steps.run(job, endpoint == null ? component.calls() : endpoint.calls(), rest, done);
    }
  }

  @Override
  public boolean onAbandoned(Job job) {
    if (context.server.countsAbandoned() == Server.Abandoned.AS_499) {
      job.countAsAbandoned(context.nowNanos());
    } else if (context.server.countsAbandoned() == Server.Abandoned.NEVER) {
      job.tally = null;
    }
    return false;
  }

  /** Only a request for the health endpoint calls its dependencies, and may be counted. */
  @Override
  public void checkHealth(Job job, Continuation done) {
    Server.Health health = component.server().health();
    if (job.call.envelope().endpoint().isEmpty()) {
      done.accept(1, Result.OK);
      return;
    }
    job.handler = health.endpoint();
    job.tally = health.counted() ? requestTally(job, "GET", health.path()) : null;
    runChecks(job, health.calls(), done);
  }

  private void runChecks(Job job, List<Step> calls, Continuation done) {
    steps.run(
        job,
        calls,
        1,
        (one, result) -> done.accept(one, result.isSuccess() ? Result.OK : Result.OVERLOADED));
  }

  private static Result resultOf(int code) {
    return new Result(code >= 500 ? Status.ERROR : Status.OK, code, "");
  }
}
