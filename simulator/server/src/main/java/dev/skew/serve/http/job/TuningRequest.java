package dev.skew.serve.http.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.advice.Tuning.Seeds;
import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.report.Gate;
import dev.skew.alerts.report.Requirement;
import dev.skew.alerts.trial.RoutineRates;
import dev.skew.rehearse.scenario.Model;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /api/tunings}; openapi.yaml describes the fields.
 *
 * @param alertmanager another name for {@code routing}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TuningRequest(
    @Nullable JsonNode rules,
    @Nullable JsonNode against,
    @Nullable String routing,
    @Nullable String alertmanager,
    @Nullable String profile,
    @Nullable String require,
    @Nullable Boolean allowUntested,
    @Nullable Boolean allowUndelivered,
    @Nullable Boolean allowAssumed,
    @Nullable JsonNode baseline,
    @Nullable JsonNode scenario,
    @Nullable JsonNode system,
    @Nullable List<String> faults,
    @Nullable Long firstSeed,
    @Nullable Long lastSeed,
    @Nullable Integer model) {

  private static final long MAX_SEEDS = 1000;
  private static final int SCENARIO_SEEDS = 20;

  boolean hasScenario() {
    return scenario != null && !scenario.isNull();
  }

  boolean hasSystem() {
    return system != null && !system.isNull();
  }

  MonitoringRequest monitoring() {
    if (routing != null && alertmanager != null) {
      throw HttpProblem.badRequest(
          "routing and alertmanager are two names for one field; send only routing");
    }
    return new MonitoringRequest(rules, routing == null ? alertmanager : routing, profile);
  }

  /**
   * The request as it is stored: with built-in rules included, and without credentials.
   *
   * @param files its own, and any that a project adds
   */
  TuningRequest stored(MonitoringRequest files, Model effective) {
    String redacted = files.routing() == null ? null : files.routingWithoutCredentials();
    return new TuningRequest(
        RuleField.resolved("rules", files.rules(), effective),
        RuleField.resolved("against", against, effective),
        alertmanager == null ? redacted : null,
        alertmanager == null ? null : redacted,
        files.profile(),
        require,
        allowUntested,
        allowUndelivered,
        allowAssumed,
        baseline == null || baseline.isNull() ? null : baseline,
        hasScenario() ? scenario : null,
        hasSystem() ? system : null,
        faults,
        firstSeed,
        lastSeed,
        model);
  }

  Gate gate() {
    List<Requirement> requirements =
        require == null
            ? List.of()
            : HttpProblem.parse("require", () -> Requirement.parse(require));
    for (Requirement each : requirements) {
      Optional<String> missing =
          each.missingInput(hasSystem(), against != null && !against.isNull(), "");
      if (missing.isPresent()) {
        throw HttpProblem.badRequest("require: " + missing.get());
      }
    }
    return new Gate(
        requirements,
        monitoring().routing() != null,
        Boolean.TRUE.equals(allowUntested),
        Boolean.TRUE.equals(allowUndelivered),
        Boolean.TRUE.equals(allowAssumed));
  }

  Map<String, Double> rates() {
    if (baseline == null || baseline.isNull()) {
      return Map.of();
    }
    if (!baseline.isTextual() && !baseline.isObject()) {
      throw HttpProblem.badRequest(
          "baseline must be \"off\" or weekly rates such as {\"rolling-restart\": 2}");
    }
    if (baseline.isTextual()) {
      return HttpProblem.parse("baseline", () -> RoutineRates.parse(baseline.asText()));
    }
    Map<String, Double> rates = new TreeMap<>();
    baseline.forEachEntry(
        (event, rate) -> rates.put(event, rate.isNumber() ? rate.asDouble() : Double.NaN));
    return HttpProblem.parse("baseline", () -> RoutineRates.checked(rates));
  }

  Seeds seeds() {
    long first = firstSeed == null ? 1 : firstSeed;
    int planned = hasSystem() ? TuningPlan.SYSTEM_SEEDS : TuningPlan.DEFAULT_SEEDS;
    long last =
        lastSeed == null ? first + (hasScenario() ? SCENARIO_SEEDS : planned) - 1 : lastSeed;
    SweepEndpoints.requireSeeds(first, last, 2, MAX_SEEDS);
    return Seeds.of(first, last);
  }
}
