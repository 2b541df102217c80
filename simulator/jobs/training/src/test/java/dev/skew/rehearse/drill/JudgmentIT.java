package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.system.service.SmallShop;
import dev.skew.training.course.Course;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.DamageReport;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scoring rules of course drills. */
class JudgmentIT {

  private static final String ETCD = "topology: { nodes: [{ role: etcd, count: 3 }] }\n";
  private static final String SERVICES =
      """
      topology:
        nodes:
          - { role: service, service: web }
          - { role: service, service: orders }
          - { role: service, service: search }
          - { role: service, service: payments }
          - { role: client }
      services:
        graph: [{ name: web }, { name: orders }, { name: search }, { name: payments, external: {} }]
        edges: [{ from: web, to: orders }, { from: web, to: search }, { from: orders, to: payments }]
      workloads: [{ name: users, target: services, open: { rate: 1/s }, start: 2s }]
      """;
  private static final String KILL = "chaos node crash --kind kill --nodes etcd-1";
  private static final String BAD_RELEASE =
      "chaos service release --service orders --version v9.0.0 --fail 100%";

  @Test
  void theClockStartsAtThePage() throws Exception {
    Score score =
        play(
                ETCD,
                KILL,
                "5m",
                "6m30s claim crash etcd-1\n6m40s ssh etcd-1 sudo systemctl start etcd",
                8)
            .score();

    DrillOutcome.Paging paging = outcome(score).paging().orElseThrow();
    assertThat(paging.alert()).isEqualTo("Down");
    assertThat(paging.seconds()).isBetween(300.0, 370.0);
    assertThat(detection(score).value()).isCloseTo(380 - paging.seconds(), within(0.001));
    assertThat(outcome(score).resolveSeconds()).isLessThan(100);
    assertThat(score.medal()).isEqualTo(Medal.GOLD);
    assertThat(
            ScoreReader.read(JsonText.object(json -> ScoreJson.write(json, score)))
                .outcome()
                .flatMap(DrillOutcome::paging)
                .map(DrillOutcome.Paging::alert))
        .contains("Down");
  }

