package dev.skew.setup.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.setup.metrics.ObservedCall.Kind;
import java.util.List;
import java.util.Optional;

/**
 * The known sources of calls. {@code grpc_client_handled_total} is absent because its labels name
 * an interface, and not a server.
 */
final class CallSources {

  /** If several show the same call, the first counts. */
  static final List<CallSource> ALL =
      List.of(
          new OpenTelemetry("http_client_request_duration_seconds", Protocol.HTTP),
          new OpenTelemetry("http_client_duration_milliseconds", Protocol.HTTP),
          new OpenTelemetry("rpc_client_call_duration_seconds", Protocol.RPC),
          new OpenTelemetry("rpc_client_duration_milliseconds", Protocol.RPC),
          new OpenTelemetry("db_client_operation_duration_seconds", Protocol.DATABASE),
          new Micrometer(),
          Istio.REQUESTS,
          new ServiceGraph(),
          Istio.CONNECTIONS);

  private CallSources() {}

  /** The source that reads the series of this name. */
  static Optional<CallSource> of(String sample) {
    String metric = sample.replaceFirst("_(bucket|sum|count)$", "");
    return ALL.stream().filter(each -> each.metrics().contains(metric)).findFirst();
  }

  /** Whether a metric is that of a proxy or a collector, and about other programs. */
  static boolean isThirdParty(String sample) {
    return ALL.stream()
        .flatMap(each -> each.thirdPartyPrefix().stream())
        .anyMatch(sample::startsWith);
  }

  private enum Protocol {
    HTTP,
    RPC,
    DATABASE
  }

  /** The semantic conventions, with the names before and after they became stable. */
  private record OpenTelemetry(String histogram, Protocol protocol) implements CallSource {
    private static final Side SERVER =
        new Side(
            List.of("peer_service", "server_address", "net_peer_name", "http_host"), List.of());
    private static final Side DATABASE =
        new Side(
            List.of(
                "peer_service",
                "server_address",
                "net_peer_name",
                "db_namespace",
                "db_name",
                "db_system_name",
                "db_system"),
            List.of());
    private static final String RPC_SERVER_ERROR =
        "(?i)UNKNOWN|DEADLINE_EXCEEDED|UNIMPLEMENTED|INTERNAL|UNAVAILABLE|DATA_LOSS";

    @Override
    public List<String> metrics() {
      return List.of(histogram);
    }

    @Override
    public String counter() {
      return histogram + "_count";
    }

    @Override
    public Side callee() {
      return protocol == Protocol.DATABASE ? DATABASE : SERVER;
    }

    @Override
    public boolean isFailed(Labels series) {
      String error = series.get("error_type");
      return switch (protocol) {
        case HTTP ->
            series.get("http_response_status_code").matches("5..")
                || series.get("http_status_code").matches("5..")
                || (!error.isEmpty() && !error.matches("4\\d\\d"));
        case RPC ->
            CallSource.isGrpcServerError(series.get("rpc_grpc_status_code"))
                || series.get("rpc_response_status_code").matches(RPC_SERVER_ERROR);
        case DATABASE -> !error.isEmpty();
      };
    }

    @Override
    public Kind kind(Labels series) {
      return protocol == Protocol.DATABASE ? Kind.QUERY : Kind.REQUEST;
    }

    @Override
    public String port(Labels series) {
      return CallSource.firstOf(series, "server_port", "net_peer_port");
    }

    @Override
    public String system(Labels series) {
      return protocol == Protocol.DATABASE
          ? CallSource.firstOf(series, "db_system_name", "db_system")
          : "";
    }

    @Override
    public String method(Labels series) {
      return CallSource.firstOf(series, "http_request_method", "http_method");
    }

    @Override
    public String route(Labels series) {
      return series.get("url_template");
    }
  }

  private static final class Micrometer implements CallSource {

    @Override
    public List<String> metrics() {
      return List.of("http_client_requests_seconds");
    }

    @Override
    public String counter() {
      return "http_client_requests_seconds_count";
    }

    @Override
    public Side callee() {
      return new Side(List.of("client_name", "clientName"), List.of());
    }

    /** The status {@code CLIENT_ERROR} stands for a call without a response. */
    @Override
    public boolean isFailed(Labels series) {
      return series.get("status").matches("5..|IO_ERROR|CLIENT_ERROR");
    }

