package dev.skew.history.report;

import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.overlay.Overlay;
import dev.skew.history.overlay.RuleResponse;
import dev.skew.history.threshold.AdditionalRule;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.history.threshold.RuleOption;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Tally;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.time.TimeRanges;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Code;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import dev.skew.world.fault.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of a tuning report that come from recorded history. */
public record HistorySections(HistoryStudy study, List<ReportedRule> rules, boolean isDetailed) {

  private static final Limit QUESTIONS = new Limit(10);
  private static final Limit RULES = new Limit(10);
  private static final Limit ROWS = new Limit(30);
  private static final int MAX_NAMES = 3;
  private static final int MAX_OPEN_CHARTS = 3;

  public static List<String> summary(HistoryStudy study) {
    if (!study.hasTestedRule()) {
      return List.of("The history has no data for any rule.");
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "On %s of history, all rules together: %s."
            .formatted(TimeText.duration(study.history().range().millis()), study.fired().text()));
    List<String> blind =
        study.rules().stream()
            .filter(each -> each.response().filter(RuleResponse::isBlind).isPresent())
            .map(each -> each.result().rule().name())
            .distinct()
            .toList();
    if (!blind.isEmpty()) {
      lines.add(
          "Blind to a fault on the recorded traffic: %s.".formatted(Listing.of(blind, MAX_NAMES)));
    }
    long uncounted =
        study.history().incidents().list().stream()
            .filter(each -> each.isHarmful() && !study.incidents().contains(each))
            .count();
    if (uncounted > 0) {
      lines.add(
          "Not counted: %s that began outside the history, or fell in its gaps."
              .formatted(Sentences.count(uncounted, "incident")));
    }
    if (!study.pagerEntries().isEmpty()) {
      lines.add(
          "A pager export shows that someone was paged, and not that it was right, so its entries count as no incident.");
    }
    if (study.undecidedEpisodes() > 0) {
      lines.add(
          "Undecided: %s, which may be noise or real."
              .formatted(Sentences.count(study.undecidedEpisodes(), "episode")));
    }
    return lines;
  }

  public List<Section> tables() {
    List<Section> all =
        new ArrayList<>(
            List.of(
                questions(),
                unexplainedPages(),
                settings(),
                additionalRules(),
                incidents(),
                recorded(),
                overlays()));
    for (Overlay each : study.overlays()) {
      if (isDetailed || (each.hasPage() && each.paged() < each.trials())) {
        all.add(byHour(each));
      }
    }
    return all;
  }

  /** The charts of each rule that has values. Many charts are folded. */
  public Section charts() {
    List<Section> charts =
        rules.stream().map(HistorySections::chartsOf).filter(each -> !each.isEmpty()).toList();
    Section section =
        Section.of("Recorded values")
            .withGist("charts of " + Sentences.count(charts.size(), "rule"));
    if (charts.size() > MAX_OPEN_CHARTS) {
      return section
          .then(ThresholdPlot.LEGEND)
          .then(charts.stream().map(Section::folded).toList())
          .folded();
    }
    return charts.isEmpty() ? section : section.then(ThresholdPlot.LEGEND).then(charts);
  }

  private static Section chartsOf(ReportedRule rule) {
    List<Block> plots =
        rule.charts().stream().flatMap(each -> ThresholdPlot.of(each).stream()).toList();
    return Section.of(rule.name(), plots).withGist(rule.verdict().text());
  }

  private Section overlays() {
    boolean hasEdits = rules.stream().anyMatch(each -> each.recommended().isPresent());
    return Section.of("Faults on the recorded traffic")
        .counting(study.overlays(), "result")
        .then(
            Paragraph.onlyIf(
                hasEdits && !study.overlays().isEmpty(),
                "These results are for the rules before the recommended changes."))
        .then(Paragraph.all(study.overlays().stream().map(Overlay::summary)));
  }

