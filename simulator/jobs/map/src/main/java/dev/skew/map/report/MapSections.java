package dev.skew.map.report;

import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultResult.Outcome;
import dev.skew.map.coverage.MapChange;
import dev.skew.map.coverage.OpenSetting;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tables of a coverage map.
 *
 * @param isRouted whether the user gave a routing configuration
 * @param unscraped the components that Prometheus does not scrape
 */
public record MapSections(
    CoverageMap map,
    boolean isDetailed,
    boolean isRouted,
    boolean hasUntestedRules,
    List<String> unscraped) {

  public static final String INFERRED_PAGING =
      "Paging is inferred from the severity label; use --routing for your own routes.";

  private static final String NO_CATCHER =
      "-: no suggested rule fires for it. Consider a probe from outside, or a metric of the caller.";

  private static final Limit CHANGES = new Limit(30);
  private static final Limit GAPS = new Limit(15);
  private static final Limit OTHER_ROWS = new Limit(5);

  /** What needs attention, the most important first. */
  public List<Section> findings() {
    return List.of(gaps(), conditional(), questions(), risks(), noise(), bursts(), quiet());
  }

  public Section changes(List<MapChange> changes) {
    List<String> columns = List.of("change", "fault", "harm", "before", "after");
    return Section.of(
            "Changes from the baseline",
            table(CHANGES, columns, changes.stream().map(this::change)))
        .counting(changes, "change");
  }

  private Row change(MapChange change) {
    Failure after = change.after();
    String before =
        change
            .before()
            .map(old -> old.hurts() || !after.hurts() ? MapText.response(old) : "no harm")
            .orElse("not run");
    return Row.of(
        Text.of(
            change.kind().opensGap() ? Tone.BAD : Tone.PLAIN,
            change.kind().label().replace('-', ' ')),
        link(after),
        Text.of(MapText.harm(after.harm())),
        Text.of(before),
        Text.of(MapText.response(after)));
  }

  private Section gaps() {
    List<Failure> gaps = map.gaps();
    List<String> columns = List.of("requests", "fault", "caught by", "what happens");
    return Section.of("Failures that hurt users and page nobody")
        .withGist(Text.of(Tone.BAD, Sentences.count(map.results(Outcome.GAP).size(), "gap")))
        .then(table(GAPS, columns, gaps.stream().map(each -> withCatchers(gap(each), each))))
        .then(Paragraph.of(MapText.estimates(gaps)))
        .then(catchers(gaps, List.of()))
        .then(causes())
        .then(Paragraph.onlyIf(anyLacksRemedy(gaps), NO_CATCHER));
  }

  /** Why gaps page nobody, if that lies outside the rules. */
  public List<Paragraph> causes() {
    List<Failure> gaps = map.gaps();
    boolean anyWarns = gaps.stream().anyMatch(each -> each.response() == Failure.Response.WARNS);
    List<String> unseen =
        unscraped.stream()
            .filter(name -> gaps.stream().anyMatch(gap -> gap.fault().component().equals(name)))
            .toList();
    return List.of(
        Paragraph.onlyIf(!isRouted && anyWarns, INFERRED_PAGING),
        Paragraph.onlyIf(
            !unseen.isEmpty(), "Prometheus does not scrape " + MapText.listing(unseen) + "."));
  }

  private Row gap(Failure gap) {
    String response =
        gap.alerts().isEmpty() ? ConditionText.remark(gap) : "; " + MapText.response(gap);
    return Row.of(
        Text.of(MapText.harm(gap.harm())),
        link(gap),
        catcher(gap),
        Text.of(description(gap) + response));
  }

  private boolean anyLacksRemedy(List<Failure> failures) {
    return !map.isPartial() && failures.stream().anyMatch(MapSections::lacksRemedy);
  }

  private static boolean lacksRemedy(Failure failure) {
    return !failure.fault().stopsMonitoring()
        && failure
            .cases()
            .anyMatch(
                each -> each.isUnpaged() && each.catcher().isEmpty() && each.ownAlert().isEmpty());
  }

  private Section conditional() {
    List<Failure> failures = map.where(Failure::dependsOnAssumption);
    List<String> columns = List.of("requests", "fault", "caught by", "result");
    return Section.of("Failures that depend on an assumption")
        .counting(failures, "failure")
        .then(
            table(
                GAPS, columns, failures.stream().map(each -> withCatchers(condition(each), each))))
        .then(catchers(failures, map.gaps()))
        .then(
            Paragraph.onlyIf(anyLacksRemedy(failures) && !anyLacksRemedy(map.gaps()), NO_CATCHER));
  }

  private static Row condition(Failure failure) {
    String result =
        failure.isUnpaged() && !failure.alerts().isEmpty()
            ? MapText.response(failure)
            : ConditionText.of(failure).orElseThrow();
    return Row.of(
        Text.of(MapText.harm(failure.harmAtStake())),
        link(failure),
        catcher(failure),
        Text.of(result));
  }

  private Section questions() {
    List<OpenSetting> all = OpenSetting.of(map);
    Limit limit = OTHER_ROWS.unless(isDetailed);
    List<OpenSetting> shown = limit.shown(all);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < shown.size(); i++) {
      rows.addAll(question(i + 1, shown.get(i)));
    }
    String next =
        "Repeat the command with your answers. In a project, skew init --set writes them into the scenario.";
    return Section.of("Questions that decide them", new Table(List.of(), rows))
        .counting(all, "question")
        .then(limit.remainder(all, MapSections::more), Paragraph.onlyIf(!all.isEmpty(), next));
  }

  private static List<Row> question(int number, OpenSetting open) {
    MapFix.Answer answer = new MapFix.Answer(open);
    return List.of(
        Row.of(
            number + ".",
            answer.instruction(new MapAction(answer, open.failures()).faults().size())),
        Row.of("", answer.whereToLook()),
        Row.of(Text.EMPTY, answer.options()));
  }

  /** The rules that would catch some failures, except those that an earlier table has. */
  private static List<Paragraph> catchers(List<Failure> failures, List<Failure> earlier) {
    List<Paragraph> remedies = new ArrayList<>(remedies(failures));
    remedies.removeAll(remedies(earlier));
    return remedies;
  }

  private static List<Paragraph> remedies(List<Failure> failures) {
    Stream<Text> advice =
        failures.stream().flatMap(each -> MapText.advice(each).stream()).map(Text::of);
    Stream<Text> rules =
        failures.stream().flatMap(each -> each.catchers().stream()).map(MapText::suggestion);
    return Stream.concat(advice, rules).distinct().map(Paragraph::new).toList();
  }

  private Section risks() {
    List<Failure> risks = map.where(each -> each.isUnnoticedRisk() && each.flips().isEmpty());
    List<String> columns = List.of("fault", "caught by", "what happens");
    return Section.of("Other damage that notifies nobody")
        .counting(risks, "failure")
        .then(
            table(OTHER_ROWS, columns, risks.stream().map(each -> withCatchers(risk(each), each))))
        .then(catchers(risks, map.where(each -> each.isGap() || !each.flips().isEmpty())))
        .then(
            Paragraph.onlyIf(
                !risks.isEmpty() && hasUntestedRules,
                "Rules that were not tested might notice some of it."));
  }

  private Row risk(Failure failure) {
    String damage = description(failure) + ", so " + failure.risk().orElseThrow();
    return Row.of(link(failure), catcher(failure), Text.of(damage));
  }

  private Section noise() {
    List<Failure> failures = map.where(map::pagesNeedlessly);
    Stream<Row> rows =
        failures.stream()
            .map(each -> remark(each, MapText.description(each) + "; " + MapText.response(each)));
    return Section.of("Pages without harm to users", table(OTHER_ROWS, List.of(), rows))
        .counting(failures, "failure");
  }

  private Section bursts() {
    List<Failure> failures = map.where(Failure::sendsManyPages);
    Stream<Row> rows =
        failures.stream()
            .sorted(Comparator.comparingInt(Failure::burst).reversed())
            .map(each -> remark(each, MapText.burst(each)));
    return Section.of("Failures that send many pages at once", table(OTHER_ROWS, List.of(), rows))
        .counting(failures, "failure");
  }

  /** Lists first the failures whose pages all resolve. */
  private Section quiet() {
    List<Failure> failures = map.where(each -> !each.quiet().isEmpty());
    Stream<Row> rows =
        failures.stream()
            .sorted(Comparator.comparing(MapText::keepsPaging))
            .flatMap(
                each ->
                    each.quiet().stream()
                        .map(alert -> remark(each, MapText.resolution(each, alert))));
    return Section.of("Alerts that go quiet while the outage continues")
        .counting(failures, "failure")
        .then(table(OTHER_ROWS, List.of(), rows));
  }

  /** Every planned fault, by component. */
  public Section all() {
    List<String> order = List.copyOf(map.components().kinds().keySet());
    Comparator<FaultResult> byComponent =
        Comparator.comparingInt(each -> order.indexOf(each.fault().component()));
    List<FaultResult> results =
        map.results().stream().sorted(byComponent.thenComparing(FaultResult::outcome)).toList();
    List<String> columns =
        List.of("component", "fault", "outcome", "requests", "a page names it", "reason");
    return Section.of("Coverage map", Table.of(columns, results, MapSections::result));
  }

  private static Row result(FaultResult result) {
    return Row.of(
        result.fault().component(),
        result.name(),
        MapText.outcome(result) + MapText.mark(result),
        result.failure().map(failure -> MapText.harm(failure.harm())).orElse("-"),
        result
            .failure()
            .filter(failure -> !failure.pages().isEmpty())
            .map(failure -> MapText.namesComponent(failure) ? "yes" : "no")
            .orElse("-"),
        MapText.reason(result));
  }

  /** The planned faults without valid runs of their own, and how many were not planned. */
  public Section skipped() {
    List<Row> rows =
        map.results().stream()
            .filter(each -> !each.hasOwnRuns())
            .sorted(Comparator.comparing(each -> each.outcome() != Outcome.NOT_TESTED))
            .map(each -> Row.of(each.name(), MapText.outcome(each), MapText.reason(each)))
            .toList();
    return Section.of("Not run", table(OTHER_ROWS, List.of(), rows.stream()))
        .counting(rows, "planned fault")
        .then(Paragraph.of(MapText.unplanned(map)));
  }

  private String description(Failure failure) {
    return MapText.description(failure)
        + (map.components().isGuessed(failure.fault().component()) ? " (its use is a guess)" : "");
  }

  private static Text catcher(Failure failure) {
    return Text.of(MapText.catcher(failure, /* isDetailed= */ false));
  }

  /** Spells out below a row what its column {@code caught by} only counts. */
  private Row withCatchers(Row row, Failure failure) {
    String all = MapText.catcher(failure, isDetailed);
    return all.equals(catcher(failure).plain())
        ? row
        : row.withNotes(List.of(Text.of("  under all assumed settings: " + all)));
  }

  private static Row remark(Failure failure, String text) {
    return Row.of(link(failure), Text.of(text));
  }

  private static Text link(Failure failure) {
    return Text.link(failure.name(), ComponentSections.id(failure));
  }

  private List<Block> table(Limit limit, List<String> columns, Stream<Row> rows) {
    return limit.unless(isDetailed).table(columns, rows.toList(), MapSections::more);
  }

  private static String more(int hidden) {
    return "And %,d more; see --verbose.".formatted(hidden);
  }
}
