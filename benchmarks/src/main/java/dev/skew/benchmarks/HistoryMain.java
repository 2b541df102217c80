package dev.skew.benchmarks;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScenarioException;
import java.io.IOException;
import java.util.List;

/**
 * Measures what a production rate and history add to the CPU time and the heap of a run that
 * evaluates burn-rate rules.
 */
public final class HistoryMain {

  private static final String SCENARIO =
      """
      name: history
      duration: 30m
      history: %s
      topology:
        nodes:
          - { role: service, service: web, count: 3 }
          - { role: service, service: orders, count: 2 }
          - { role: client }
      hosts: { default: { cores: 128 } }
      services:
        graph:
          - { name: web, errors: 0.02%%, endpoints: [{ name: GET /orders, calls: [orders] }] }
          - { name: orders }
      workloads:
        - { name: users, target: services, open: { %s } }
      timeline:
        - { at: 2m, fault: chaos service fail --service web --share 10%% }
      """;

  private static final String RATIO =
      """
            - record: errors:ratio_rate%1$s
              expr: |
                sum(rate(http_server_request_duration_seconds_count{http_response_status_code=~"5.."}[%1$s]))
                / sum(rate(http_server_request_duration_seconds_count[%1$s]))
      """;

  private static final String ALERTS =
      """
            - record: errors:ratio_rate30d
              expr: sum_over_time(errors:ratio_rate5m[30d]) / count_over_time(errors:ratio_rate5m[30d])
            - alert: FastBurn
              expr: |
                (errors:ratio_rate1h > 0.0144 and errors:ratio_rate5m > 0.0144)
                or (errors:ratio_rate6h > 0.006 and errors:ratio_rate30m > 0.006)
            - alert: SlowBurn
              expr: |
                (errors:ratio_rate1d > 0.003 and errors:ratio_rate2h > 0.003)
                or (errors:ratio_rate3d > 0.001 and errors:ratio_rate6h > 0.001)
      """;

  private HistoryMain() {}

  /** Takes the number of rounds. Run from the root of the checkout. */
  public static void main(String[] arguments)
      throws IOException, ScenarioException, BadFileException {
    StringBuilder text =
        new StringBuilder("groups:\n  - name: slo\n    interval: 30s\n    rules:\n");
    List.of("5m", "30m", "1h", "2h", "6h", "1d", "3d")
        .forEach(window -> text.append(RATIO.formatted(window)));
    RunCosts costs =
        new RunCosts(
            RuleFile.read("slo", text + ALERTS, MonitoringProfile.DEFAULT.dialect()).groups());
    String sampled = "rate: 10000/s, sample: 100/s";
    costs.add("100/s", SCENARIO.formatted("0s", "rate: 100/s"));
    costs.add("10,000/s", SCENARIO.formatted("0s", sampled));
    costs.add("10,000/s, 3 days", SCENARIO.formatted("3d", sampled));
    costs.add("10,000/s, 30 days", SCENARIO.formatted("30d", sampled));
    costs.publish("history", arguments);
  }
}
