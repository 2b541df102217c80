package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.binding.BoundExporter;
import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.exposition.TextFormat;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.meter.Signals;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class MetricBindingIT {

  private final Signals signals = new Signals();

  @Test
  void aFilterThatMatchesNoStatusIsRefused() {
    String profile =
        "metrics: [{ name: errors_total, signal: request_duration, where: { status: 5xx } }]";

    assertThatThrownBy(() -> MonitoringProfile.read("profile.yml", profile))
        .hasMessageContaining("matches no HTTP status");
  }

  @Test
  void attributesThatAreLeftOutAreSummed() throws BadFileException {
    request("GET", "200", 3);
    request("POST", "200", 4);
    request("POST", "503", 1);

    assertThat(
            page("{name: shop_requests_total, signal: request_duration, labels: [status]}", "shop"))
        .containsExactly(
            "shop_requests_total{status=\"200\"} 7", "shop_requests_total{status=\"503\"} 1");
  }

  @Test
  void labelsAreRenamedMappedAndFiltered() throws BadFileException {
    request("GET", "200", 3);
    request("POST", "201", 4);
    request("POST", "503", 1);

    String binding =
        """
        {name: shop_total, signal: request_duration, where: {method: POST|PUT}, labels: {
          app: "${service}", class: "${status_class}", team: a, ok: {from: "${status}", map: {2..: "yes"}}}}""";
    assertThat(page(binding, "shop"))
        .containsExactly(
            "shop_total{app=\"web\",class=\"2xx\",ok=\"yes\",team=\"a\"} 4",
            "shop_total{app=\"web\",class=\"5xx\",ok=\"503\",team=\"a\"} 1");
  }

  @Test
  void bucketsAndSumsAreInTheUnit() throws BadFileException {
    request("GET", "200", 2);

    assertThat(
            page(
                "{name: ms, signal: request_duration, unit: milliseconds, buckets: [1e2, .25e3]}",
                "ms"))
        .containsExactly(
            "ms_bucket{le=\"100\"} 0",
            "ms_bucket{le=\"250\"} 2",
            "ms_bucket{le=\"+Inf\"} 2",
            "ms_sum 500",
            "ms_count 2");
  }

  @Test
  void bucketsTurnTheSummariesOfAPresetIntoHistograms() throws BadFileException {
    request("GET", "404", 2);
    String labels =
        "{error=\"none\",exception=\"none\",method=\"GET\",outcome=\"CLIENT_ERROR\",status=\"404\",uri=\"/\"}";

    assertThat(page("micrometer", "http_server_requests"))
        .containsExactly(
            "http_server_requests_seconds_count" + labels + " 2",
            "http_server_requests_seconds_sum" + labels + " 0.5");
    assertThat(page("{preset: micrometer, buckets: [1]}", "http_server_requests_seconds_bucket"))
        .hasSize(2);
  }

  @Test
  void anOwnBindingReplacesTheMetricOfAPresetForItsServices() throws BadFileException {
    request("GET", "200", 1);
    String name = "http_server_request_duration_seconds";
    String binding = "{name: " + name + ", signal: request_duration, buckets: [1], services: [%s]}";

    assertThat(page(binding.formatted("web"), name)).hasSize(4);
    assertThat(page(binding.formatted("orders"), name)).hasSize(17);
    assertThat(page("{preset: opentelemetry, services: []}", name)).isEmpty();
  }

  @Test
  void timestampsAreNotSummed() throws BadFileException {
    Exporter exporter =
        exporter(
            "{name: last, signal: job_last_success}",
            sink -> {
              sink.value(Signal.JOB_LAST_SUCCESS, List.of("export"), 700);
              sink.value(Signal.JOB_LAST_SUCCESS, List.of("report"), 500);
            });

    assertThat(lines(exporter, "last")).containsExactly("last 700");
  }

  @Test
  void aSeriesEndsWithItsSignal() throws BadFileException {
    List<Integer> servers = new ArrayList<>(List.of(2));
    Exporter exporter =
        exporter(
            "haproxy",
            sink ->
                servers.forEach(up -> sink.value(Signal.INGRESS_SERVERS_UP, List.of("web"), up)));

    assertThat(lines(exporter, "haproxy_backend_status"))
        .containsExactly(
            "haproxy_backend_status{proxy=\"web\",state=\"DOWN\"} 0",
            "haproxy_backend_status{proxy=\"web\",state=\"UP\"} 1");
    servers.clear();
    assertThat(lines(exporter, "haproxy")).isEmpty();
  }

  @Test
  void allPresetsOfDifferentProgramsCanBeCombined() {
    List<Binding> all =
        MetricPresets.NAMES.stream()
            .filter(name -> !name.equals("haproxy-exporter"))
            .flatMap(name -> MetricPresets.bindingsOf(name).stream())
            .toList();

    for (int i = 0; i < all.size(); i++) {
      for (Binding earlier : all.subList(0, i)) {
        assertThat(MetricsShape.conflict(all.get(i), earlier)).isEmpty();
      }
    }
    Set<Signal> withoutPreset = EnumSet.allOf(Signal.class);
    all.forEach(each -> withoutPreset.remove(each.signal()));
    // Only hand-written exporters have it, each under its own name.
    assertThat(withoutPreset).containsExactly(Signal.DEPENDENCY_UP);
  }

  @Test
  void flagsAreNotSummed() throws BadFileException {
    Exporter exporter =
        exporter(
            "{name: down, signal: ingress_servers_up, flag: zero}",
            sink -> {
              sink.value(Signal.INGRESS_SERVERS_UP, List.of("api"), 0);
              sink.value(Signal.INGRESS_SERVERS_UP, List.of("auth"), 0);
              sink.value(Signal.INGRESS_SERVERS_UP, List.of("web"), 2);
            });

    assertThat(lines(exporter, "down")).containsExactly("down 1");
  }

  private void request(String method, String status, int times) {
    signals.durations(Signal.REQUEST_DURATION, method, "/", status, "").observe(250_000_000, times);
  }

  private List<String> page(String entry, String prefix) throws BadFileException {
    return lines(exporter(entry, signals::collect), prefix);
  }

  private static Exporter exporter(String entry, Consumer<SignalSink> source)
      throws BadFileException {
    MetricSettings metrics = MonitoringProfile.read("p.yml", "metrics: [" + entry + "]").metrics();
    return new BoundExporter(metrics.bindingsOf("web", Model.DEFAULT), "web", "web-0", source);
  }

  private static List<String> lines(Exporter exporter, String prefix) {
    return MetricsPage.of(exporter, TextFormat.PROMETHEUS)
        .lines()
        .filter(line -> line.startsWith(prefix))
        .toList();
  }
}
