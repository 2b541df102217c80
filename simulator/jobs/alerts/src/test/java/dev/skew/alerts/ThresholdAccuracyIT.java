package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.alerts.change.RuleChanges;
import dev.skew.alerts.report.RuleFileUpdater;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.history.BacktestJob;
import dev.skew.history.BacktestRequest;
import dev.skew.history.backtest.RuleResult;
import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.Question;
import dev.skew.history.threshold.AdditionalRule;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.job.TestCaller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tunes a rule on the first half of each public series, and scores the written rule on the second
 * half. docs/fidelity.md names the data.
 */
@Tag("soak")
class ThresholdAccuracyIT {

  // The worse of the two results that docs/fidelity.md states, with the additional rule.
  private static final double MIN_CAUGHT = 0.36;
  private static final double MAX_FALSE_PAGES_PER_WEEK = 5.2;

  private static final int MAX_ANSWERS = 3;
  private static final long MARGIN_MILLIS = Duration.ofMinutes(10).toMillis();
  private static final long REPEAT_MILLIS = Duration.ofHours(4).toMillis();
  private static final double WEEK_MILLIS = 7 * 86_400_000.0;

  private record Result(long incidents, long caught, double falsePagesPerWeek) {}

  @Test
  void writtenRulesAreAsAccurateAsTheManualStates(@TempDir Path directory) throws Exception {
    String data = System.getenv("SKEW_LABELED_SERIES");
    assumeTrue(data != null, "set SKEW_LABELED_SERIES to a directory of labeled CSV files");
    List<Result> alone = new ArrayList<>();
    List<Result> withAdditional = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of(data))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".csv")).sorted().toList()) {
        LabeledSeries series = LabeledSeries.read(file);
        List<TimeRanges> firings = firingTimes(tuned(series, new CaseFiles(directory)), series);
        alone.add(score(firings.get(0), series));
        withAdditional.add(
            score(firings.stream().reduce(TimeRanges.NONE, TimeRanges::union), series));
        System.err.println(
            file.getFileName()
                + ": "
                + alone.get(alone.size() - 1)
                + " "
                + withAdditional.get(alone.size() - 1));
      }
    }

    Result total = sum(alone);
    Result extended = sum(withAdditional);
    System.err.println(
        alone.size() + " series: " + total + "; with the additional rule: " + extended);
    assertThat((double) extended.caught() / extended.incidents())
        .isGreaterThanOrEqualTo(MIN_CAUGHT);
    assertThat(extended.falsePagesPerWeek()).isLessThanOrEqualTo(MAX_FALSE_PAGES_PER_WEEK);
  }

  private static Result sum(List<Result> results) {
    return new Result(
        results.stream().mapToLong(Result::incidents).sum(),
        results.stream().mapToLong(Result::caught).sum(),
        results.stream().mapToDouble(Result::falsePagesPerWeek).average().orElseThrow());
  }

  /** The written rule, and then any additional one. The labels answer the first questions. */
  private static RuleFile tuned(LabeledSeries series, CaseFiles files) throws Exception {
    RuleSource naive = new RuleSource("rules.yml", series.naiveRule());
    files.write(naive.name(), naive.text());
    Tuning tuning = tune(series, files, List.of());
    List<Answer> answers =
        tuning.history().orElseThrow().questions().stream()
            .limit(MAX_ANSWERS)
            .flatMap(each -> each.answers().getOrDefault(markOf(each, series), List.of()).stream())
            .toList();
    if (!answers.isEmpty()) {
      tuning = tune(series, files, answers);
    }
    RuleGroup written =
        RuleFile.read(
                naive.name(),
                RuleFileUpdater.of(List.of(naive), tuning, new RuleChanges(tuning, List.of()))
                    .get(0)
                    .text(),
                RuleFile.Dialect.DEFAULT)
            .groups()
            .get(0);
    Stream<Rule> additional =
        tuning
            .history()
            .orElseThrow()
            .rules()
            .get(0)
            .additional()
            .<Rule>map(AdditionalRule::rule)
            .stream();
    RuleGroup both = written.with(Stream.concat(written.rules().stream(), additional).toList());
    return RuleFile.read(naive.name(), PlainRules.text(List.of(both)), RuleFile.Dialect.DEFAULT);
  }

  private static Tuning tune(LabeledSeries series, CaseFiles files, List<Answer> answers)
      throws IOException {
    return files
        .tune("rules.yml")
        .history(
            series.before(series.secondHalf().fromMillis()),
            SearchPolicy.DEFAULT.withBudget("2/week").acceptingGuesses().withAnswers(answers))
        .job()
        .run(new TestCaller().context(), RunCache.NONE, TuneListener.NONE)
        .tuning();
  }

  private static Mark markOf(Question question, LabeledSeries series) {
    TimeRanges labeled = new TimeRanges(series.incidents());
    long real = question.episodes().stream().filter(each -> labeled.millisWithin(each) > 0).count();
    return 2 * real >= question.episodes().size() ? Mark.REAL : Mark.NOISE;
  }

  private static List<TimeRanges> firingTimes(RuleFile rules, LabeledSeries series) {
    BacktestRequest request =
        new BacktestRequest(
            dialect -> rules,
            series.before(Long.MAX_VALUE),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return BacktestJob.run(request, new TestCaller().context()).backtest().results().stream()
        .map(RuleResult::firingTimes)
        .toList();
  }

  /** Takes only the firings from Skew, and counts each of them as a page. */
  private static Result score(TimeRanges firing, LabeledSeries series) {
    TimeRange half = series.secondHalf();
    List<TimeRange> firings = firing.list();
    List<TimeRange> incidents =
        series.incidents().stream().filter(each -> half.includes(each.fromMillis())).toList();
    long caught =
        incidents.stream()
            .filter(
                incident -> firings.stream().anyMatch(each -> isNear(incident, each.fromMillis())))
            .count();
    long falsePages =
        firings.stream()
            .flatMapToLong(
                each ->
                    LongStream.iterate(each.fromMillis(), each::includes, at -> at + REPEAT_MILLIS))
            .filter(
                at ->
                    half.includes(at)
                        && series.incidents().stream().noneMatch(each -> isNear(each, at)))
            .count();
    return new Result(
        incidents.size(), caught, (double) falsePages * WEEK_MILLIS / (double) half.millis());
  }

  private static boolean isNear(TimeRange incident, long atMillis) {
    return atMillis >= incident.fromMillis() - MARGIN_MILLIS
        && atMillis <= incident.toMillis() + MARGIN_MILLIS;
  }
}