    @Override
    public String method(Labels series) {
      return series.get("method");
    }

    @Override
    public String route(Labels series) {
      return series.get("uri");
    }
  }

  private enum Istio implements CallSource {
    REQUESTS,
    CONNECTIONS;

    private static final String GATEWAY_OR_UNKNOWN =
        "unknown|.*ingress-?gateway.*|istio-ingress|.*gateway-istio|.*ingress-nginx-controller";

    /** The best first: only the source sees the calls that reach no instance. */
    private static final List<String> REPORTERS = List.of("source", "waypoint", "destination");

    @Override
    public List<String> metrics() {
      return this == REQUESTS
          ? List.of(counter(), "istio_request_duration_milliseconds")
          : List.of(counter());
    }

    @Override
    public String counter() {
      return this == REQUESTS ? "istio_requests_total" : "istio_tcp_connections_opened_total";
    }

    @Override
    public boolean countsConnections() {
      return this == CONNECTIONS;
    }

    @Override
    public Optional<String> thirdPartyPrefix() {
      return Optional.of("istio_");
    }

    @Override
    public Optional<Side> caller() {
      return Optional.of(
          new Side(
              List.of("source_workload", "source_canonical_service"),
              List.of("source_workload_namespace")));
    }

    @Override
    public Side callee() {
      return new Side(
          List.of("destination_workload", "destination_service", "destination_canonical_service"),
          List.of("destination_service_namespace", "destination_workload_namespace"));
    }

    @Override
    public boolean isFailed(Labels series) {
      return series.get("response_code").matches("5..|0")
          || CallSource.isGrpcServerError(series.get("grpc_response_status"));
    }

    @Override
    public String service(Labels series) {
      return series.get("destination_service");
    }

    @Override
    public int reporterRank(Labels series) {
      int rank = REPORTERS.indexOf(series.get("reporter"));
      return rank < 0 ? REPORTERS.size() : rank;
    }

    @Override
    public boolean isReportedByCallee(Labels series) {
      return series.get("reporter").equals("destination");
    }

    @Override
    public boolean isFromUsers(Labels series) {
      return series.get("source_workload").matches(GATEWAY_OR_UNKNOWN);
    }

    @Override
    public boolean isBlocked(Labels series) {
      return series.get("destination_service_name").equals("BlackHoleCluster");
    }
  }

  /** Tempo's metrics generator, and the servicegraph connector of the OpenTelemetry Collector. */
  private static final class ServiceGraph implements CallSource {

    /** Both histograms are read, because a virtual node has no duration on its side. */
    @Override
    public List<String> metrics() {
      return List.of(
          counter(),
          failureCounter(),
          "traces_service_graph_request_client_seconds",
          "traces_service_graph_request_server_seconds");
    }

    @Override
    public String counter() {
      return "traces_service_graph_request_total";
    }

    @Override
    public String failureCounter() {
      return "traces_service_graph_request_failed_total";
    }

    @Override
    public boolean isFailed(Labels series) {
      return true;
    }

    @Override
    public Optional<String> thirdPartyPrefix() {
      return Optional.of("traces_service_graph_");
    }

    @Override
    public Optional<Side> caller() {
      return Optional.of(side("client"));
    }

    @Override
    public Side callee() {
      return side("server");
    }

    @Override
    public Kind kind(Labels series) {
      return switch (series.get("connection_type")) {
        case "database" -> Kind.QUERY;
        case "messaging_system" -> Kind.MESSAGE;
        default -> Kind.REQUEST;
      };
    }

    @Override
    public String system(Labels series) {
      return CallSource.firstOf(
          series, "db_system", "client_db_system", "db_system_name", "client_db_system_name");
    }

    @Override
    public boolean isFromUsers(Labels series) {
      String client = series.get("client");
      return client.equals("unknown")
          || (client.equals("user") && series.get("connection_type").equals("virtual_node"));
    }

    private static Side side(String label) {
      return new Side(
          List.of(label),
          List.of(
              label + "_k8s_namespace_name",
              label + "_service_namespace",
              "k8s_namespace_name",
              "service_namespace"));
    }
  }
}
