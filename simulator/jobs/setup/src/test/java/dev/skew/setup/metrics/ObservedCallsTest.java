package dev.skew.setup.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.exposition.PageReader;
import dev.skew.observe.telemetry.LabelMatcher;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ObservedCallsTest {

  private static final String UPTIME = "process_uptime_seconds 100\n";

  private Measurements measurements = new Measurements(List.of());

  private List<String> read(String page) throws Exception {
    PageSummary summary = new PageSummary(measurements, "web", OptionalDouble.empty());
    PageReader.read("page", new StringReader(page.replace('\'', '"')), summary);
    summary.finish();
    return measurements.calls().stream().map(ObservedCallsTest::describe).toList();
  }

  private static String describe(ObservedCall call) {
    return String.format(
        Locale.ROOT,
        "%s>%s:%d %s %s/s x%s %.0f%%",
        call.caller(),
        call.callee(),
        call.port(),
        (call.kind() + " " + call.system()).strip(),
        call.traffic().perSecond().isEmpty() ? "?" : call.traffic().perSecond().getAsDouble(),
        call.perRequest().isEmpty() ? "?" : call.perRequest().getAsDouble(),
        100 * call.traffic().errors());
  }

  private void selectShop() {
    measurements =
        new Measurements(List.of(LabelMatcher.of(LabelMatcher.Kind.MATCH, "namespace", "shop|")));
  }

  private static String istio(
      String reporter, String from, String to, String service, int code, int count) {
    return ("istio_requests_total{namespace='mesh',reporter='%s',source_workload='%s',source_workload_namespace='%s',"
            + "destination_workload='%s',destination_service_namespace='%s',destination_service='%s',response_code='%d'} %d\n")
        .formatted(
            reporter,
            from.split("/", -1)[1],
            from.split("/", -1)[0],
            to.split("/", -1)[1],
            to.split("/", -1)[0],
            service,
            code,
            count);
  }

  @Test
  void clientMetricsGiveRatesErrorsLatenciesAndEndpoints() throws Exception {
    String page =
        """
        http_server_requests_seconds_count{uri='/',status='200'} 1000
        http_server_requests_seconds_sum{uri='/',status='200'} 10
        http_client_requests_seconds_count{client_name='API',method='GET',uri='/items/{id}',status='200'} 400
        http_client_requests_seconds_sum{client_name='API',method='GET',uri='/items/{id}',status='200'} 10
        http_client_requests_seconds_count{client_name='API',method='GET',uri='/a?key=hunter2',status='IO_ERROR'} 100
        http_client_requests_seconds_count{client_name='probe',method='GET',uri='/health',status='200'} 100
        http_client_duration_milliseconds_count{net_peer_name='pay',net_peer_port='81',http_status_code='404',error_type='404'} 100
        rpc_client_duration_milliseconds_count{server_address='cart',rpc_grpc_status_code='14'} 200
        db_client_operation_duration_seconds_count{server_address='10.0.0.1',server_port='5432',db_system_name='postgresql'} 3000
        """;

    assertThat(read(page + UPTIME))
        .containsExactly(
            "web>pay:81 REQUEST 1.0/s x0.1 0%",
            "web>cart:0 REQUEST 2.0/s x0.2 100%",
            "web>postgresql:5432 QUERY postgresql 30.0/s x3.0 0%",
            "web>api:0 REQUEST 5.0/s x0.5 20%");
    Traffic api = measurements.calls().get(3).traffic();
    assertThat(api.endpoints()).isEqualTo(Map.of("GET /items/{id}", 0.8, "GET /{id}", 0.2));
    assertThat(api.latency().orElseThrow().p50Seconds()).isCloseTo(0.02, within(1e-9));
  }

  @Test
  void aPageWithoutUptimeStillGivesTheCallsPerRequest() throws Exception {
    assertThat(
            read(
                "http_requests_total{code='200'} 80\nhttp_client_requests_seconds_count{clientName='api'} 20\n"))
        .containsExactly("web>api:0 REQUEST ?/s x0.25 0%");
  }

  @Test
  void onlyHostNamesLeaveTheLabels() throws Exception {
    StringBuilder page = new StringBuilder();
    for (String server :
        List.of(
            "https://ann:hunter2@pay.example.com:8443/u/hunter2?k=hunter2",
            "hunter2:1@db",
            "http://hunter2:1/2@db",
            "/hunter2",
            "select hunter2",
            "10.1.2.3:80",
            "unknown")) {
      page.append(
          "traces_service_graph_request_total{client='web',server='%s'} 1\n".formatted(server));
    }

    assertThat(read(page.toString())).containsExactly("web>pay.example.com:8443 REQUEST ?/s x? 0%");
  }

  @Test
  void istioCountsEachRequestOnceWithTheFailuresThatOnlyTheSourceSees() throws Exception {
    selectShop();
    String page =
        istio("source", "istio-system/istio-ingressgateway", "shop/web", "web.shop", 200, 600)
            + istio(
                "destination",
                "istio-system/istio-ingressgateway",
                "shop/web",
                "web.shop",
                200,
                600)
            + istio("destination", "unknown/unknown", "shop/web", "web.shop", 200, 300)
            + istio("destination", "office/crm", "shop/web", "web.shop", 200, 100)
            + istio("source", "shop/web", "shop/api-v1", "api.shop", 200, 450)
            + istio("destination", "shop/web", "shop/api-v1", "api.shop", 200, 450)
            + istio("source", "shop/web", "shop/unknown", "api.shop", 503, 50)
            + istio("source", "shop/web", "unknown/unknown", "pay.example.com", 200, 100)
            + istio("source", "shop/web", "unknown/unknown", "PassthroughCluster", 200, 100)
            + istio("destination", "test/crm", "test/web", "web.test", 200, 7000)
            + istio("source", "shop/api-v1", "shop/db", "db.shop", 0, 0)
                .replace("requests", "tcp_connections_opened")
            + """
            istio_request_duration_milliseconds_count{reporter='source',source_workload='web',destination_workload='api-v1'} 450
            istio_request_duration_milliseconds_sum{reporter='source',source_workload='web',destination_workload='api-v1'} 9000
            """;

    assertThat(read(page + UPTIME))
        .containsExactly(
            ">web:0 REQUEST 10.0/s x? 0%",
            "web>api-v1:0 REQUEST 5.0/s x0.5 10%",
            "web>pay.example.com:0 REQUEST 1.0/s x0.1 0%",
            "api-v1>db:0 REQUEST ?/s x? 0%");
    assertThat(measurements.calls().get(1).traffic().latency().orElseThrow().p50Seconds())
        .isCloseTo(0.02, within(1e-9));
    assertThat(measurements.programs()).allMatch(each -> each.traffic().isEmpty());
  }

  @Test
  void aServiceGraphTellsUsersDatabasesAndMessagesApart() throws Exception {
    selectShop();
    String page =
        """
        traces_service_graph_request_total{client='user',server='user',connection_type='virtual_node'} 100
        traces_service_graph_request_total{client='user',server='orders'} 50
        traces_service_graph_request_failed_total{client='user',server='orders'} 5
        traces_service_graph_request_total{client='orders',server='orders',connection_type='database'} 100
        traces_service_graph_request_total{client='orders',server='mail',connection_type='messaging_system'} 25
        traces_service_graph_request_total{client='crm',client_k8s_namespace_name='office',server='db',connection_type='database'} 9
        """;

    assertThat(read(page))
        .containsExactly(
            ">user:0 REQUEST ?/s x? 0%",
            "orders>mail:0 MESSAGE ?/s x0.5 0%",
            "orders>orders:0 QUERY ?/s x2.0 0%",
            "user>orders:0 REQUEST ?/s x0.5 10%");
    assertThat(measurements.programs()).isEmpty();
  }

  @Test
  void oneSourceCountsForEachCallWhateverItsNames() throws Exception {
    String page =
        """
        http_client_request_duration_seconds_count{server_address='api.shop.svc.cluster.local'} 100
        http_client_requests_seconds_count{client_name='api'} 200
        db_client_operation_duration_seconds_count{server_address='pg',db_namespace='shop'} 300
        traces_service_graph_request_total{client='web',server='api'} 400
        traces_service_graph_request_total{client='web',server='shop',connection_type='database'} 500
        istio_tcp_connections_opened_total{source_workload='web',destination_workload='pg'} 1
        """;

    assertThat(
            read(
                page
                    + istio("source", "shop/web", "shop/api-v1", "api.shop.svc", 200, 600)
                    + UPTIME))
        .containsExactly(
            "web>api.shop.svc.cluster.local:0 REQUEST 1.0/s x? 0%", "web>pg:0 QUERY 3.0/s x? 0%");
  }

  @Test
  void theCallerIsTheProgramBehindACollector() throws Exception {
    assertThat(
            read(
                "http_client_request_duration_seconds_count{job='otel',instance='c',exported_job='shop/cart',server_address='api'} 1\n"))
        .containsExactly("cart>api:0 REQUEST ?/s x? 0%");
  }

  @Test
  void aServerIsAskedForCallsFirst() {
    assertThat(
            measurements.select(
                List.of("a_requests_total", "istio_request_bytes_sum", "istio_requests_total")))
        .containsExactly("up", "istio_requests_total", "a_requests_total");
  }
}
