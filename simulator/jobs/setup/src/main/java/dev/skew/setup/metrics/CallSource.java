package dev.skew.setup.metrics;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Metrics that show the calls between programs, and how to read their labels. An absent value is
 * empty, as in Prometheus.
 */
interface CallSource {

  /**
   * The labels that describe one end of a call.
   *
   * @param names the first that holds a host name counts, and the others are aliases
   * @param namespaces the first that has a value counts
   */
  record Side(List<String> names, List<String> namespaces) {

    Stream<String> namesIn(Labels series) {
      return valuesOf(series, names);
    }

    String namespaceIn(Labels series) {
      return valuesOf(series, namespaces).findFirst().orElse("");
    }
  }

  /** Its counters, and its histograms without their suffixes. */
  List<String> metrics();

  /** The name of the series that count the calls. */
  String counter();

  /** Returns empty if the program that exports a series is the caller. */
  default Optional<Side> caller() {
    return Optional.empty();
  }

  Side callee();

  /** The name of the series among which the failed calls are. */
  default String failureCounter() {
    return counter();
  }

  /** Whether a series of the {@link #failureCounter} counts failed calls. */
  boolean isFailed(Labels series);

  /** The prefix of all metrics of a proxy or a collector, which reports the calls of others. */
  default Optional<String> thirdPartyPrefix() {
    return Optional.empty();
  }

  /** Connections show that there is a call, but not its rate. */
  default boolean countsConnections() {
    return false;
  }

  default ObservedCall.Kind kind(Labels series) {
    return ObservedCall.Kind.REQUEST;
  }

  default String port(Labels series) {
    return "";
  }

  /** The kind of a data store, such as {@code postgresql}. */
  default String system(Labels series) {
    return "";
  }

  default String method(Labels series) {
    return "";
  }

  default String route(Labels series) {
    return "";
  }

  /** The service that was called, which gives the callee of a call that reached no workload. */
  default String service(Labels series) {
    return "";
  }

  /** If several parties count the same call, only those of the lowest rank are read. */
  default int reporterRank(Labels series) {
    return 0;
  }

  default boolean isReportedByCallee(Labels series) {
    return false;
  }

  default boolean isFromUsers(Labels series) {
    return false;
  }

  /** Whether a proxy refused to forward the calls, so that they show no dependency. */
  default boolean isBlocked(Labels series) {
    return false;
  }

  static String firstOf(Labels series, String... labels) {
    return valuesOf(series, List.of(labels)).findFirst().orElse("");
  }

  /** Whether a gRPC status, as a number, blames the server. */
  static boolean isGrpcServerError(String code) {
    return code.matches("2|4|1[2-5]");
  }

  private static Stream<String> valuesOf(Labels series, List<String> labels) {
    return labels.stream().map(series::get).filter(value -> !value.isEmpty());
  }
}
