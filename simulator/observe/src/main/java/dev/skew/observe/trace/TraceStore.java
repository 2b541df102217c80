package dev.skew.observe.trace;

import dev.skew.world.application.Span;
import dev.skew.world.application.Tracing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The spans of the latest requests that services have received, with the calls made for them. */
public final class TraceStore {

  /** The limit for the spans of received requests and of their calls together. */
  public static final int MAX_SPANS = 40_000;

  /** The estimated memory of a span, including its context and its links to other spans. */
  private static final int SPAN_BYTES = 200;

  private final boolean isSearchable;
  private final Deque<Span> received = new ArrayDeque<>();
  private int size;

  /**
   * The conditions that one span of a trace must meet. An empty text matches any.
   *
   * @param operation a part of its name
   * @param fromNanos the earliest end of the trace's first span, in virtual time
   * @param toNanos the latest
   */
  public record Query(
      String service,
      String operation,
      long minNanos,
      boolean isError,
      long fromNanos,
      long toNanos) {

    boolean matches(TraceSpan each) {
      return (service.isEmpty() || each.concerns(service))
          && each.span().durationNanos() >= minNanos
          && (!isError || each.span().isError())
          && each.name().contains(operation);
    }
  }

  /** A store that is not searchable only serves the access log. */
  public TraceStore(boolean isSearchable) {
    this.isSearchable = isSearchable;
  }

  public boolean isSearchable() {
    return isSearchable;
  }

  public void add(Span span) {
    received.addLast(span);
    size += sizeOf(span);
    while (size > MAX_SPANS) {
      Span oldest = received.removeFirst();
      size -= sizeOf(oldest);
      oldest.context().served().removeIf(each -> each.id() == oldest.id());
    }
  }

  private static int sizeOf(Span span) {
    return span.calls() == null ? 1 : 1 + span.calls().length();
  }

  /** The matching traces, newest first. */
  public List<RequestTrace> search(Query query, int limit) {
    return roots()
        .filter(each -> each.endNanos() <= query.toNanos)
        .takeWhile(each -> each.endNanos() >= query.fromNanos)
        .map(Span::context)
        .distinct()
        .flatMap(root -> RequestTrace.of(root).stream())
        .filter(trace -> trace.spans().stream().anyMatch(query::matches))
        .limit(limit)
        .toList();
  }

  /** All traces, newest first. Other threads may read them. */
  public List<RequestTrace> all() {
    return search(new Query("", "", 0, /* isError= */ false, 0, Long.MAX_VALUE), MAX_SPANS);
  }

  /** The latest trace whose ID starts with some digits. */
  public Optional<RequestTrace> find(String digits) {
    return roots()
        .map(Span::context)
        .filter(root -> Tracing.idOf(root).startsWith(digits))
        .findFirst()
        .flatMap(RequestTrace::of);
  }

  private Stream<Span> roots() {
    return newestFirst()
        .filter(each -> isSearchable && each.context().root().equals(each.context()));
  }

  Stream<Span> newestFirst() {
    Iterator<Span> spans = received.descendingIterator();
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(spans, Spliterator.ORDERED), false);
  }

  public long estimatedBytes() {
    return (long) size * SPAN_BYTES;
  }
}
