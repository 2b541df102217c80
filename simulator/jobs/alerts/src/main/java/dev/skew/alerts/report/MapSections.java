package dev.skew.alerts.report;

import dev.skew.alerts.coverage.CoverageMap;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.coverage.FaultResult;
import dev.skew.alerts.coverage.FaultResult.Outcome;
import dev.skew.alerts.coverage.MapChange;
import dev.skew.rehearse.meter.Sentences;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The tables of a coverage map. */
record MapSections(TuneReport report, CoverageMap map, boolean isDetailed) {
  /** Longer tables are cut unless the report is detailed. */
  private static final int MAX_ROWS = 15;

  private static final int MAX_OTHER_ROWS = 5;

  /** The sections that come before the verdicts. */
  List<TuneSection> findings() {
    return List.of(changes(), gaps(), risks(), noise(), bursts(), quiet());
  }

  private TuneSection changes() {
    TuneSection section =
        TuneSection.of("Changes from the baseline", "change", "fault", "harm", "before", "after");
    for (MapChange each : report.tuning().mapChanges().orElse(List.of())) {
      section.row(
          each.kind().label().replace('-', ' '),
          each.after().name(),
          MapText.harm(each.after().harm()),
          each.before()
              .map(old -> old.hurts() || !each.after().hurts() ? MapText.response(old) : "no harm")
              .orElse("not run"),
          MapText.response(each.after()));
    }
    return cut(section, TuneVerdicts.MAX_ROWS);
  }

  private TuneSection gaps() {
    TuneSection section =
        TuneSection.of(
            "Failures that hurt users and page nobody",
            "requests",
            "fault",
            "caught by",
            "what happens");
    List<Failure> gaps = map.gaps();
    for (Failure each : gaps) {
      section.row(
          MapText.harm(each.harm()),
          each.name(),
          MapText.catcher(each),
          MapText.description(each)
              + (each.alerts().isEmpty() ? "" : "; " + MapText.response(each)));
    }
    cut(section, MAX_ROWS);
    addCatchers(section, gaps, List.of());
    if (!report.isRouted()
        && gaps.stream().anyMatch(each -> each.response() == Failure.Response.WARNS)) {
      section.addParagraph(TuneSections.INFERRED_PAGING);
    }
    if (gaps.stream().anyMatch(each -> each.catcher().isEmpty())) {
      section.addParagraph(
          "-: no suggested rule fires for it. Consider a probe from outside, or a metric of the caller.");
    }
    report
        .commands()
        .filter(commands -> !gaps.isEmpty())
        .ifPresent(
            commands -> {
              section.addParagraph("Watch one: " + commands.watch(gaps.get(0).name()));
              gaps.stream()
                  .flatMap(each -> commands.drill(each).stream())
                  .findFirst()
                  .ifPresent(command -> section.addParagraph("Drill one: " + command));
            });
    return section;
  }

  /** Each rule once, unless an earlier table has it. */
  private static void addCatchers(
      TuneSection section, List<Failure> failures, List<Failure> earlier) {
    failures.stream()
        .flatMap(each -> each.catcher().stream())
        .distinct()
        .filter(
            rule -> earlier.stream().noneMatch(each -> each.catcher().equals(Optional.of(rule))))
        .forEach(
            each ->
                section.addParagraph(
                    each.rule().name()
                        + (each.missingMetric().isEmpty() ? "" : ", if you export this metric")
                        + ": "
                        + MapText.rule(each)));
  }

  private TuneSection risks() {
    TuneSection section =
        TuneSection.of("Other damage that notifies nobody", "fault", "caught by", "what happens");
    List<Failure> risks = map.where(Failure::isUnnoticedRisk);
    risks.forEach(
        each ->
            section.row(
                each.name(),
                MapText.catcher(each),
                MapText.description(each) + ", so " + each.risk()));
    addCatchers(cut(section, MAX_OTHER_ROWS), risks, map.gaps());
    if (!risks.isEmpty() && !report.untested().isEmpty()) {
      section.addParagraph("Rules that were not tested might notice some of it.");
    }
    return section;
  }

