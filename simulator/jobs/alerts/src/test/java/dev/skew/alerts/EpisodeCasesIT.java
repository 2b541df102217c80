package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.reproduce.HistoryExport;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.history.PressHistory;
import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.Question;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.threshold.RuleOption;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.judge.evidence.Episode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.time.TimeRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules whose right edit does not follow from how their alerts overlap incidents. */
class EpisodeCasesIT {

  private final CaseFiles files;

  EpisodeCasesIT(@TempDir Path directory) {
    this.files = new CaseFiles(directory);
  }

  private TuneCase tune(String name, HistoryRequest history, SearchPolicy policy) {
    return files.tune("episodes-" + name + ".yml").history(history, policy);
  }

  private JsonNode rules(String name, PressHistory history, List<String> incidents)
      throws IOException {
    return tune(name, history.request(incidents), SearchPolicy.DEFAULT.acceptingGuesses())
        .json()
        .get("rules");
  }

  /** The team calls each undecided episode in an incident a coincidence. */
  private JsonNode plainRulesAfterReview(List<String> incidents) throws IOException {
    HistoryRequest history = ShopHistory.plain().request(incidents);
    SearchPolicy accepting = SearchPolicy.DEFAULT.acceptingGuesses();
    TuneReport asked = tune("plain", history, accepting).report();
    List<Answer> answers =
        asked.tuning().history().orElseThrow().questions().stream()
            .filter(each -> each.description().contains(", during "))
            .flatMap(each -> each.answers().getOrDefault(Mark.NOISE, List.of()).stream())
            .toList();
    return tune("plain", history, accepting.withAnswers(answers)).json().get("rules");
  }

  private static String advice(JsonNode rule) {
    return rule.has("advice")
        ? rule.at("/advice/expr").asText() + " for " + rule.at("/advice/for").asText()
        : "none";
  }

  @Test
  void anAlertThatLeadsIntoItsIncidentHasCaughtIt() throws IOException {
    JsonNode spool =
        rules(
                "early",
                ShopHistory.early(),
                List.of(ShopHistory.SPOOL.line() + " {alertname=~\"SpoolLow\"}"))
            .get(0);

    assertThat(spool.get("verdict").asText()).isEqualTo("detects");
    assertThat(spool.get("reason").asText()).startsWith("1 of 1 incident, 3h49m ahead");
    assertThat(advice(spool)).isEqualTo("none");
  }

  @Test
  void aBudgetLeavesHeededWarningsAlone() throws IOException {
    JsonNode rules =
        tune(
                "early",
                ShopHistory.early().request(ShopHistory.INCIDENTS),
                SearchPolicy.DEFAULT.withBudget("2/week").acceptingGuesses())
            .json()
            .get("rules");

    assertThat(rules.valueStream().map(EpisodeCasesIT::advice))
        .containsExactly(
            "none", "none", "time() - export_success_timestamp_seconds > 25.5 * 3600 for 1m");
    assertThat(rules.at("/1/reason").asText()).isEqualTo("1 undecided episode");
    assertThat(rules.at("/2/advice/caveats").toString())
        .contains("4h9m ahead instead of 5h39m ahead");
  }

  @Test
  void aRulesOwnPagesDoNotProveItRight() throws IOException {
    HistoryRequest plain = ShopHistory.mirror().request(List.of());
    List<Episode> pages =
        IntStream.range(0, 14)
            .mapToLong(day -> ShopHistory.timeOf(day * PressHistory.DAY + 125).toEpochMilli())
            .mapToObj(
                at ->
                    Episode.listed(
                        new TimeRange(at, at + 480_000),
                        List.of(),
                        "MirrorBehind",
                        Episode.Kind.PAGED))
            .toList();
    HistoryRequest exported =
        new HistoryRequest(
            plain.source(),
            plain.from(),
            plain.to(),
            plain.zone(),
            new HistoryRequest.Incidents(List.of(), pages, List.of(), List.of()),
            false,
            plain.style());

    TuneReport report =
        tune("mirror", exported, SearchPolicy.DEFAULT)
            .require("recall>=0.9,false-pages<=1/week")
            .report();

    assertThat(report.gateResults())
        .map(each -> each.status().label())
        .containsExactly("not-tested", "not-tested");
    assertThat(report.tuning().history().orElseThrow().questions())
        .map(each -> each.episodes().size() + " " + each.pagerTitles())
        .containsExactly("14 [MirrorBehind]", "1 []");
  }

