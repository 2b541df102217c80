package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.incidents.IncidentRequest;
import dev.skew.monitoring.input.ScenarioRules;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.run.ExpectationWarnings;
import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.ProfileWarnings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the calls of one client share: the latest scenario and rules, and the latest run. */
final class Workspace {
  private final LimitedRunner runner;
  private String scenarioText = "";
  private String rulesText = "";
  private @Nullable LastRun lastRun;

  /** A finished run, with its telemetry. */
  record LastRun(String scenarioText, Report report, Monitoring monitoring, EventCounts events) {}

  Workspace(LimitedRunner runner) {
    this.runner = runner;
  }

  /**
   * Reads the scenario and the rules of a call, or else the latest ones. Invalid texts are kept
   * too, so that a later call cannot silently use an older version.
   */
  Replay read(JsonNode arguments) {
    scenarioText = text(arguments, "scenario", scenarioText);
    rulesText = text(arguments, "rules", rulesText);
    Scenario scenario = parseScenario();
    long seed = arguments.path("seed").asLong(IncidentRequest.DEFAULT_SEED);
    List<String> warnings = new ArrayList<>(ProfileWarnings.of(scenario));
    AlertingConfig alerting = AlertingConfig.of(scenario.builtInRules());
    boolean hasOwnRules = !rulesText.isBlank();
    if (hasOwnRules) {
      RuleFile rules = parseRules(scenario);
      alerting = new AlertingConfig(rules.groups(), rules.skipped(), Optional.empty());
      scenario = AwaitedRules.bind(scenario, rules.groups());
      rules.skipped().forEach(each -> warnings.add(each.toString()));
      if (!arguments.path("rules").isTextual()) {
        warnings.add(
            "the rules of an earlier call apply; pass an empty text for the built-in ones");
      }
    }
    Optional<String> tooLarge = runner.rejectionReason(scenario, alerting.rules());
    if (tooLarge.isPresent()) {
      throw new BadInputException(tooLarge.get());
    }
    ExpectationWarnings.of("scenario", scenarioText, scenario)
        .forEach(each -> warnings.add(each.toString()));
    return new Replay(scenarioText, RunRequest.of(scenario, seed), alerting, hasOwnRules, warnings);
  }

  private static String text(JsonNode arguments, String name, String latest) {
    return Objects.requireNonNullElse(arguments.path(name).textValue(), latest);
  }

  /** If it is invalid, the errors of the rules are reported with its own. */
  private Scenario parseScenario() {
    if (scenarioText.isBlank()) {
      throw new BadInputException("there is no scenario yet; pass its YAML text as scenario");
    }
    try {
      return ScenarioFile.parse("scenario", scenarioText, null);
    } catch (BadInputException e) {
      throw new BadInputException(
          Stream.concat(e.problems().stream(), problemsOfRules().stream()).toList());
    }
  }

  private List<String> problemsOfRules() {
    try {
      if (!rulesText.isBlank()) {
        parseRules(ReferenceSeries.scenario());
      }
      return List.of();
    } catch (BadInputException e) {
      return e.problems();
    }
  }

  private RuleFile parseRules(Scenario scenario) {
    return ScenarioRules.parse(new SourceText("rules", rulesText), scenario);
  }

  void keep(@Nullable LastRun run) {
    lastRun = run;
  }

  LastRun lastRun() {
    if (lastRun == null) {
      throw new BadInputException("there is no finished run; call run first");
    }
    return lastRun;
  }

  /** A line to put before what is read from the last run; empty unless that is out of date. */
  String staleness() {
    return lastRun().scenarioText().equals(scenarioText)
        ? ""
        : "warning: the scenario has changed since this run; call run again\n";
  }

  static String warnings(List<String> warnings) {
    return warnings.stream()
        .distinct()
        .map(each -> "warning: " + each + "\n")
        .collect(Collectors.joining());
  }
}
