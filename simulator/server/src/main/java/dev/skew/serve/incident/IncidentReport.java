package dev.skew.serve.incident;

import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.review.HtmlPage;
import dev.skew.serve.incident.IncidentDocument.Event;
import dev.skew.serve.report.TableRow;
import dev.skew.serve.result.DisplayText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders an incident as one HTML page that loads nothing else. The template escapes all values.
 */
record IncidentReport(IncidentDocument incident) {

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Leaves out the section of each result that is null. */
  String render(
      @Nullable IncidentReplay replay, @Nullable WhatIf whatIf, @Nullable RuleCheck rules) {
    Map<String, Object> values = new HashMap<>();
    values.put("incident", incident);
    values.put("axis", incident.start() == null ? "virtual time" : "UTC");
    values.put("isSymptom", incident.replays(ReplayKind.SYMPTOM));
    values.put("hasNoFault", incident.replays(ReplayKind.NONE));
    values.put("facts", incident.facts().stream().map(IncidentReport::factRow).toList());
    values.put(
        "check",
        Stream.of(
                replay == null ? null : replay.check(),
                whatIf == null ? null : whatIf.check(),
                rules == null ? null : rules.check())
            .filter(Objects::nonNull)
            .<Object>map(IncidentReport::section)
            .findFirst()
            .orElse(false));
    values.put("events", incident.events().stream().map(IncidentReport::eventRow).toList());
    values.put(
        "changes",
        incident.changes().stream()
            .map(each -> TableRow.of(incident.time(each.at()), each.description()))
            .toList());
    values.put("replay", replay == null ? false : section(replay));
    values.put("whatIf", whatIf == null ? false : section(whatIf));
    values.put("rules", rules == null ? false : section(rules));
    return HtmlPage.report(incident.name(), IncidentReport.class, "incident.mustache", values);
  }

  private static TableRow factRow(IncidentDocument.Fact fact) {
    String source =
        fact.place().isEmpty() ? "" : "%s (%s)".formatted(fact.sentence(), fact.place());
    return TableRow.of(
        fact.question(), fact.value(), fact.status(), (source + "\n" + fact.doubt()).strip());
  }

  private static Map<String, Object> section(Check check) {
    return Map.of(
        "summary",
        check.summary(),
        "style",
        check.matches() ? "" : "fail",
        "rows",
        check.rows().stream()
            .map(
                each ->
                    TableRow.of(
                        each.aspect(),
                        each.recorded(),
                        each.replayed(),
                        each.tolerance(),
                        each.agrees() == null
                            ? "not compared"
                            : each.agrees() ? "agrees" : "differs"))
            .toList());
  }

  private static TableRow eventRow(Event event) {
    String datetime = event.datetime();
    return TableRow.of(
        String.valueOf(event.row() + 1),
        datetime == null ? offset(event.offset()) : DATE.format(Instant.parse(datetime)),
        event.actor().isEmpty() ? event.message() : event.actor() + ": " + event.message(),
        event.isSuggested() ? event.command() + " (suggested, not confirmed)" : event.command());
  }

  private Map<String, Object> section(IncidentReplay replay) {
    return Map.of(
        "result",
        replay,
        "charts",
        charts(replay.curves(), incident.duration()),
        "rows",
        replay.alerts().stream()
            .map(each -> TableRow.of(incident.time(each.at()), each.name()))
            .toList());
  }

  private Map<String, Object> section(WhatIf whatIf) {
    return Map.of(
        "result",
        whatIf,
        "verdict",
        Objects.requireNonNullElse(whatIf.verdict(), ""),
        "title",
        whatIf.sooner() == 0
            ? "Would these action items have helped?"
            : "What if we had acted "
                + ReportChart.format(Math.abs(whatIf.sooner()), "seconds")
                + (whatIf.sooner() > 0 ? " sooner" : " later"),
        "moves",
        whatIf.moves().stream()
            .map(
                each ->
                    TableRow.of(
                        incident.time(each.from()), incident.time(each.to()), each.description()))
            .toList(),
        "charts",
        charts(whatIf.curves(), whatIf.duration()),
        "rows",
        whatIf.measures().stream()
            .filter(WhatIf.Difference::notable)
            .map(
                each ->
                    TableRow.styled(
                        each.change(),
                        each.name(),
                        ReportChart.format(each.base(), each.unit()),
                        ReportChart.format(each.shifted(), each.unit()),
                        each.change().equals("other") ? "" : each.change()))
            .toList());
  }

  private static Map<String, Object> section(RuleCheck check) {
    return Map.of(
        "result",
        check,
        "rows",
        check.rules().stream()
            .map(
                each ->
                    TableRow.of(
                        each.name(),
                        each.state().equals("untested") ? "not tested" : each.state(),
                        ReportChart.format(each.delay(), "seconds"),
                        each.detail()))
            .toList());
  }

  private List<ReportChart> charts(List<Curve> curves, double duration) {
    return curves.stream().map(curve -> ReportChart.of(curve, duration, incident)).toList();
  }

  private static String offset(double seconds) {
    return (seconds < 0 ? "T-" : "T+") + DisplayText.shortClock(Documents.nanos(Math.abs(seconds)));
  }
}
