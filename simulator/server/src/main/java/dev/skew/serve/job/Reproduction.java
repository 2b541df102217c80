package dev.skew.serve.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.coverage.CoverageMap;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.report.MapComponent;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.sandbox.MissedScrape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a sandbox request that reproduce runs of a tuning.
 *
 * @param mistakes indexes into the report's false positives and missed faults, which give the seeds
 * @param scenario the text of a scenario file
 * @param profile replaces that of the request, if names were adopted
 * @param failure the failure of a coverage map that it shows
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Reproduction(
    List<Integer> mistakes,
    String scenario,
    @Nullable MissedScrape missedScrape,
    @Nullable String profile,
    @Nullable FailureRun failure) {

  /** Each repeats the whole system, so a map gets no more once they have this many characters. */
  private static final int MAX_MAP_CHARACTERS = 4 << 20;

  /**
   * A run of a failure.
   *
   * @param fromSeconds when its fault starts
   */
  record FailureRun(String name, long seed, long fromSeconds) {}

  private record Key(
      Scenario scenario, Optional<MissedScrape> missedScrape, Optional<String> profile) {}

  /**
   * One for each distinct run that a scenario file can express; the gaps of a map come first.
   *
   * @param examples a run of each fault, by name
   */
  static List<Reproduction> of(TuningOrder spec, Tuning tuning, Map<String, TuningTrial> examples) {
    Map<Key, List<Integer>> mistakes = new LinkedHashMap<>();
    Map<Key, FailureRun> failures = new HashMap<>(); // never iterated
    Optional<String> ofSystem =
        spec.plan()
            .filter(TuningPlan::hasSystem)
            .flatMap(plan -> plan.adoption().profileText(Optional.empty()));
    for (Failure each : tuning.map().map(Reproduction::gapsFirst).orElse(List.of())) {
      TuningTrial trial = Objects.requireNonNull(examples.get(each.name()), each.name());
      Key key = new Key(trial.scenario(), Optional.empty(), ofSystem);
      long from = trial.scenario().timeline().get(0).window().from().toSeconds();
      failures.put(key, new FailureRun(each.name(), trial.seed(), from));
      mistakes.put(key, new ArrayList<>());
    }
    for (int i = 0; i < tuning.detectionErrors().size(); i++) {
      Tuning.DetectionError error = tuning.detectionErrors().get(i);
      TuningTrial trial = error.trial();
      Optional<String> profile =
          spec.hasSystem() && error.fault().isPresent()
              ? ofSystem
              : spec.plan().flatMap(plan -> plan.profileFor(error, tuning));
      Optional<MissedScrape> missed =
          trial
              .event()
              .filter(event -> !event.missedScrapes().isEmpty())
              .map(event -> new MissedScrape(event.fromMillis() / 1000.0, event.missedScrapes()));
      mistakes
          .computeIfAbsent(new Key(trial.scenario(), missed, profile), key -> new ArrayList<>())
          .add(i);
    }
    return written(spec, mistakes, failures);
  }

  private static List<Failure> gapsFirst(CoverageMap map) {
    return map.failures().stream()
        .sorted(Comparator.comparing(each -> MapComponent.Finding.of(each, map)))
        .toList();
  }

  private static List<Reproduction> written(
      TuningOrder spec, Map<Key, List<Integer>> mistakes, Map<Key, FailureRun> failures) {
    List<Reproduction> all = new ArrayList<>();
    long characters = 0;
    for (Map.Entry<Key, List<Integer>> each : mistakes.entrySet()) {
      if (spec.hasSystem() && characters >= MAX_MAP_CHARACTERS) {
        break;
      }
      Key key = each.getKey();
      String base = Objects.requireNonNull(spec.scenarioTexts().get(key.scenario().name()));
      Optional<String> text = TrialScenario.text(base, key.scenario());
      if (text.isPresent()) {
        characters += text.get().length() + key.profile().orElse("").length();
        all.add(
            new Reproduction(
                each.getValue(),
                text.get(),
                key.missedScrape().orElse(null),
                key.profile().orElse(null),
                failures.get(key)));
      }
    }
    return all;
  }
}
