package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.ScriptedDrills;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code curl} sends requests through the simulation. */
class ManualRequestIT {
  private static final String CURL = "curl -sS -o /dev/null -w '%{http_code} %{exitcode}' ";
  private static final String SITE = "https://shop.example.com";

  @Test
  void theEndpointsDecideTheStatus() {
    try (SmallShop shop = new SmallShop()) {
      assertThat(shop.run(CURL + SITE + "/products?page=2")).isEqualTo("200 0");
      assertThat(shop.run(CURL + "-d a=b " + SITE + "/checkout")).isEqualTo("200 0");
      assertThat(shop.run(CURL + SITE + "/checkout")).isEqualTo("405 0");
      assertThat(shop.attempt(CURL + "-f " + SITE + "/other")).endsWith("404 22");
      assertThat(shop.run(CURL + "-I web-0:8080/products")).isEqualTo("200 0");
      assertThat(shop.attempt(CURL + "cache:8080")).contains("Empty reply").endsWith("000 52");
      assertThat(shop.run("curl -iL shop.example.com/products"))
          .containsSubsequence(
              "308 Permanent Redirect", "Location: " + SITE + "/products", "200 OK");
      assertThat(shop.run("curl -v " + SITE + "/products"))
          .contains("(203.0.113.10) port 443", "> GET /products", "< HTTP/1.1 200 OK");
      assertThat(shop.attempt(CURL + "-X 'a b' " + SITE)).contains("expected a method");
      assertThat(shop.attempt(CURL + "\"" + SITE + "/it's\"")).contains("without quotes");
      assertThat(shop.run(CURL + "'" + SITE + "/a&&b\"'")).isEqualTo("404 0");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service fail --service payments                       |        | 500 0  | 500
          node crash --kind kill --nodes web-0,web-1            |        | 502 0  | 502
          service slow --service web --factor 100000            |        | 504 0  | 504
          service slow --service web --factor 100000            | -m 0.2 | 000 28 | after 200 milliseconds with 0 bytes
          service dns --name shop.example.com                   |        | 000 6  | Could not resolve host
          service dns --name shop.example.com --as timeout      | -m 2   | 000 28 | Resolving timed out
          service certificate --service ingress --expires-in 0s |        | 000 60 | certificate has expired
          service certificate --service ingress --expires-in 0s | -k     | 200 0  | 200
          """)
  void aBrokenSiteFailsAsItDoesForUsers(String fault, String options, String end, String text) {
    try (SmallShop shop = new SmallShop()) {
      shop.run("chaos " + fault + "; sleep 0.1");

      assertThat(
              shop.attempt(
                  CURL + (options == null ? "" : options) + " -X POST " + SITE + "/checkout"))
          .contains(text)
          .endsWith(end);
    }
  }

  @Test
  void aPartitionAffectsOnlyTheClientsBehindIt() {
    try (SmallShop shop = new SmallShop()) {
      shop.run("chaos network partition --nodes orders-0");

      assertThat(shop.attempt("ssh web-0 curl --connect-timeout 2 orders:8080/orders"))
          .contains("(28) Connection timed out after 2000 milliseconds");
      assertThat(shop.run(CURL + SITE + "/products")).isEqualTo("200 0");
    }
  }

  @Test
  void theTimeIncludesASlowDependency() {
    try (SmallShop shop = new SmallShop()) {
      String timed = "curl -s -w '%{time_total}' -X POST " + SITE + "/checkout";
      double before = Double.parseDouble(shop.run(timed));
      shop.service("slow --service payments --factor 20");

      assertThat(Double.parseDouble(shop.run(timed))).isGreaterThan(before);
    }
  }

  @Test
  void requestsReplayToTheSameHash() throws Exception {
    RunRequest base = RunRequest.of(TestScenarios.read(SmallShop.SCENARIO), 1);
    try (SingleUserShell shell =
        new SingleUserShell(base, 5 * SimTime.SECOND, List.of(), RunListener.NONE)) {
      assertThat(shell.type("for i in $(seq 20); do " + CURL + SITE + "/products; done").out())
          .isEqualTo("200 0".repeat(20));
      Run played = shell.run();
      assertThat(played.nowNanos()).isLessThan(7 * SimTime.SECOND);
      assertThat(played.commands()).hasSize(20);
      assertThat(FaultGrammar.parse(played.commands().get(0).line()).needsTrainer()).isFalse();

      try (Run replay =
          Run.begin(
              new RunRequest(base.scenario(), 1, played.commands(), base.untilNanos()),
              RunListener.NONE)) {
        replay.advanceTo(played.nowNanos());
        assertThat(replay.report().traceHash()).isEqualTo(played.report().traceHash());
      }
    }
  }

  @Test
  void requestsDoNotChangeTheScoreOfADrill() throws Exception {
    String repair = "35s claim certificate ingress\n40s certbot renew\n";
    String request = " curl -sk -w '%{http_code}' -X POST " + SITE + "/checkout\n";

    PlayedDrill plain = play(repair);
    PlayedDrill curious = play("10s" + request + "32s" + request + repair + "50s" + request);

    assertThat(curious.answers()).filteredOn(each -> each.answer().out().equals("200")).hasSize(3);
    assertThat(marks(curious)).isEqualTo(marks(plain)).isNotEmpty();
  }

  private static List<String> marks(PlayedDrill drill) {
    return drill.score().earned().stream()
        .map(each -> each.category() + " " + each.mark().medal() + " " + each.mark().value())
        .toList();
  }

  private static PlayedDrill play(String script) throws Exception {
    String scenario =
        SmallShop.SCENARIO.replace("rate: 6/s", "rate: 1/s")
            + "timeline: [{ at: 30s, fault: chaos service certificate --service ingress --expires-in 0s }]\n";
    RunRequest request = RunRequest.of(TestScenarios.read(scenario), 1);
    return ScriptedDrills.play(
        request, DrillScript.read("test", script, request.scenario()), RunListener.NONE);
  }
}
