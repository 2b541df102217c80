package dev.skew.alerts.reproduce;

import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.kernel.text.JsonObject;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.report.MapComponent;
import dev.skew.map.trial.TuningTrial;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * For each failure and each mistake of a tuning, the fields of a sandbox request that repeat it.
 */
public final class Reproductions {

  /** Each repeats the whole system, so a map gets no more once they have this many characters. */
  private static final int MAX_MAP_CHARACTERS = 4 << 20;

  /**
   * The inputs of a run, without its seed.
   *
   * @param profile replaces that of the request, if names were adopted
   */
  private record Inputs(
      Scenario scenario, Optional<MissedScrape> missedScrape, Optional<String> profile) {}

  /** The first scrape of these nodes after a time, in virtual seconds, fails. */
  private record MissedScrape(double at, List<String> nodes) {}

  /** A failure of the coverage map, with the seed that shows it and the start of its fault. */
  private record FailureRun(String name, long seed, long fromSeconds) {}

  /** The entries of the report that one set of inputs shows. */
  private static final class Shown {
    /** Indexes into the report's false positives and missed faults, which give the seeds. */
    final List<Integer> mistakes = new ArrayList<>();

    Optional<FailureRun> failure = Optional.empty();
  }

  private final TuneReport report;
  private final Optional<String> systemProfile;
  private final Map<Inputs, Shown> runs = new LinkedHashMap<>();

  private Reproductions(TuneReport report) {
    this.report = report;
    this.systemProfile =
        report
            .plan()
            .filter(TuningPlan::hasSystem)
            .flatMap(plan -> plan.adoption().profileText(Optional.empty()));
  }

  /**
   * One reproduction for each distinct run that a scenario file can express. The gaps of a map come
   * first.
   *
   * @param scenarioTexts the file from which the runs of each scenario derive, by name
   */
  public static List<JsonObject.Fields> of(TuneReport report, Map<String, String> scenarioTexts) {
    Reproductions all = new Reproductions(report);
    report.tuning().map().ifPresent(all::addFailures);
    all.addMistakes();
    return all.write(scenarioTexts);
  }

  private void addFailures(CoverageMap map) {
    List<Failure> gapsFirst =
        map.failures().stream()
            .sorted(Comparator.comparing(each -> MapComponent.Finding.of(each, map)))
            .toList();
    for (Failure each : gapsFirst) {
      TuningTrial trial = Objects.requireNonNull(report.examples().get(each.name()), each.name());
      long fromSeconds = trial.scenario().timeline().get(0).window().from().toSeconds();
      Shown shown = shownBy(new Inputs(trial.scenario(), Optional.empty(), systemProfile));
      shown.failure = Optional.of(new FailureRun(each.name(), trial.seed(), fromSeconds));
    }
  }

  private void addMistakes() {
    List<Tuning.DetectionError> mistakes = report.tuning().detectionErrors();
    for (int i = 0; i < mistakes.size(); i++) {
      TuningTrial trial = mistakes.get(i).trial();
      Inputs inputs =
          new Inputs(trial.scenario(), missedScrapeOf(trial), profileFor(mistakes.get(i)));
      shownBy(inputs).mistakes.add(i);
    }
  }

  private static Optional<MissedScrape> missedScrapeOf(TuningTrial trial) {
    return trial
        .event()
        .filter(event -> !event.missedScrapes().isEmpty())
        .map(event -> new MissedScrape(event.fromMillis() / 1000.0, event.missedScrapes()));
  }

  /** A missed fault of a map is one of its failures, so the two share a profile and a run. */
  private Optional<String> profileFor(Tuning.DetectionError mistake) {
    return hasMap() && mistake.fault().isPresent()
        ? systemProfile
        : report.plan().flatMap(plan -> mistake.profile(plan, report.tuning()));
  }

  private boolean hasMap() {
    return report.tuning().map().isPresent();
  }

  private Shown shownBy(Inputs inputs) {
    return runs.computeIfAbsent(inputs, key -> new Shown());
  }

  private List<JsonObject.Fields> write(Map<String, String> scenarioTexts) {
    List<JsonObject.Fields> written = new ArrayList<>();
    long characters = 0;
    for (Map.Entry<Inputs, Shown> run : runs.entrySet()) {
      if (hasMap() && characters >= MAX_MAP_CHARACTERS) {
        break;
      }
      Inputs inputs = run.getKey();
      String base = Objects.requireNonNull(scenarioTexts.get(inputs.scenario().name()));
      Optional<String> text = TrialScenario.text(base, inputs.scenario());
      if (text.isPresent()) {
        characters += text.get().length() + inputs.profile().map(String::length).orElse(0);
        written.add(fields(text.get(), inputs, run.getValue()));
      }
    }
    return written;
  }

  private static JsonObject.Fields fields(String scenario, Inputs inputs, Shown shown) {
    return json ->
        json.put("mistakes", shown.mistakes)
            .put("scenario", scenario)
            .putIfPresent("missedScrape", inputs.missedScrape())
            .putIfPresent("profile", inputs.profile())
            .putIfPresent("failure", shown.failure);
  }
}
