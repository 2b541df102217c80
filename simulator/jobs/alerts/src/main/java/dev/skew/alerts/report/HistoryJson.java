package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.Question;
import dev.skew.history.review.AnswerWriter;
import dev.skew.history.threshold.AdditionalRule;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.history.threshold.RuleHistory;
import dev.skew.history.threshold.RuleOption;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Proposal;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.time.TimeRange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Writes the fields {@code history} of a tuning and of its rules. */
final class HistoryJson {

  private static final int MAX_EPISODES = 200;
  private static final int MAX_QUESTIONS = 50;
  private static final int MAX_TIMES_OF_QUESTION = 20;

  private HistoryJson() {}

  static void study(JsonObject json, HistoryStudy study, Tuning tuning) {
    range(json.put("source", study.history().source()), study.history().range());
    json.put("laterFrom", study.periods().later().map(each -> time(each.fromMillis())).orElse(null))
        .putRounded("pageBudgetPerWeek", study.policy().pagesPerWeek());
    tally(json.putObject("all"), study.fired());
    tally(json.putObject("paged"), study.paged());
    json.putObjects("overlays", study.overlays(), (fields, each) -> each.writeTo(fields));
    json.putObjects(
        "incidents",
        study.incidents(),
        (fields, each) ->
            range(fields, each.range())
                .put("title", each.title())
                .put("caughtBy", catchers(tuning, each)));
    json.putObjects(
        "probableIncidents",
        study.probableIncidents(),
        (fields, each) ->
            range(fields, each.range()).put("rule", each.rule()).put("line", each.line()));
    json.put("undecidedEpisodes", study.undecidedEpisodes())
        .put("episodesFileStart", AnswerWriter.FILE_START)
        .putObjects(
            "questions",
            study.questions().stream().limit(MAX_QUESTIONS).toList(),
            HistoryJson::question);
  }

  private static void question(JsonObject json, Question question) {
    json.put("alert", question.rule().name())
        .put("description", question.description())
        .put("guess", question.guess().map(Mark::label).orElse(null))
        .put("pages", question.pages())
        .put("episodeCount", question.episodes().size())
        .putObjects(
            "episodes",
            question.episodes().stream().limit(MAX_TIMES_OF_QUESTION).toList(),
            HistoryJson::range)
        .put("pagerTitles", question.pagerTitles())
        .put("example", question.example());
    JsonObject entries = json.putObject("entries");
    question
        .answers()
        .forEach(
            (mark, answers) ->
                entries.put(mark.label(), AnswerWriter.entries(question.description(), answers)));
  }

  static void rule(JsonObject json, RuleHistory history, RuleTuning rule) {
    json.put("tested", history.isTested())
        .put("reasons", history.result().reasons())
        .put("notes", history.notes());
    tally(json.putObject("whole"), history.whole());
    json.putObject("recorded", history.recorded(), HistoryJson::tally)
        .put("heldOut", rule.proposal().map(Proposal::isHeldOut).orElse(null))
        .putObjects("options", history.options(), (fields, each) -> option(fields, each, rule))
        .put("charts", history.charts(rule.proposal()))
        .putObject("additionalRule", history.additional(), HistoryJson::additionalRule);
    JsonObject counts = json.putObject("episodeCounts");
    for (Mark mark : Mark.values()) {
      counts.put(mark.label(), history.marks().with(mark).size());
    }
    json.putObjects("episodes", listed(history.marks().episodes()), HistoryJson::episode);
  }

  /** If there are too many, the real ones and the early warnings stay. */
  private static List<MarkedEpisode> listed(List<MarkedEpisode> episodes) {
    return episodes.stream()
        .sorted(Comparator.comparing(each -> !each.mark().isWanted()))
        .limit(MAX_EPISODES)
        .sorted(Comparator.comparingLong(each -> each.episode().range().fromMillis()))
        .toList();
  }

  private static void episode(JsonObject json, MarkedEpisode marked) {
    range(json, marked.episode().range())
        .put("labels", marked.episode().series().toMap())
        .put("mark", marked.mark().label())
        .put("source", marked.accepted().source().label())
        .put("guessed", marked.isGuess())
        .put(
            "incident",
            marked.incidents().stream()
                .findFirst()
                .map(each -> time(each.range().fromMillis()))
                .orElse(null));
  }

  private static void additionalRule(JsonObject json, AdditionalRule offered) {
    TuningJson.setting(json.put("alert", offered.rule().name()), offered.rule());
    tally(json.put("caveats", offered.caveats()).putObject("whole"), offered.whole());
  }

  private static void option(JsonObject json, RuleOption option, RuleTuning rule) {
    TuningJson.setting(json, option.rule());
    json.put("label", option.label())
        .put("current", option.isSettingOf(rule.rule()))
        .put("recommended", rule.recommends(option))
        .put("givesUp", option.lost().isEmpty() ? null : MarkedEpisode.count(option.lost()));
    tally(json.putObject("whole"), option.whole());
    tally(json.putObject("earlier"), option.earlier());
    json.putObject("later", option.later(), HistoryJson::tally);
  }

  private static void tally(JsonObject json, Tally tally) {
    json.put("incidents", tally.incidents())
        .put("caught", tally.caught())
        .putRounded("medianSeconds", tally.medianSeconds())
        .putRounded("medianLeadSeconds", (double) tally.medianLeadMillis() / 1000)
        .put("falsePages", tally.falsePages())
        .put("undecidedPages", tally.undecidedPages())
        .put("noiseWarnings", tally.noiseWarnings())
        .putRounded(
            "falsePagesPerWeek", tally.weeks() == 0 ? Double.NaN : tally.falsePagesPerWeek());
  }

  private static JsonObject range(JsonObject json, TimeRange range) {
    return json.put("from", time(range.fromMillis())).put("to", time(range.toMillis()));
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  private static List<String> catchers(Tuning tuning, Episode incident) {
    return tuning.rules().stream()
        .filter(each -> each.history().orElseThrow().whole().hasCaught(incident))
        .map(RuleTuning::name)
        .toList();
  }
}
