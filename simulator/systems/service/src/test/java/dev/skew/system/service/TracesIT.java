package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.trace.TraceStore;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TracesIT {

  private static final String SAMPLED =
      SmallShop.SCENARIO
          .replace("rate: 6/s", "rate: 30/s, sample: 3/s")
          .replace("rateLimit: 20/s", "rateLimit: 200/s");

  /** The waterfall of the latest trace that a search finds. */
  private static String latest(SmallShop shop, String conditions) {
    return shop.run("traces $(traces --limit 1 %s | tail -1 | cut -c1-8)".formatted(conditions));
  }

  /** The names of the spans, indented by their depth. */
  private static List<String> names(String waterfall) {
    return waterfall.lines().skip(2).map(line -> line.replaceFirst("(?<=\\S)  .*", "")).toList();
  }

  @Test
  void aTraceFollowsTheCallsAndAProviderReportsNothing() {
    try (SmallShop shop = new SmallShop()) {
      assertThat(names(latest(shop, "--operation checkout")))
          .containsExactly(
              "ingress POST /checkout",
              " -> web",
              "  web POST /checkout",
              "   -> orders",
              "    orders POST /orders",
              "     -> payments",
              "     -> mysql",
              "     -> emails");
      assertThat(names(latest(shop, "--service mailer"))).containsExactly("mailer process emails");
    }
  }

  @Test
  void attributesHaveTheNamesOfOpenTelemetry() {
    try (SmallShop shop = new SmallShop("fail --service payments --share 100% --status 503")) {
      assertThat(
              shop.run(
                  "sleep 3; traces -v $(traces -s payments --errors -n 1 | tail -1 | cut -c1-8)"))
          .contains(
              "service.version=v2.1.0 service.instance.id=orders-0",
              "http.request.method=POST http.route=/orders http.response.status_code=500 error.type=500",
              "server.address=payments http.request.method=POST http.response.status_code=503");
    }
  }

  @Test
  void aCalleeOutlastsTheCallerThatTimedOut() {
    try (SmallShop shop =
        new SmallShop(
            "timeout --edge web:orders --to 200ms", "slow --service payments --factor 1000")) {
      shop.run("sleep 10");

      assertThat(latest(shop, "--service payments --min-duration 500ms"))
          .containsPattern("-> orders .* 200.0ms .* timeout")
          .containsPattern("-> payments .* \\d{3,4}.\\dms");
    }
  }

  @Test
  void aWaitForAConnectionIsAFailedSpan() {
    try (SmallShop shop =
        new SmallShop("release --service orders --version v2.3.0 --leak-connections 100%")) {
      shop.run("sleep 60");

      assertThat(latest(shop, "--service mysql --errors"))
          .containsPattern("-> mysql .* 500.0ms .* pool: ");
    }
  }

  @Test
  void spansHaveTheTimeOfTheirOwnClock() {
    try (SmallShop shop = new SmallShop()) {
      shop.run("chaos time jump --by -5s --nodes orders-0; sleep 2");

      assertThat(latest(shop, "--operation checkout"))
          .containsPattern("-> orders +\\d+.\\dms")
          .containsPattern("orders POST /orders +-49\\d\\d.\\dms");
    }
  }

  @Test
  void parallelCallsAreAllInTheTraceOnce() {
    String text =
        SAMPLED.replace(
            "calls: [payments, mysql, emails]",
            "calls: [mysql, { to: payments, parallel: true }, { to: emails, parallel: true }]");
    try (SmallShop shop = new SmallShop(TestScenarios.read(text))) {
      shop.run("chaos service fail --service payments --share 30% --status 400; sleep 5");

      assertThat(names(latest(shop, "--service payments --errors")))
          .endsWith(
              "    orders POST /orders", "     -> mysql", "     -> emails", "     -> payments");
    }
  }

  @Test
  void aLogLineLeadsToATraceWithItsResult() {
    try (SmallShop shop = new SmallShop(TestScenarios.read(SAMPLED))) {
      shop.service("fail --service orders --share 20%");
      List<String> lines =
          shop.watch("ingress-0", 10)
              .lines()
              .filter(line -> line.contains("HTTP/1.1") && line.contains("trace_id"))
              .toList();

      assertThat(lines)
          .anyMatch(line -> line.contains("\" 500 "))
          .anyMatch(line -> line.contains("\" 200 "));
      for (String line : lines) {
        String status = line.replaceFirst(".*\" (\\d+) .*", "$1");
        assertThat(shop.run("traces " + line.replaceFirst(".*(trace_id=\\w+).*", "$1")))
            .contains(status + " ingress-0");
      }
      String error = shop.run("kubectl logs ingress-0 | grep 'upstream returned 500' | head -1");
      assertThat(shop.run("traces " + error.replaceFirst("(?s).*trace_id=(\\w+).*", "$1")))
          .contains("500 orders-0");
    }
  }

  @Test
  void theAccessLogCountsTheSameRequestsAsTheMetrics() {
    try (SmallShop shop = new SmallShop(TestScenarios.read(SAMPLED))) {
      double counted = shop.value("sum(nginx_ingress_controller_requests)");
      long before = logged(shop);
      double later = shop.value("sum(nginx_ingress_controller_requests)");

      assertThat(shop.logs("ingress-0"))
          .containsPattern("\"POST /checkout HTTP/1.1\" 200 0.\\d{3}s");
      assertThat((double) before).isBetween(counted, later);
    }
  }

  private static long logged(SmallShop shop) {
    return Pattern.compile("HTTP/1.1\" \\d+ \\S+(?: .repeated (\\d+))?")
        .matcher(shop.logs("ingress-0"))
        .results()
        .mapToLong(each -> each.group(1) == null ? 1 : Long.parseLong(each.group(1)))
        .sum();
  }

  @Test
  void aProfileTurnsTracesOffAndKeepsTheAccessLog() {
    try (SmallShop shop =
        new SmallShop(TestScenarios.read(SmallShop.SCENARIO + "monitoring: { traces: false }"))) {
      shop.run("chaos service fail --service orders --share 100%; sleep 3");

      assertThat(shop.attempt("traces")).contains("turns traces off");
      assertThat(shop.logs("ingress-0"))
          .contains("HTTP/1.1", "returned 500")
          .doesNotContain("trace_id");
    }
  }

  @Test
  void theLogsOfAFrozenModelStayAsTheyWere() {
    try (SmallShop shop = new SmallShop(TestScenarios.read(SmallShop.SCENARIO + "model: 3"))) {
      shop.run("chaos service fail --service orders --share 100%; sleep 3");

      assertThat(shop.logs("ingress-0"))
          .contains("returned 500")
          .doesNotContain("HTTP/1.1", "trace_id");
    }
  }

  @Test
  void badArgumentsAreExplained() {
    try (SmallShop shop = new SmallShop()) {
      assertThat(shop.attempt("traces web")).contains("use --service NAME");
      assertThat(shop.attempt("traces abcdef")).contains("no longer retained");
      assertThat(shop.attempt("traces --min-duration soon")).contains("--min-duration: ");
      assertThat(shop.attempt("traces --limit 0")).contains("from 1 to 200");
      assertThat(shop.attempt("traces --errors")).contains("no trace matches");
    }
  }

  @Test
  void tracingChangesNoHashAndHasBoundedMemory() {
    Scenario scenario =
        TestScenarios.read(
            SmallShop.SCENARIO.replace("10m", "25s").replace("rate: 6/s", "rate: 400/s")
                + "timeline: [{ at: 5s, fault: chaos time jump --by -5s --nodes web-0 }]");
    SiteRecorder site = new SiteRecorder(scenario);
    RunRequest request = RunRequest.of(scenario, 1);

    assertThat(new Simulation().run(request, site).traceHash())
        .isEqualTo(new Simulation().run(request, RunListener.NONE).traceHash());
    TraceStore store = site.premises().traces();
    assertThat(store.estimatedBytes()).isBetween(7_900_000L, 8_000_000L);
    assertThat(store.search(new TraceStore.Query("", "", 0, false, 0, 3_000_000_000L), 1))
        .isEmpty();
  }
}
