package dev.skew.serve.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.trial.TuningTrial;
import dev.skew.serve.sandbox.MissedScrape;
import java.util.ArrayList;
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
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Reproduction(
    List<Integer> mistakes,
    String scenario,
    @Nullable MissedScrape missedScrape,
    @Nullable String profile) {

  private record Key(
      Scenario scenario, Optional<MissedScrape> missedScrape, Optional<String> profile) {}

  /** One for each distinct run that a scenario file can express. */
  static List<Reproduction> of(TuningOrder spec, Tuning tuning) {
    Map<Key, List<Integer>> mistakes = new LinkedHashMap<>();
    for (int i = 0; i < tuning.detectionErrors().size(); i++) {
      Tuning.DetectionError error = tuning.detectionErrors().get(i);
      TuningTrial trial = error.trial();
      Optional<String> profile = spec.plan().flatMap(plan -> plan.profileFor(error, tuning));
      Optional<MissedScrape> missed =
          trial
              .event()
              .filter(event -> !event.missedScrapes().isEmpty())
              .map(event -> new MissedScrape(event.fromMillis() / 1000.0, event.missedScrapes()));
      mistakes
          .computeIfAbsent(new Key(trial.scenario(), missed, profile), key -> new ArrayList<>())
          .add(i);
    }
    List<Reproduction> all = new ArrayList<>();
    mistakes.forEach(
        (key, indexes) -> {
          String base = Objects.requireNonNull(spec.scenarioTexts().get(key.scenario().name()));
          TrialScenario.text(base, key.scenario())
              .ifPresent(
                  text ->
                      all.add(
                          new Reproduction(
                              indexes,
                              text,
                              key.missedScrape().orElse(null),
                              key.profile().orElse(null))));
        });
    return all;
  }
}
