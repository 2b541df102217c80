package dev.skew.serve.cli;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Monitoring;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.report.RunOverview;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether a run is watched by a monitoring system, and what is kept of that. */
final class Watching {

  @Option(
      names = "--alerts",
      description =
          "Evaluate alert rules and report when alerts were pending, firing and resolved.")
  private boolean alerts;

  @Option(
      names = "--rules",
      paramLabel = "FILE",
      description =
          "Prometheus rule file or built-in name, for --alerts and for the scenario's alert"
              + " expectations. Repeatable (default: the built-in rules).")
  private List<Path> rules = List.of();

  @Option(
      names = "--routing",
      paramLabel = "FILE",
      description = "Alertmanager configuration for --alerts (default: route by severity).")
  private @Nullable Path routing;

  @Option(
      names = "--export",
      paramLabel = "FORMAT[=FILE]",
      converter = Export.Converter.class,
      description =
          "Export the telemetry of a single run as openmetrics (for promtool tsdb), promtool (a rule"
              + " unit test; requires --alerts) or parquet. Repeatable.")
  private List<Export> exports = List.of();

  private RuleFiles watchedBy = RuleFiles.NONE;
  private Routing whoIsTold = Routing.usual();

  /** The monitoring system of a run, where one is wanted. */
  Optional<Monitoring> of(RunRequest request) throws BadInputException {
    if (!alerts && routing != null) {
      throw new BadInputException("--routing requires --alerts");
    }
    for (Export each : exports) {
      if (!alerts && each.form() == Export.Form.PROMTOOL) {
        throw new BadInputException("--export promtool requires --alerts");
      }
      each.requireFolder();
    }
    whoIsTold = RuleFiles.routing(routing);
    if (alerts) {
      watchedBy = RuleFiles.read(rules, request.scenario().model());
    }
    return option().isEmpty()
        ? Optional.empty()
        : Optional.of(new Monitoring(request, watchedBy.groups()));
  }

  /** Brings the rules of {@code --rules} to a run whose scenario expects alerts; nobody watches. */
  RunListener judging(Scenario scenario) throws BadInputException {
    if (alerts || rules.isEmpty()) {
      return RunListener.NONE;
    }
    if (scenario.expect().stream().noneMatch(each -> each.probe() instanceof Probe.OfAlert)) {
      throw new BadInputException(
          "--rules requires --alerts or a scenario with alert expectations");
    }
    List<RuleGroup> groups = RuleFiles.read(rules, scenario.model()).groups();
    return new RunListener() {
      @Override
      public List<RuleGroup> ruleGroups() {
        return groups;
      }
    };
  }

  /** An overview with the alerts of the rules by which the run is checked. */
  RunOverview overview(RunRequest request, Optional<Monitoring> monitoring, RunListener judging) {
    if (alerts) {
      return RunOverview.reading(request, monitoring.orElseThrow());
    }
    return RunOverview.evaluating(
        request, rules.isEmpty() ? request.scenario().model().rules() : judging.ruleGroups());
  }

  /** The options that affect the verdict or the alerts, each after a space. */
  String arguments() {
    return (alerts ? " --alerts" : "")
        + judges()
        + (routing == null ? "" : " --routing " + Words.quoted(routing.toString()));
  }

  /** The rules again, as they are typed, each after a space. */
  private String judges() {
    return rules.stream()
        .map(file -> " --rules " + Words.quoted(file.toString()))
        .collect(Collectors.joining());
  }

  /** The option by which somebody watches, empty where nobody does. */
  String option() {
    return alerts ? "--alerts" : exports.isEmpty() ? "" : "--export";
  }

  /** Writes what was asked for, and says where to. */
  void keep(Monitoring monitoring, String scenario, long seed, Console console)
      throws BadInputException {
    for (Export each : exports) {
      Path file = each.write(monitoring, watchedBy, scenario + "-" + seed);
      console.err().println("telemetry written to " + file);
    }
  }

  /** A run together with what its monitoring system made of it. */
  FinishedRun seenBy(Monitoring monitoring, FinishedRun run) {
    return run.with(monitoring.alerts(whoIsTold, run.report().virtualNanos()));
  }
}