  private static Section byHour(Overlay overlay) {
    String others = overlay.isComplete() ? "" : " Rules that were not tried may page too.";
    return Section.of("The smallest failure that pages")
        .withGist(overlay.name())
        .then(
            Table.of(overlay.columns(), overlay.rows(), cells -> new Row(Text.all(cells))),
            Paragraph.of(
                "For " + overlay.name() + ". A dash marks an hour that was not tried." + others));
  }

  /** The trade-off of each rule that has one. */
  private Section settings() {
    List<ReportedRule> varied =
        rules.stream()
            .filter(each -> each.history().options().size() > 1)
            .sorted(Comparator.comparing(ReportedRule::verdict))
            .toList();
    Section section = Section.of("Settings on the history").counting(varied, "rule");
    if (varied.isEmpty()) {
      return section;
    }
    Limit limit = RULES.unless(isDetailed);
    List<String> columns =
        study.periods().later().isPresent()
            ? List.of("alert", "earlier", "later", "delay", "for", "setting")
            : List.of("alert", "result", "delay", "for", "setting");
    List<Row> rows =
        limit.shown(varied).stream()
            .flatMap(rule -> rule.history().options().stream().map(each -> setting(rule, each)))
            .toList();
    return section
        .then(new Table(columns, rows))
        .then(settingsLegend())
        .then(
            limit.remainder(
                varied,
                hidden -> "Use --verbose for " + Sentences.count(hidden, "more rule") + "."));
  }

  private List<Paragraph> settingsLegend() {
    String budget =
        "Each result is the rule's incidents that are caught, and its other notifications a week, which are noise or undecided. The budget is %s a week for each rule."
            .formatted(Quantities.number(study.policy().pagesPerWeek()));
    Stream<String> later =
        study.periods().later().stream()
            .map(
                each ->
                    "The later period begins on " + TimeText.minute(each.fromMillis()) + " UTC.");
    return Paragraph.all(Stream.concat(Stream.of(budget), later));
  }

  private static Row setting(ReportedRule rule, RuleOption option) {
    boolean isCurrent = option.isSettingOf(rule.rule());
    boolean isRecommended = rule.recommended().filter(option::isSettingOf).isPresent();
    List<String> cells =
        new ArrayList<>(List.of(isCurrent ? rule.label() : "", result(option.earlier())));
    option.later().map(HistorySections::result).ifPresent(cells::add);
    cells.add(option.whole().delayText());
    cells.add(Durations.format(option.rule().forMillis()));
    cells.add(
        option.label()
            + (isCurrent ? " (now)" : "")
            + (isRecommended ? " (recommended)" : "")
            + (option.lost().isEmpty()
                ? ""
                : " (gives up " + MarkedEpisode.count(option.lost()) + ")"));
    Tone tone = isRecommended ? Tone.GOOD : Tone.PLAIN;
    return new Row(cells.stream().map(each -> Text.of(tone, each)).toList());
  }

  private static String result(Tally tally) {
    if (tally.weeks() == 0) {
      return "no data";
    }
    return (tally.incidents() == 0 ? "" : tally.caught() + " of " + tally.incidents() + ", ")
        + tally.rateText()
        + "/week";
  }

  private Section questions() {
    List<Row> rows =
        study.questions().stream()
            .map(
                each ->
                    Row.of(
                        each.rule().name(),
                        Integer.toString(each.pages()),
                        each.guess().map(Mark::label).orElse("none"),
                        each.description()))
            .toList();
    return Section.of(
            "Episodes to review",
            QUESTIONS
                .unless(isDetailed)
                .table(List.of("alert", "notifications", "guess", "episodes"), rows))
        .counting(rows, "group");
  }

