package dev.skew.system.etcd.server;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.List;
import java.util.stream.Stream;

/** The gRPC series of a member, as with {@code --metrics extensive}. */
public final class GrpcMetrics {

  private static final Metric STARTED =
      Metric.counter("grpc_server_started_total", "Total number of RPCs started on the server.");
  private static final Metric HANDLED =
      Metric.counter(
          "grpc_server_handled_total",
          "Total number of RPCs completed on the server, by status code.");
  private static final Metric HANDLING =
      Metric.histogram("grpc_server_handling_seconds", "Time from the start of an RPC to its end.");
  private static final Metric RECEIVED =
      Metric.counter(
          "etcd_network_client_grpc_received_bytes_total",
          "Total number of bytes received from clients.");
  private static final Metric SENT =
      Metric.counter(
          "etcd_network_client_grpc_sent_bytes_total", "Total number of bytes sent to clients.");

  private record Method(EtcdRpc rpc, Labels labels, List<Status> statuses) {}

  /**
   * @param isAlwaysExported etcd exports every code from the start; to save memory, rare ones
   *     appear with their first call here
   */
  private record Status(GrpcCode code, Labels labels, boolean isAlwaysExported) {}

  private static final List<Method> METHODS =
      Stream.of(EtcdRpc.values()).map(GrpcMetrics::method).toList();

  private GrpcMetrics() {}

  private static Method method(EtcdRpc rpc) {
    Labels labels =
        Labels.of(
            "grpc_service", rpc.service(), "grpc_method", rpc.method(), "grpc_type", rpc.type());
    boolean isCommon = rpc.compareTo(EtcdRpc.MOVE_LEADER) <= 0;
    return new Method(
        rpc,
        labels,
        Stream.of(GrpcCode.values())
            .map(
                code ->
                    new Status(
                        code,
                        labels.with("grpc_code", code.label()),
                        code == GrpcCode.OK || (isCommon && code != GrpcCode.OUT_OF_RANGE)))
            .toList());
  }

  /**
   * @param isDetailed whether unary methods have all their series from the start, without which
   *     {@code rate} misses the first call
   */
  static void collect(MetricWriter page, RpcCalls calls, boolean isDetailed) {
    page.count(RECEIVED, calls.receivedBytes());
    page.count(SENT, calls.sentBytes());
    for (Method method : METHODS) {
      if (!isDetailed && method.rpc().compareTo(EtcdRpc.MEMBER_LIST) >= 0) {
        continue;
      }
      boolean isComplete = isDetailed && method.rpc().type().equals("unary");
      page.count(STARTED, method.labels(), calls.started(method.rpc()));
      if (isComplete) {
        page.histogram(HANDLING, method.labels(), calls.durations(method.rpc()));
      } else {
        page.histogramIfAny(HANDLING, method.labels(), calls.durations(method.rpc()));
      }
      for (Status status : method.statuses()) {
        long count = calls.handled(method.rpc(), status.code());
        if (count > 0 || isComplete || status.isAlwaysExported()) {
          page.count(HANDLED, status.labels(), count);
        }
      }
    }
  }

  /** The series that appear only with their first call. */
  public static List<Labels> rareSeries() {
    return METHODS.stream()
        .flatMap(method -> method.statuses().stream())
        .filter(status -> !status.isAlwaysExported())
        .map(status -> status.labels().with(Labels.NAME, HANDLED.name()))
        .toList();
  }
}
