package dev.skew.serve.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The API over a shared three-minute run in which a member crashes after one minute. */
final class PrometheusApiFixture {

  /** 2026-01-01T00:00:00Z. */
  static final long START = 1_767_225_600;

  static final long END = START + 180;

  private static final String SCENARIO =
      """
      name: watched
      duration: 3m
      topology:
        nodes:
          - { role: etcd, count: 3 }
      timeline:
        - { at: 60s, fault: 'chaos node crash --kind kill --nodes etcd-2 --duration 10m' }
      """;

  private static final String RULES =
      """
      groups:
      - name: members
        interval: 15s
        rules:
        - record: job:up:sum
          expr: sum by (job) (up)
        - alert: MemberDown
          expr: up == 0
          for: 30s
          labels: { severity: page }
          annotations: { summary: "{{ $labels.instance }} is down" }
      - name: broken
        interval: 15s
        rules:
        - record: pairs
          expr: up * on() up
      """;

  private static final Monitoring MONITORING = simulate();

  private static final ObjectMapper JSON = new ObjectMapper();

  private final PrometheusApi api;

  PrometheusApiFixture(ClockMap clock) {
    this(clock, QueryLimits.DEFAULT);
  }

  PrometheusApiFixture(ClockMap clock, QueryLimits limits) {
    this.api = new PrometheusApi(MONITORING, clock, () -> END * 1000, limits);
  }

  private static Monitoring simulate() {
    try {
      RunRequest request = RunRequest.of(ScenarioReader.read("watched.yaml", SCENARIO), 1);
      RuleFile rules = RuleFile.read("rules.yml", RULES, RuleFile.Dialect.DEFAULT);
      Monitoring monitoring = new Monitoring(request, rules.groups());
      new Simulation().run(request, monitoring);
      return monitoring;
    } catch (ScenarioException | BadFileException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * @param request the method, path, and query string or form
   */
  ApiHttpResponse send(String request) {
    String[] parts = request.split("[ ?]", 3);
    Map<String, List<String>> parameters = new LinkedHashMap<>();
    if (parts.length == 3) {
      for (String each : parts[2].split("&", -1)) {
        String[] pair = each.split("=", 2);
        parameters
            .computeIfAbsent(decoded(pair[0]), name -> new ArrayList<>())
            .add(decoded(pair[1]));
      }
    }
    return api.handle(parts[0], decoded(parts[1]), parameters, /* lintsRules= */ true);
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  /** The response body. */
  String text(String request) {
    return new String(send(request).body(), StandardCharsets.UTF_8);
  }

  /** The {@code data} field of the response. */
  JsonNode data(String request) {
    return json(request).path("data");
  }

  /** The {@code infos} field of the response. */
  List<String> infos(String request) {
    List<String> infos = new ArrayList<>();
    json(request).path("infos").forEach(each -> infos.add(each.asText()));
    return infos;
  }

  private JsonNode json(String request) {
    try {
      return JSON.readTree(text(request));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
