package dev.skew.incidents.analysis;

import dev.skew.incidents.analysis.Curve.Line;
import dev.skew.incidents.analysis.Curve.Point;
import dev.skew.incidents.document.Documents;
import dev.skew.incidents.document.Incident;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.StoryTimeline;
import dev.skew.rehearse.incident.fit.ComparedSeries;
import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.StepResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A run of an incident's scenario, compared with the recorded metrics.
 *
 * @param check null in a result of an earlier release
 * @param alerts the first firing of each built-in alert
 * @param rows when the rows happened in this run, if they are steps and the scenario compresses
 *     time; otherwise empty, as in a result of an earlier release
 */
public record IncidentReplay(
    long seed,
    String traceHash,
    @Nullable Check check,
    List<Curve> curves,
    List<Alert> alerts,
    List<String> warnings,
    List<SimulatedRow> rows) {

  private static final int MAX_RECORDED_CURVES = 12;

  public record Alert(double at, String name) {}

  /**
   * When a row happened in the run.
   *
   * @param row its index in the timeline
   * @param at null if its step did not happen
   */
  public record SimulatedRow(int row, @Nullable Double at) {}

  public IncidentReplay {
    rows = rows == null ? List.of() : rows;
  }

  static IncidentReplay run(Incident incident, long seed, SimulationRunner runner) {
    MonitoredRun outcome = MonitoredRun.of(incident, incident.request(seed), runner);
    List<String> warnings = new ArrayList<>(outcome.warnings());
    List<ComparedSeries> series = compare(incident, outcome, warnings);
    List<Curve> curves = new ArrayList<>(fromDump(series, outcome, warnings));
    curves.addAll(fromRows(incident, outcome, warnings));
    curves.addAll(SimulatedCurves.of(outcome));
    Check check = Check.of(incident, outcome, runner);
    SeriesBases bases = new SeriesBases(incident.document().basisOrUnknown(), check.comparison());
    String hash = outcome.report().traceHash();
    return new IncidentReplay(
        seed,
        hash,
        check.withSeries(bases.of(series)),
        curves,
        alerts(outcome),
        warnings,
        rows(incident, outcome.report().steps()));
  }

  /** The clock of a compressed incident only interpolates between the steps with a fixed time. */
  private static List<SimulatedRow> rows(Incident incident, List<StepResult> results) {
    Scenario scenario = incident.scenario();
    List<Row> rows = incident.content().timeline().rows();
    if (!incident.clock().isCompressed()
        || !rows.equals(StoryTimeline.of(scenario).timeline().rows())) {
      return List.of();
    }
    Story story = Story.of(scenario);
    List<SimulatedRow> simulated = new ArrayList<>();
    for (Row row : rows) {
      String step = story.nameAt(StoryTimeline.stepIndexOf(row));
      Optional<Double> at =
          results.stream()
              .filter(each -> each.name().equals(step))
              .findFirst()
              .flatMap(StepResult::simulated)
              .map(time -> Documents.seconds(Duration.between(scenario.start(), time).toNanos()));
      simulated.add(new SimulatedRow(simulated.size(), at.orElse(null)));
    }
    return simulated;
  }

  private static List<Alert> alerts(MonitoredRun outcome) {
    Map<String, Long> fired = new LinkedHashMap<>();
    for (var episode : outcome.monitoring().episodes()) {
      if (!outcome.audit().isSpurious(episode)) {
        episode.firedAtMillis().ifPresent(at -> fired.merge(episode.alertName(), at, Math::min));
      }
    }
    return fired.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(each -> new Alert(Documents.seconds(outcome.nanosAt(each.getValue())), each.getKey()))
        .toList();
  }

  private static List<ComparedSeries> compare(
      Incident incident, MonitoredRun outcome, List<String> warnings) {
    Analysis metrics = incident.content().metrics();
    if (metrics == null) {
      return List.of();
    }
    SeriesSource simulated = outcome.monitoring().series().withoutHistory();
    if (!incident.document().namesCatalogFault()) {
      return Fitter.compare(metrics, simulated);
    }

    List<ComparedSeries> compared = Fitter.compareByName(metrics, simulated);
    int recorded = metrics.signals().size();
    if (compared.size() < recorded) {
      warnings.add(
          "Not compared: the replay lacks %d of the %d recorded series"
              .formatted(recorded - compared.size(), recorded));
    }
    return compared;
  }

  private static List<Curve> fromDump(
      List<ComparedSeries> all, MonitoredRun outcome, List<String> warnings) {
    all.stream()
        .filter(each -> !each.explained())
        .forEach(each -> warnings.add("Not explained: " + each.mismatch()));
    List<ComparedSeries> varying = all.stream().filter(ComparedSeries::varies).toList();
    List<ComparedSeries> shown = varying.isEmpty() ? all : varying;
    noteOmitted(shown.size(), "series of the metrics dump", warnings);
    return shown.stream().limit(MAX_RECORDED_CURVES).map(each -> curve(each, outcome)).toList();
  }

  /** Missed scrapes become a gap, so that a chart does not draw a line across an outage. */
  private static Line line(
      String source, List<dev.skew.rehearse.incident.fit.Point> samples, MonitoredRun outcome) {
    long[] steps =
        IntStream.range(1, samples.size())
            .mapToLong(i -> samples.get(i).atMillis() - samples.get(i - 1).atMillis())
            .sorted()
            .toArray();
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < samples.size(); i++) {
      long at = samples.get(i).atMillis();
      if (i > 0 && at - samples.get(i - 1).atMillis() > 2.5 * steps[steps.length / 2]) {
        points.add(Point.of(outcome.nanosAt((at + samples.get(i - 1).atMillis()) / 2), Double.NaN));
      }
      points.add(Point.of(outcome.nanosAt(at), samples.get(i).value()));
    }
    double duration = Documents.seconds(outcome.overview().durationNanos());
    points.removeIf(point -> point.at() < 0 || point.at() > duration);
    return Line.of(source, points);
  }

  private static Curve curve(ComparedSeries series, MonitoredRun outcome) {
    String unit =
        switch (series.unit()) {
          case "s" -> "seconds";
          case "/s" -> "per-second";
          default -> series.name().equals(Quantity.ERRORS.label()) ? "share" : "";
        };

    String error = String.format(Locale.ROOT, "error %.0f%%", 100 * series.error());
    return new Curve(
        series.title(),
        unit,
        series.explained() ? error : error + ", not explained",
        List.of(
            line(Curve.RECORDED, series.recorded(), outcome),
            line(Curve.SIMULATED, series.simulated(), outcome)));
  }

  /** Rows with a metric and a value, such as the samples of a range query. */
  private static List<Curve> fromRows(
      Incident incident, MonitoredRun outcome, List<String> warnings) {
    Map<String, List<Point>> byQuery = new LinkedHashMap<>();
    for (Row row : incident.content().timeline().rows()) {
      Row.Measurement measured = row.measured();
      if (measured != null) {
        byQuery
            .computeIfAbsent(measured.expression(), query -> new ArrayList<>())
            .add(Point.of(incident.virtualNanos(row), measured.value()));
      }
    }
    noteOmitted(byQuery.size(), "metrics of the timeline", warnings);
    return byQuery.entrySet().stream()
        .limit(MAX_RECORDED_CURVES)
        .map(each -> curve(each.getKey(), Line.of(Curve.RECORDED, each.getValue()), outcome))
        .toList();
  }

  private static Curve curve(String query, Line recorded, MonitoredRun outcome) {
    String note;
    try {
      List<List<Point>> series = SimulatedCurves.range(outcome, query);
      if (series.size() == 1) {
        return new Curve(
            query, "", "", List.of(recorded, new Line(Curve.SIMULATED, series.get(0))));
      }
      note = series.isEmpty() ? "no such series" : series.size() + " series match";
    } catch (PromqlException e) {
      note = String.valueOf(e.getMessage());
    }
    return new Curve(query, "", "not simulated: " + note, List.of(recorded));
  }

  private static void noteOmitted(int count, String description, List<String> warnings) {
    if (count > MAX_RECORDED_CURVES) {
      warnings.add(
          "Only %d of the %d %s are charted; skew import compares all of them"
              .formatted(MAX_RECORDED_CURVES, count, description));
    }
  }
}
