package dev.skew.observe.binding;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.meter.Durations;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Series of signals that a process could report, for checking rules before they have occurred. */
public final class PossibleSignals {

  /** The errors of an attempt that got no response. */
  private static final List<String> CONNECTION_ERRORS = List.of("timeout", "connection", "dns");

  /** The origins of the exception behind a status 500. */
  private static final List<String> EXCEPTIONS =
      List.of("handler", "pool", "query", "call", "response");

  private final Map<Signal, Set<List<String>>> series = new EnumMap<>(Signal.class);

  /** Adds every combination of the values of the signal's attributes, which are given in order. */
  @SafeVarargs
  public final void add(Signal signal, Collection<String>... values) {
    check(values.length == signal.attributes().size(), "%s has %s", signal, signal.attributes());
    List<Collection<String>> columns = new ArrayList<>();
    for (Collection<String> column : values) {
      columns.add(column);
    }
    add(signal, attribute -> columns.get(signal.attributes().indexOf(attribute)));
  }

  /**
   * Adds every combination of the values of the signal's attributes, which are looked up by name.
   */
  public void add(Signal signal, Function<String, Collection<String>> valuesOf) {
    List<List<String>> rows = List.of(List.of());
    for (String attribute : signal.attributes()) {
      Collection<String> column = valuesOf.apply(attribute);
      rows =
          rows.stream()
              .flatMap(
                  row ->
                      column.stream().map(v -> Stream.concat(row.stream(), Stream.of(v)).toList()))
              .toList();
    }
    series.computeIfAbsent(signal, key -> new LinkedHashSet<>()).addAll(rows);
  }

  /** Adds the requests that end with one of these statuses, or with an exception. */
  public void addRequests(
      Collection<String> methods, Collection<String> routes, Collection<String> statuses) {
    add(Signal.REQUEST_DURATION, methods, routes, statuses, List.of(""));
    add(Signal.REQUEST_DURATION, methods, routes, List.of("500"), EXCEPTIONS);
  }

  /** Adds the calls to services that end with one of these statuses, or without a response. */
  public void addCalls(Collection<String> peers, Collection<String> statuses) {
    add(Signal.CALL_DURATION, peers, statuses, List.of(""));
    add(Signal.CALL_DURATION, peers, List.of(""), CONNECTION_ERRORS);
  }

  /** Adds the queries of data stores, with every outcome. */
  public void addQueries(Collection<String> peers) {
    add(Signal.QUERY_DURATION, peers, List.of("read", "write"), List.of("", "error"));
    add(Signal.QUERY_DURATION, peers, List.of("read", "write"), CONNECTION_ERRORS);
  }

  /** The series of its requests and calls when a fault makes them end with other statuses. */
  public PossibleSignals withStatuses(Collection<String> statuses) {
    PossibleSignals other = new PossibleSignals();
    series.forEach(
        (signal, rows) -> {
          List<String> attributes = signal.attributes();
          int status = attributes.indexOf("status");
          for (List<String> row : rows) {
            if (status >= 0 && row.get(status).equals("504")) {
              other.add(
                  signal,
                  name ->
                      name.equals("status")
                          ? statuses
                          : List.of(row.get(attributes.indexOf(name))));
            }
          }
        });
    return other;
  }

  /** Reports each series with the value 0. */
  public void collect(SignalSink sink) {
    Durations none = new Durations();
    series.forEach(
        (signal, rows) -> {
          for (List<String> row : rows) {
            if (signal.type() == Signal.Type.HISTOGRAM) {
              sink.durations(signal, row, none);
            } else {
              sink.value(signal, row, 0);
            }
          }
        });
  }
}
