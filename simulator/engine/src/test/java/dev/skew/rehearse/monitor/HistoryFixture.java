package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;

/** A finished run with history, and queries on it at times relative to its start. */
record HistoryFixture(Monitoring monitoring, Report report) {

  static final String REQUESTS = "http_server_request_duration_seconds_count";

  /** One service under a load that starts during the boot. Keys can be appended. */
  static final String API =
      """
      name: api
      duration: 3m
      topology:
        nodes: [{ role: service, service: api, count: 2 }, { role: client }]
      services:
        graph: [{ name: api, work: 7ms }]
      workloads:
        - { name: web, target: services, open: { rate: 20/s }, mix: { read: 1 }, start: 5s }
      """;

  static RunRequest request(String scenario) {
    try {
      return RunRequest.of(ScenarioReader.read("test.yaml", scenario), 1);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Each rule is the inside of a YAML flow mapping. */
  static HistoryFixture run(String scenario, String... rules) {
    RunRequest request = request(scenario);
    String file =
        "groups: [{name: g, interval: 15s, rules: [{%s}]}]".formatted(String.join("}, {", rules));
    try {
      Monitoring monitoring =
          new Monitoring(
              request,
              rules.length == 0
                  ? request.scenario().builtInRules()
                  : RuleFile.read("rules.yml", file, request.scenario().monitoring().dialect())
                      .groups());
      return new HistoryFixture(monitoring, new Simulation().run(request, monitoring));
    } catch (BadFileException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** The only value of a query. */
  double at(long seconds, String query) {
    List<Double> values = over(seconds, seconds, query);
    assertThat(values).as(query).hasSize(1);
    return values.get(0);
  }

  /** The values of all series of a query, every five seconds. */
  List<Double> over(long fromSeconds, long toSeconds, String query) {
    long start = monitoring.millisAt(0);
    PromqlEngine engine = monitoring.engine();
    return engine
        .range(
            engine.parse(query),
            monitoring.series(),
            start + fromSeconds * 1000,
            start + toSeconds * 1000,
            5000)
        .series()
        .stream()
        .flatMap(each -> each.samples().values().boxed())
        .toList();
  }
}
