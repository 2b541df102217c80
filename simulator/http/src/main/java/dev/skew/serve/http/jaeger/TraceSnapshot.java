package dev.skew.serve.http.jaeger;

import dev.skew.observe.trace.TraceSpan;
import dev.skew.observe.trace.TraceStore;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The retained traces of a run at one moment. Any thread may read them. */
record TraceSnapshot(List<WallTrace> traces) {

  static final String NOT_FOUND = "trace not found";

  private static final int ID_DIGITS = 32;

  /** The shell lists only this many leading digits of an ID. */
  private static final int SHORT_ID_DIGITS = 16;

  record Operation(String name, String spanKind) {}

  record Dependency(String parent, String child, int callCount) {

    boolean involves(String service) {
      return parent.equals(service) || child.equals(service);
    }
  }

  private record Edge(String caller, String callee) {}

  /** Empty if the monitoring profile turns traces off. */
  static Optional<TraceSnapshot> of(SandboxRun run) {
    TraceStore store = run.premises().traces();
    if (!store.isSearchable()) {
      return Optional.empty();
    }
    return Optional.of(
        new TraceSnapshot(store.all().stream().map(trace -> WallTrace.of(trace, run)).toList()));
  }

  List<String> services() {
    return spans().map(each -> each.span().service()).distinct().sorted().toList();
  }

  /** The operations of a service, optionally only those of one span kind. */
  List<Operation> operations(String service, Optional<String> spanKind) {
    return spans()
        .filter(each -> each.span().service().equals(service))
        .filter(each -> spanKind.isEmpty() || each.kind().equals(spanKind.get()))
        .map(each -> new Operation(each.name(), each.kind()))
        .distinct()
        .sorted(Comparator.comparing(Operation::name).thenComparing(Operation::spanKind))
        .toList();
  }

  private Stream<TraceSpan> spans() {
    return traces.stream().flatMap(trace -> trace.spans().stream());
  }

  WallTrace require(String id) {
    return find(id).orElseThrow(() -> HttpProblem.notFound(NOT_FOUND));
  }

  /** Finds a trace by its short ID, or by its whole ID with or without leading zeros. */
  Optional<WallTrace> find(String id) {
    if (!id.matches("\\p{XDigit}+") || id.length() > ID_DIGITS) {
      throw HttpProblem.badRequest(
          "a trace ID has 1 to " + ID_DIGITS + " hexadecimal digits, got " + id);
    }
    int omittedZeros = id.length() == SHORT_ID_DIGITS ? 0 : ID_DIGITS - id.length();
    String prefix = "0".repeat(omittedZeros) + id.toLowerCase(Locale.ROOT);
    return traces.stream().filter(trace -> trace.id().startsWith(prefix)).findFirst();
  }

  /** The calls between services, in the traces with a span that started in a period. */
  List<Dependency> dependencies(long endMillis, long lookbackMillis) {
    Map<Edge, Integer> counts =
        new TreeMap<>(Comparator.comparing(Edge::caller).thenComparing(Edge::callee));
    for (WallTrace trace : traces) {
      if (hasSpanIn(trace, endMillis, lookbackMillis)) {
        callsOf(trace).forEach(edge -> counts.merge(edge, 1, Integer::sum));
      }
    }
    List<Dependency> dependencies = new ArrayList<>();
    counts.forEach(
        (edge, count) -> dependencies.add(new Dependency(edge.caller(), edge.callee(), count)));
    return dependencies;
  }

  private static boolean hasSpanIn(WallTrace trace, long endMillis, long lookbackMillis) {
    return trace.spans().stream()
        .mapToLong(span -> endMillis - trace.startMicros(span) / 1_000)
        .anyMatch(ageMillis -> ageMillis >= 0 && ageMillis <= lookbackMillis);
  }

  /** One pass is enough, because a trace lists each span after its parent. */
  private static List<Edge> callsOf(WallTrace trace) {
    List<Edge> calls = new ArrayList<>();
    Map<String, String> serviceBySpan = new HashMap<>();
    for (TraceSpan span : trace.spans()) {
      String callee = span.span().service();
      String caller = serviceBySpan.get(span.parentId());
      serviceBySpan.put(span.id(), callee);
      if (caller != null && !caller.equals(callee)) {
        calls.add(new Edge(caller, callee));
      }
    }
    return calls;
  }
}