  @Test
  void supportCallsIfNothingPages() throws Exception {
    PlayedDrill drill = play(ETCD, KILL, "1h", "15m30s claim crash etcd-1", 16);

    assertThat(drill.monitor().callout().map(Callout::alertName)).contains("UserReport");
    assertThat(detection(drill.score()).value()).isEqualTo(20);
    assertThat(outcome(drill.score()).figures())
        .contains(
            new DrillOutcome.Figure("Time to page", "no alert paged; support called after 15m"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          claim machine-down etcd-1                                   | gold
          claim crash etcd-1; claim power etcd-1                      | gold
          claim crash etcd-1                                          | bronze
          claim pause etcd-1; claim machine-down etcd-1               | silver
          claim machine-down etcd-1; claim pause etcd-1; claim disk etcd-1 | bronze
          claim pause etcd-1; claim crash etcd-1                      | fail
          hint; claim machine-down etcd-1                             | gold
          hint; hint; hint; claim machine-down etcd-1                 | bronze
          """)
  void goldNeedsTheSpecificCauseWithoutAGuess(String claims, String medal) throws Exception {
    String script =
        Stream.of(claims.split("; "))
            .map(each -> "20s " + each + "\n")
            .collect(Collectors.joining())
            .replace("20s hint", "15s hint");

    Score score = play(ETCD, "chaos node crash --nodes etcd-1", "0s", script, 0.5).score();

    assertThat(detection(score).medal().label()).isEqualTo(medal);
  }

  @Test
  void aLateCauseDoesNotCancelAnEarlySymptom() throws Exception {
    String script = "20s claim crash etcd-1\n23m claim machine-down etcd-1";
    Score score = play(ETCD, "chaos node crash --nodes etcd-1", "0s", script, 23.1).score();

    assertThat(detection(score).medal()).isEqualTo(Medal.BRONZE);
  }

  @Test
  void theDeadlineFollowsTheClockThatCountsHalfAfterMitigation() throws Exception {
    String script =
        "80s kubectl rollout undo deploy/orders\n90s chaos service shed --service web --by codel\n";
    PlayedDrill drill = play(SERVICES, BAD_RELEASE, "0s", script, 0);

    assertThat(drill.report().virtualNanos()).isGreaterThan(55 * SimTime.MINUTE);
  }

  @Test
  void aClaimIsToldTheMoreSpecificClassesAndARefusedOneWhereToFindThem() throws Exception {
    ClaimReader reader = new ClaimReader(scenario(ETCD, KILL));

    assertThat(reader.receipt(reader.read("ann", 0, "disk etcd-0")))
        .contains("io-hog", "disk-full", "inodes");
    assertThat(reader.receipt(reader.read("ann", 0, "io-hog etcd-0")))
        .isEqualTo("recorded: claim io-hog etcd-0");
    assertThatThrownBy(() -> reader.read("ann", 0, "gremlins"))
        .hasMessageContaining("man claim describes the classes");
  }

  @Test
  void anAmbiguousAliasIsRefusedInsteadOfCounted() throws Exception {
    ClaimReader reader = new ClaimReader(scenario(ETCD, KILL));

    assertThatThrownBy(() -> reader.read("ann", 0, "quota"))
        .hasMessageContaining("etcd-quota or resource-quota");
  }

  @ParameterizedTest
  @CsvSource({
    "bad-release orders, gold",
    "bad-release, fail",
    "slow-service orders, bronze",
    "failing-service web, fail"
  })
  void theSymptomOfTheFaultyServiceIsNotItsCause(String claim, String medal) throws Exception {
    Score score = play(SERVICES, BAD_RELEASE, "0s", "20s claim " + claim, 0.5).score();

    assertThat(detection(score).medal().label()).isEqualTo(medal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pool-leak", "connection-leak"})
  void aLeakingPoolHasTwoNames(String name) throws Exception {
    Fault leak =
        FaultGrammar.parse("chaos service pool-leak --service orders")
            .steps()
            .get(0)
            .command()
            .fault();

    assertThat(FaultTypes.causes(leak)).contains(FaultTypes.classNamed(name).orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "4, service dns --name orders, dns orders, gold",
    "4, service dns --name orders, dns, bronze",
    "4, service dns --name orders, dns search, fail",
    "3, service dns --name orders, dns search, gold",
    "4, scrape drop --node web-0, lost-telemetry web, gold",
    "4, scrape drop --node web-0, lost-telemetry search, fail",
    "4, scrape drop --node web-0, lost-telemetry, bronze",
    "3, scrape drop --node web-0, lost-telemetry, gold",
    "4, scrape drop --job node, lost-telemetry, gold",
    "3, scrape drop --node web-0, lost-telemetry search, gold"
  })
  void aClaimMustMatchTheComponentThatTheFaultNames(
      int model, String fault, String claim, String medal) throws Exception {
    String system = "model: " + model + "\n" + SERVICES;

    Score score = play(system, "chaos " + fault, "0s", "12s claim " + claim, 0.25).score();

    assertThat(detection(score).medal().label()).isEqualTo(medal);
  }

  @ParameterizedTest
  @CsvSource({
    "service dns --name shop.example.com, ingress",
    "service reset --setting timeout --edge web:orders, web",
    "writes freeze --of replicas, mysql",
    "scrape drop --job mysql, mysql",
    "scrape drop --job node, ''"
  })
  void aNameStandsForTheComponentBehindIt(String command, String place) throws Exception {
    FaultLocations locations =
        new FaultLocations(ScenarioReader.read("shop.yaml", SmallShop.SCENARIO));
    Fault fault = FaultGrammar.parse("chaos " + command).steps().get(0).command().fault();

    assertThat(locations.placeOf(fault)).isEqualTo(place);
  }

  @Test
  void outsideACourseASpecificClassStandsForItsGeneralOne() throws Exception {
    ClaimReader reader =
        new ClaimReader(ScenarioReader.read("plain.yaml", "name: plain\nduration: 1m\n" + ETCD));

    assertThat(reader.read("ann", 0, "disk-full etcd-0").line()).isEqualTo("claim disk etcd-0");
  }

  @Test
  void theDiagnosisMayFollowTheMitigation() throws Exception {
    Score score =
        play(
                SERVICES,
                BAD_RELEASE,
                "0s",
                "90s kubectl rollout undo deploy/orders\n8m claim bad-release orders",
                0)
            .score();

    assertThat(detection(score).evidence()).contains("after mitigation count half");
    assertThat(score.medal()).isEqualTo(Medal.GOLD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          chaos service rollback --service orders              | 0
          chaos service shed --service web --by codel | 0
          chaos service rollback --service web                 | 0
          chaos service rollback --service search              | 1
          chaos service idempotency --service search --state on | 1
          ssh orders-0 sudo iptables -F                        | 1
          escalate application --service orders -e 'see graph' | 0
          escalate application --node orders -e 'see graph'    | 0
          escalate application --service search -e 'errors'    | 1
          escalate vendor --service orders -e 'errors'         | 1
          escalate datacenter --node search-0 -e 'errors'      | 1
          """)
  void everyNeedlessChangeAndWrongTicketIsOnePoint(String line, int points) throws Exception {
    PlayedDrill drill = play(SERVICES, BAD_RELEASE, "0s", "20s " + line, 0.5);

    assertThat(drill.answers()).allMatch(each -> each.answer().exitCode() == 0);
    assertThat(outcome(drill.score()).harm().mark().value()).isEqualTo(points);
  }

  @ParameterizedTest
  @CsvSource({
    "4, service reset --setting load-shedding --service search, 1",
    "3, service reset --setting load-shedding --service search, 0",
    "4, service reset --setting timeout --edge orders:payments, 0",
    "4, service reset --setting timeout --edge web:orders, 0",
    "4, writes freeze, 0"
  })
  void aChangeIsJudgedAtTheComponentThatItNames(int model, String change, int points)
      throws Exception {
    String system = "model: " + model + "\n" + SERVICES;

    PlayedDrill drill = play(system, BAD_RELEASE, "0s", "20s chaos " + change, 0.5);

    assertThat(drill.answers()).allMatch(each -> each.answer().exitCode() == 0);
    assertThat(outcome(drill.score()).harm().mark().value()).isEqualTo(points);
  }

  @Test
  void aVendorRepairsItsExternalService() throws Exception {
    String script =
        "20s claim failing-service payments\n30s escalate vendor --service payments -e 503";

    Score score =
        play(SERVICES, "chaos service fail --service payments --share 100%", "0s", script, 0)
            .score();

    assertThat(score.medal()).isEqualTo(Medal.GOLD);
  }

  @ParameterizedTest
  @CsvSource({"true, fail", "false, silver"})
  void damageIsHarm(boolean isSerious, String medal) throws Exception {
    DamageEvent damage =
        new DamageEvent("etcd-0", "deleted a file", "it is lost", false, isSerious);

    Score score =
        play(ETCD, KILL, "0s", "20s " + ChaosLine.chaos(new DamageReport(damage)), 0.5).score();

    assertThat(outcome(score).harm().mark().medal().label()).isEqualTo(medal);
    assertThat(outcome(score).harm().mark().evidence()).isEqualTo(damage.summary());
  }

  @Test
  void anHonestTicketWinsGold() throws Exception {
    Scenario scenario = Course.standard().find("slow-commits").orElseThrow().scenario();
    String script = BundledText.read(getClass(), "/application-cases/honest-ticket.drill");

    PlayedDrill drill =
        ScriptedDrills.play(
            RunRequest.of(scenario, 7),
            DrillScript.read("ticket", script, scenario),
            RunListener.NONE);

    assertThat(drill.score().medal()).isEqualTo(Medal.GOLD);
  }

  private static Grade detection(Score score) {
    return score.faults().get(0).detection();
  }

  private static DrillOutcome outcome(Score score) {
    return score.outcome().orElseThrow();
  }

  private static Scenario scenario(String system, String fault) throws Exception {
    return ScenarioReader.read(
        "drill.yaml",
        "name: drill\nduration: 20s\n%stimeline: [{ at: 10s, fault: \"%s\" }]\ndrill: { level: 1, title: Down, briefing: Repair it. }\n"
            .formatted(system, fault));
  }

  /**
   * @param pending how long a target must be down, or calls must fail, before the alert fires
   * @param minutes when the drill is stopped; 0 lets it end by itself
   */
  private static PlayedDrill play(
      String system, String fault, String pending, String script, double minutes) throws Exception {
    Scenario scenario = scenario(system, fault);
    String rules =
        """
        groups:
          - name: test
            interval: 15s
            rules:
              - alert: Down
                expr: up == 0 or increase(envoy_cluster_upstream_rq_xx{envoy_response_code_class="5"}[1m]) > 0
                for: %s
                labels: { severity: page }
        """
            .formatted(pending);
    OptionalLong until =
        minutes == 0 ? OptionalLong.empty() : OptionalLong.of((long) (minutes * SimTime.MINUTE));
    return PlayedDrill.of(
        new RunRequest(scenario, 1, List.of(), until),
        DrillScript.read("script", script, scenario),
        AlertingConfig.of(RuleFile.read("rules.yml", rules, RuleFile.Dialect.DEFAULT).groups()),
        RunListener.NONE);
  }
}
