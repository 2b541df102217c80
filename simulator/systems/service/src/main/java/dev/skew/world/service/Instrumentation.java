package dev.skew.world.service;

import dev.skew.world.application.Kind;
import dev.skew.world.application.Span;
import dev.skew.world.application.Span.Trail;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records the spans of one job, as a tracing library in the process would. It changes nothing else.
 */
final class Instrumentation {

  /** The status that nginx logs if its client has gone. */
  static final Result CANCELED = new Result(Status.ERROR, 499, "canceled");

  final Span.Context received;

  /**
   * The calls made so far for the requests that the job is now handling; null for none. The
   * requests of a sampled job can take different paths, each with its own trail.
   */
  @Nullable Trail trail;

  private final ServiceContext context;
  private final Job job;
  private final String version;
  private final long arrivedWallNanos;

  private Instrumentation(ServiceContext context, Job job) {
    this.context = context;
    this.job = job;
    this.version = context.tracing.versionOf(context.self);
    this.arrivedWallNanos = context.wallNanos();
    Span.Context passed = job.call.context();
    this.received = passed == null ? new Span.Context(context.tracing.nextId()) : passed;
  }

  /**
   * Returns null unless tracing is on and the job runs in one of the team's applications or
   * ingresses.
   */
  static @Nullable Instrumentation of(ServiceContext context, Job job) {
    if (!context.tracing.isOn() || job.caller == null) {
      return null;
    }
    Kind kind = context.application().kindOf(context.service().name());
    return kind instanceof Kind.Plain || kind instanceof Kind.Ingress
        ? new Instrumentation(context, job)
        : null;
  }

  /**
   * Reports the span of some requests that get their response now. It began at {@code fromNanos}.
   */
  void onResponse(int count, Result result, long fromNanos) {
    String named = job.endpoint == null ? job.call.envelope().endpoint() : job.endpoint.name();
    String endpoint = named.isEmpty() ? (method(job.isWrite()) + " " + job.handler).strip() : named;
    boolean isLost = result.equals(CANCELED);
    context.tracing.report(
        new Span(
            context.tracing.nextId(),
            context.self,
            context.service().name(),
            version,
            job.isMessage() ? Span.Type.MESSAGE : Span.Type.REQUEST,
            endpoint,
            job.isMessage() ? context.queueOf(job) : Objects.requireNonNull(job.caller).name(),
            context.nowNanos(),
            arrivedWallNanos + fromNanos - job.arrivedNanos,
            context.nowNanos() - fromNanos,
            new Span.Outcome(result.code(), isLost ? result.cause() : "", ""),
            count,
            1,
            received,
            trail));
  }

  /** Adds the end of an attempt, or of a wait for one, to the trail of a call. */
  void onCallEnded(
      OutgoingCall call, Span.Context passed, long fromNanos, Result result, String detail) {
    Span.Type type = typeOf(call.dependency);

    long elapsedNanos = context.nowNanos() - fromNanos;
    String named = call.envelope.endpoint();
    Span span =
        new Span(
            context.tracing.nextId(),
            context.self,
            context.service().name(),
            version,
            type,
            named.isEmpty() ? method(call.request.write()) : named,
            call.dependency.peer(),
            context.nowNanos(),
            context.wallNanos() - elapsedNanos,
            elapsedNanos,
            outcomeOf(type, result, detail),
            call.count(),
            call.number,
            passed,
            null);
    call.trail = Trail.of(span, call.trail);
  }

  /** Only an HTTP response has a status code. Any other failure is named by an error. */
  private static Span.Outcome outcomeOf(Span.Type type, Result result, String detail) {
    if (type == Span.Type.CALL && result.isResponse()) {
      return new Span.Outcome(result.code(), "", detail);
    }
    if (result.status() == Status.OK) {
      return new Span.Outcome(0, "", detail);
    }
    return new Span.Outcome(0, result.isResponse() ? "error" : result.cause(), detail);
  }

  private Span.Type typeOf(Dependency dependency) {
    if (dependency.isDataStore()) {
      return Span.Type.QUERY;
    }
    Kind kind = context.application().kindOf(dependency.peer());
    if (kind instanceof Kind.Cache) {
      return Span.Type.CACHE;
    }
    return kind instanceof Kind.MessageQueue ? Span.Type.PUBLICATION : Span.Type.CALL;
  }

  private static String method(boolean isWrite) {
    return isWrite ? "POST" : "GET";
  }

  /** Passes a result to the rest of the job, whose next spans then follow a trail. */
  void continueAfter(@Nullable Trail calls, Continuation next, int count, Result result) {
    Trail outer = trail;
    trail = calls;
    next.accept(count, result);
    trail = outer;
  }

  /**
   * Joins the trails of parallel calls. Each branch can succeed for some requests and fail for
   * others. A failed request shows the branch that failed last, and those that never succeeded.
   */
  final class Parallel {
    private final @Nullable Trail[] succeeded;
    private final @Nullable Trail[] failed;
    private final @Nullable Trail shared = trail;
    private int failedLast;

    Parallel(int branches) {
      succeeded = new @Nullable Trail[branches];
      failed = new @Nullable Trail[branches];
    }

    Continuation branch(int index, Continuation next) {
      return (count, result) -> {
        if (result.isSuccess()) {
          succeeded[index] = trail;
        } else {
          failed[index] = trail;
          failedLast = index;
        }
        next.accept(count, result);
      };
    }

    Continuation joined(Continuation next) {
      return (count, result) -> {
        List<Trail> all = new ArrayList<>();
        for (int i = 0; i < succeeded.length; i++) {
          boolean hasFailed = !result.isSuccess() && (i == failedLast || succeeded[i] == null);
          Trail each = hasFailed ? failed[i] : succeeded[i];
          if (each != null) {
            all.add(each);
          }
        }
        continueAfter(Trail.joining(all, shared), next, count, result);
      };
    }
  }
}