  private Section unexplainedPages() {
    TimeRanges firing =
        new TimeRanges(
            study.rules().stream()
                .flatMap(each -> each.result().firingTimes().list().stream())
                .toList());
    List<String> all =
        study.pagerEntries().stream()
            .filter(each -> firing.millisWithin(each.window()) == 0)
            .map(
                each ->
                    TimeText.window(each.range())
                        + "  "
                        + YamlText.comment(each.title()).stripTrailing())
            .toList();
    Limit limit = QUESTIONS.unless(isDetailed);
    String advice =
        "Someone was paged while none of these rules fired. Add the real ones to your list of incidents:";
    return Section.of("Pages without an alert")
        .counting(all, "page")
        .then(Paragraph.onlyIf(!all.isEmpty(), advice), new Code("yaml", limit.shown(all)))
        .then(limit.remainder(all, hidden -> "Use --verbose for %,d more.".formatted(hidden)));
  }

  private Section additionalRules() {
    List<AdditionalRule> offered =
        rules.stream().flatMap(each -> each.history().additional().stream()).toList();
    String advice =
        "Each of these catches incidents that no setting of your own rule catches. --write does not add these rules:";
    return Section.of("Rules to consider adding", Paragraph.onlyIf(!offered.isEmpty(), advice))
        .then(new Code("yaml", offered.stream().flatMap(HistorySections::yaml).toList()))
        .counting(offered, "rule");
  }

  private static Stream<String> yaml(AdditionalRule offered) {
    RuleGroup group =
        new RuleGroup(
            "",
            "additional",
            RuleFile.Dialect.DEFAULT.intervalMillis(),
            0,
            0,
            List.of(offered.rule()));
    Stream<String> rule =
        PlainRules.text(List.of(group))
            .lines()
            .dropWhile(each -> !each.strip().startsWith("- alert:"));
    Stream<String> comments =
        Stream.concat(Stream.of(offered.whole().text()), offered.caveats().stream())
            .map(each -> "  " + YamlText.comment(each).stripTrailing());
    return Stream.concat(rule.collect(Collectors.joining("\n")).stripIndent().lines(), comments);
  }

  /** Lists the incidents. Incidents that no rule caught come first. */
  private Section incidents() {
    List<Row> rows =
        study.incidents().stream()
            .sorted(Comparator.comparing(study.paged()::hasCaught))
            .map(this::incident)
            .toList();
    List<String> columns = List.of("began (UTC)", "lasted", "paged", "caught by");
    return Section.of("Recorded incidents", ROWS.unless(isDetailed).table(columns, rows))
        .withGist(study.paged().caught() + " of " + rows.size() + " paged");
  }

  private Row incident(Episode incident) {
    List<String> catchers =
        rules.stream()
            .filter(each -> each.history().whole().hasCaught(incident))
            .map(ReportedRule::name)
            .toList();
    Text paged =
        study.paged().catches().stream()
            .filter(found -> found.incident().equals(incident))
            .findFirst()
            .map(found -> Text.of(ScoreText.delay(found.seconds())))
            .orElse(
                Text.of(
                    Tone.BAD,
                    study.fired().hasCaught(incident) && !study.notified().hasCaught(incident)
                        ? "not delivered"
                        : "never"));
    return Row.of(
        Text.of(TimeText.minute(incident.range().fromMillis())),
        Text.of(TimeText.duration(incident.range().millis())),
        paged,
        Text.of(catchers.isEmpty() ? "no rule" : Listing.of(catchers, MAX_NAMES))
            .then(incident.title().isEmpty() ? "" : " (" + incident.title() + ")"));
  }

  private Section recorded() {
    List<Row> rows =
        rules.stream()
            .filter(each -> !each.rule().isHeartbeat())
            .flatMap(each -> each.history().recorded().map(real -> firings(each, real)).stream())
            .toList();
    List<String> columns = List.of("alert", "by the ALERTS series");
    return Section.of("What really fired", ROWS.unless(isDetailed).table(columns, rows))
        .counting(rows, "alert");
  }

  private static Row firings(ReportedRule rule, Tally real) {
    Tally replayed = rule.history().whole();
    boolean differs =
        rule.history().isTested()
            && (real.caught() != replayed.caught() || real.falsePages() != replayed.falsePages());
    return Row.of(
        rule.label(), real.text() + (differs ? "; as it is written now: " + replayed.text() : ""));
  }
}
