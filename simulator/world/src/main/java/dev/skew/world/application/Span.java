package dev.skew.world.application;

import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a process reports about a request that it served, or a call that it made. With sampled
 * traffic, it stands for several requests that fared alike.
 *
 * @param endpoint the endpoint, such as {@code GET /items}; only the method if the path is unknown
 * @param peer the caller's node for a received request; otherwise the service or store that is
 *     called
 * @param endNanos the end, in virtual time
 * @param startWallNanos the start, since the epoch, by the clock of its node
 * @param attempt the attempt, counted from 1
 * @param context the trace context of a received request, or the one that a call passed on
 * @param calls the calls that were made for a received request
 */
public record Span(
    long id,
    NodeId node,
    String service,
    String version,
    Type type,
    String endpoint,
    String peer,
    long endNanos,
    long startWallNanos,
    long durationNanos,
    Outcome outcome,
    int count,
    int attempt,
    Context context,
    @Nullable Trail calls) {

  /** What the process did. */
  public enum Type {
    REQUEST,
    MESSAGE,
    CALL,
    QUERY,
    CACHE,
    PUBLICATION
  }

  /**
   * How it ended.
   *
   * @param code the HTTP status; 0 if there was none
   * @param error why there was no response; empty if there was one
   * @param detail the message of that error; can be empty
   */
  public record Outcome(int code, String error, String detail) {}

  /** What a call passes to its callee, as a {@code traceparent} header does. */
  public static final class Context {
    private final long trace;
    private final @Nullable Context root;
    private final List<Span> served = new ArrayList<>(1);

    /** Starts a trace. */
    public Context(long trace) {
      this(trace, null);
    }

    private Context(long trace, @Nullable Context root) {
      this.trace = trace;
      this.root = root;
    }

    public Context child() {
      return new Context(trace, root());
    }

    public long trace() {
      return trace;
    }

    /** The context of the first request of its trace. */
    public Context root() {
      return root == null ? this : root;
    }

    /** The spans that the callee has reported, one for each group of requests that fared alike. */
    public List<Span> served() {
      return served;
    }
  }

  /**
   * A finished call, or none, after those that led to it. Parallel calls give several of those.
   *
   * @param length the number of all these calls
   */
  public record Trail(@Nullable Span call, List<Trail> before, int length) {

    public static Trail of(Span call, @Nullable Trail before) {
      return before == null
          ? new Trail(call, List.of(), 1)
          : new Trail(call, List.of(before), before.length + 1);
    }

    /** The trails of parallel calls, each of which begins with the same earlier ones. */
    public static Trail joining(List<Trail> all, @Nullable Trail shared) {
      int common = shared == null ? 0 : shared.length;
      return new Trail(
          null, all, common + all.stream().mapToInt(each -> each.length - common).sum());
    }
  }

  public boolean isReceived() {
    return type == Type.REQUEST || type == Type.MESSAGE;
  }

  /** As in OpenTelemetry, a status of 4xx is an error only for the caller. */
  public boolean isError() {
    return !outcome.error.isEmpty() || outcome.code >= (isReceived() ? 500 : 400);
  }
}