  private TuneSection noise() {
    TuneSection section = TuneSection.of("Pages without harm to users");
    map.where(each -> each.pagesWithoutHarm() && map.healthy().total() > 0)
        .forEach(
            each ->
                section.row(
                    each.name(), MapText.description(each) + "; " + MapText.response(each)));
    return cut(section, MAX_OTHER_ROWS);
  }

  private TuneSection bursts() {
    TuneSection section = TuneSection.of("Failures that send many pages at once");
    map.where(Failure::sendsManyPages).stream()
        .sorted(Comparator.comparingInt(Failure::burst).reversed())
        .forEach(
            each ->
                section.row(
                    each.name(),
                    "%d pages in 5m: %s"
                        .formatted(
                            each.burst(),
                            MapText.listing(
                                each.pages().stream().map(Failure.Alert::rule).toList()))));
    return cut(section, MAX_OTHER_ROWS);
  }

  /** Those after which nothing pages any more come first. */
  private TuneSection quiet() {
    TuneSection section = TuneSection.of("Alerts that go quiet while the outage continues");
    Predicate<Failure> hasOther = each -> each.quiet().size() < each.pages().size();
    for (Failure each :
        map.failures().stream().sorted(Comparator.comparing(hasOther::test)).toList()) {
      for (Failure.Alert alert : each.quiet()) {
        section.row(
            each.name(),
            "%s resolves after %s%s"
                .formatted(
                    alert.rule(),
                    MapText.time(alert.quietAfterMillis().orElseThrow()),
                    hasOther.test(each) ? "" : ", and no other page is left"));
      }
    }
    return cut(section, MAX_OTHER_ROWS);
  }

  /** Every planned fault, by component. */
  TuneSection all() {
    TuneSection section =
        TuneSection.of(
            "Coverage map",
            "component",
            "fault",
            "outcome",
            "requests",
            "a page names it",
            "reason");
    List<String> order = List.copyOf(map.components().kinds().keySet());
    Comparator<FaultResult> byComponent =
        Comparator.comparingInt(each -> order.indexOf(each.fault().component()));
    for (FaultResult each :
        map.results().stream().sorted(byComponent.thenComparing(FaultResult::outcome)).toList()) {
      section.row(
          each.fault().component(),
          each.name(),
          MapText.outcome(each.outcome()),
          each.failure().map(failure -> MapText.harm(failure.harm())).orElse("-"),
          each.failure()
              .filter(failure -> !failure.pages().isEmpty())
              .map(failure -> MapText.namesComponent(failure) ? "yes" : "no")
              .orElse("-"),
          MapText.reason(each));
    }
    return section;
  }

  /** The planned faults without valid runs of their own, and how many were not planned. */
  TuneSection skipped() {
    TuneSection section = TuneSection.of("Not run");
    map.results().stream()
        .filter(each -> each.ownFailure().isEmpty())
        .sorted(Comparator.comparing(each -> each.outcome() != Outcome.NOT_TESTED))
        .forEach(
            each ->
                section.row(each.name(), MapText.outcome(each.outcome()), MapText.reason(each)));
    cut(section, MAX_OTHER_ROWS);
    if (map.unplanned() > 0) {
      section.addParagraph(
          "The plan leaves out %s of the catalogs; --faults all runs every one."
              .formatted(Sentences.count(map.unplanned(), "other fault")));
    }
    return section;
  }

  private TuneSection cut(TuneSection section, int limit) {
    int excess = section.rows().size() - limit;
    if (!isDetailed && excess > 0) {
      section.rows().subList(limit, section.rows().size()).clear();
      section.addParagraph("And %,d more; see --details.".formatted(excess));
    }
    return section;
  }
}
