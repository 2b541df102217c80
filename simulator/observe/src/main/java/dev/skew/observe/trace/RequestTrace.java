package dev.skew.observe.trace;

import dev.skew.world.application.Span;
import dev.skew.world.application.Tracing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The spans of one request, each after its parent.
 *
 * <p>Of requests that were simulated together, it shows the one with the most errors, or else the
 * slowest, as a collector with tail sampling would.
 */
public record RequestTrace(String id, List<TraceSpan> spans) {

  /** A trace is cut off here, because a loop of calls can produce any number of spans. */
  private static final int MAX_SPANS = 500;

  private static final Comparator<RequestTrace> NOTABILITY =
      Comparator.comparing((RequestTrace each) -> each.root().span().isError())
          .thenComparingLong(RequestTrace::errors)
          .thenComparingLong(each -> each.root().span().durationNanos());

  /** Returns empty while the first request has no response. */
  static Optional<RequestTrace> of(Span.Context root) {
    return root.served().stream()
        .map(
            first -> {
              List<TraceSpan> spans = new ArrayList<>();
              add(first, null, spans);
              return new RequestTrace(Tracing.idOf(root), spans);
            })
        .max(NOTABILITY);
  }

  private static void add(Span received, @Nullable TraceSpan parent, List<TraceSpan> spans) {
    TraceSpan own = TraceSpan.of(received, parent, received.endpoint());
    spans.add(own);
    for (Span call : callsOf(received)) {
      if (spans.size() >= MAX_SPANS) {
        return;
      }
      Optional<Span> served = answerTo(call);
      TraceSpan sent = TraceSpan.of(call, own, served.orElse(call).endpoint());
      spans.add(sent);
      served.ifPresent(each -> add(each, sent, spans));
    }
  }

  /** The calls that a request has made, in the order of their start. */
  static List<Span> callsOf(Span received) {
    List<Span> calls = new ArrayList<>();
    Set<Span.Trail> seen = Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated
    Deque<Span.Trail> pending = new ArrayDeque<>(Stream.ofNullable(received.calls()).toList());
    while (!pending.isEmpty()) {
      Span.Trail trail = pending.remove();
      if (seen.add(trail)) {
        Stream.ofNullable(trail.call()).forEach(calls::add);
        pending.addAll(trail.before());
      }
    }
    calls.sort(
        Comparator.comparingLong((Span each) -> each.endNanos() - each.durationNanos())
            .thenComparing(Span::peer));
    return calls;
  }

  /**
   * The span of the callee that belongs to a call. Requests that were simulated together can have
   * ended differently there, so it is the last span that explains the outcome of the call.
   */
  private static Optional<Span> answerTo(Span call) {
    return call.context().served().stream()
        .filter(served -> explains(served, call))
        .reduce((first, last) -> last);
  }

  private static boolean explains(Span served, Span call) {
    boolean hasStatus = call.outcome().code() != 0;
    if (hasStatus) {
      return served.outcome().code() == call.outcome().code()
          && served.endNanos() <= call.endNanos();
    }
    boolean cameTooLate = served.endNanos() >= call.endNanos();
    boolean servedAllRequests = served.count() >= call.count();
    return cameTooLate || servedAllRequests;
  }

  public TraceSpan root() {
    return spans.get(0);
  }

  public long errors() {
    return spans.stream().filter(each -> each.span().isError()).count();
  }

  /** How long after the first span another one began, by the clocks of their nodes. */
  public long offsetNanos(TraceSpan span) {
    return span.span().startWallNanos() - root().span().startWallNanos();
  }
}