  @Test
  void coincidencesCountNeitherInGatesNorInTests() throws IOException, BadFileException {
    TuneReport report =
        tune("fan", ShopHistory.fan().request(ShopHistory.INCIDENTS), SearchPolicy.DEFAULT)
            .require("recall>=0.9")
            .report();

    assertThat(report.gateResults().get(0).failure()).startsWith("measured 0 %");
    HistoryExport export =
        HistoryExport.allOf(report.tuning(), HistoryExport.Version.CURRENT).get(0);
    RuleFile rules =
        RuleFile.read("fan.yml", files.read("episodes-fan.yml"), RuleFile.Dialect.DEFAULT);
    assertThat(export.moments()).isEmpty();
    assertThat(export.tests(rules.groups(), List.of()).omissions())
        .containsExactly("FanFast: no tests: no test rests on its 301 undecided episodes");
  }

  @Test
  void eachKindOfNoiseGetsItsSmallestEditWhateverOtherIncidentsAreListed() throws IOException {
    JsonNode all = plainRulesAfterReview(ShopHistory.INCIDENTS);
    JsonNode two =
        plainRulesAfterReview(List.of(ShopHistory.DATABASE.line(), ShopHistory.MAILER.line()));

    assertThat(all.valueStream().map(EpisodeCasesIT::advice))
        .containsExactly(
            "absent(mailer_alive) for 20m",
            "worker_busy_percent{host!=\"ci\"} > 80 for 10m",
            "pool_used > pool_size * 0.8 for 5m")
        .containsExactlyElementsOf(two.valueStream().map(EpisodeCasesIT::advice).toList());
    assertThat(all.findValues("whole")).isEqualTo(two.findValues("whole"));
  }

  @Test
  void aChangeStatesItsDelayAndShowsOnlyTheRulesIncidents() throws IOException {
    JsonNode rule = rules("mirror", ShopHistory.mirror(), ShopHistory.INCIDENTS).get(0);

    assertThat(advice(rule)).isEqualTo("mirror_delay_seconds > 150 for 2m");
    assertThat(rule.at("/advice/caveats").toString()).contains("after 10m instead of after 4m");
    assertThat(rule.at("/history/charts/0/incidents")).hasSize(1);
    assertThat(rule.at("/history/options").findValuesAsText("label"))
        .containsExactly("> 30", "> 150");
  }

  @Test
  void aShareOfFewRequestsGetsAMinimumOnceItsEpisodesAreDecided() throws IOException {
    HistoryRequest history = ShopHistory.requests().request(List.of());
    RuleTuning open = tune("ratio", history, SearchPolicy.DEFAULT).report().tuning().rules().get(0);
    List<Answer> answers =
        open.history().orElseThrow().questions().stream()
            .flatMap(
                each ->
                    each
                        .answers()
                        .getOrDefault(isTheOutage(each) ? Mark.REAL : Mark.NOISE, List.of())
                        .stream())
            .toList();

    JsonNode decided =
        tune("ratio", history, SearchPolicy.DEFAULT.withAnswers(answers)).json().at("/rules/0");

    assertThat(open.advice()).isEmpty();
    assertThat(open.history().orElseThrow().options())
        .map(RuleOption::label)
        .anyMatch(each -> each.startsWith("> 0.05 with over "));
    assertThat(advice(decided))
        .matches(".* > 0.05 and sum\\(rate\\(http_requests_total.*\\) > \\d+ / 300 for 2m");
  }

  private static boolean isTheOutage(Question question) {
    long during = ShopHistory.timeOf(6 * PressHistory.DAY + 920).toEpochMilli();
    return question.episodes().stream().anyMatch(each -> each.includes(during));
  }
}
