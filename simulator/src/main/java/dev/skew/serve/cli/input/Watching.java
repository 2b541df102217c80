package dev.skew.serve.cli.input;

import dev.skew.kernel.text.Nearest;
import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.report.RunOverview;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Whether a run is watched by a monitoring system, and what is kept of that. */
public final class Watching {

  @Option(
      names = "--alerts",
      description =
          "Evaluate alert rules and report when alerts were pending, firing and resolved.")
  private boolean alerts;

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Option(
      names = "--ignore-alert",
      paramLabel = "NAME",
      description = "Do not count this alert as a page in longest-unpaged-outage. Repeatable.")
  private List<String> ignored = List.of();

  @Option(
      names = "--export",
      paramLabel = "FORMAT[=FILE]",
      converter = Export.Converter.class,
      description =
          "Export the telemetry of a single run as openmetrics (for promtool tsdb), promtool (a rule"
              + " unit test; requires --alerts) or parquet. Repeatable.")
  private List<Export> exports = List.of();

  private RuleFiles watchedBy = RuleFiles.NONE;
  private AlertingConfig config = AlertingConfig.of(List.of());

  /** The monitoring system of a run, where one is wanted. Call {@link #read} first. */
  public Optional<Monitoring> of(RunRequest request) throws BadInputException {
    for (Export each : exports) {
      if (!alerts && each.form() == Export.Form.PROMTOOL) {
        throw new BadInputException("--export promtool requires --alerts");
      }
      each.requireFolder();
    }

    return option().isEmpty()
        ? Optional.empty()
        : Optional.of(new Monitoring(request, alerts ? config.rules() : List.of()));
  }

  /** Reads the rules and routing by which the scenario's expectations are evaluated. */
  public AlertingConfig read(Scenario scenario, Console console) throws BadInputException {
    List<Probe> probes = scenario.expect().stream().map(Expectation::probe).toList();
    boolean usesAlerts = alerts || probes.stream().anyMatch(Watching::concernsAlerts);
    boolean usesRules = usesAlerts || probes.stream().anyMatch(Probe.OfMetric.class::isInstance);
    if ((hasRouting() && !usesAlerts) || (hasRules() && !usesRules)) {
      throw new BadInputException(
          (hasRouting() ? "--routing" : "--rules")
              + " requires --alerts or a scenario with alert expectations");
    }
    if (usesRules) {
      watchedBy = options.rules(scenario, console);
    }
    Set<String> known = RulePack.alertNames(watchedBy.groups());
    for (String alert : ignored) {
      if (!known.contains(alert)) {
        throw new BadInputException(
            "--ignore-alert: unknown alert " + alert + Nearest.hint(alert, known));
      }
    }
    config =
        new AlertingConfig(
            watchedBy.groups(),
            watchedBy.merged().skipped(),
            options.routing(console),
            Set.copyOf(ignored));
    return config;
  }

  private static boolean concernsAlerts(Probe probe) {
    return probe instanceof Probe.OfAlert
        || (probe instanceof Probe.OfMeasure measure
            && measure.type() == Measure.LONGEST_UNPAGED_OUTAGE);
  }

  /** Warnings about the user's own files, for a run with {@code --alerts}. */
  public Optional<AlertWarnings> warnings(Monitoring monitoring) {
    return alerts && (hasRules() || hasRouting())
        ? Optional.of(new AlertWarnings(monitoring, config, hasRules()))
        : Optional.empty();
  }

  /** An overview with the alerts of the rules by which the run is checked. */
  public RunOverview overview(RunRequest request, Optional<Monitoring> monitoring) {
    if (alerts) {
      return RunOverview.reading(request, monitoring.orElseThrow());
    }
    return RunOverview.evaluating(
        request, !hasRules() ? request.scenario().model().rules() : config.rules());
  }

  public List<String> ignored() {
    return ignored;
  }

  public RuleFiles ruleFiles() {
    return watchedBy;
  }

  /** The options that affect the verdict or the alerts, each after a space. */
  public String arguments() {
    return (alerts ? " --alerts" : "") + options.arguments() + ignoring(ignored);
  }

  /** The options that ignore these alerts, each after a space. */
  public static String ignoring(List<String> alerts) {
    return alerts.stream()
        .map(alert -> " --ignore-alert " + Words.quoted(alert))
        .collect(Collectors.joining());
  }

  public MonitoringOptions options() {
    return options;
  }

  private boolean hasRules() {
    return !options.rulePaths().isEmpty();
  }

  private boolean hasRouting() {
    return options.routingPath() != null;
  }

  /** The option by which somebody watches, empty where nobody does. */
  public String option() {
    return alerts ? "--alerts" : exports.isEmpty() ? "" : "--export";
  }

  /** Writes what was asked for, and says where to. */
  public void keep(Monitoring monitoring, String scenario, long seed, Console console)
      throws BadInputException {
    for (Export each : exports) {
      Path file = each.write(monitoring, watchedBy, scenario + "-" + seed);
      console.err().println("telemetry written to " + file);
    }
  }

  /** A run together with what its monitoring system made of it. */
  public FinishedRun seenBy(Monitoring monitoring, FinishedRun run) {
    return run.with(
        monitoring.alerts(
            config.routing().orElseGet(run.report().model()::routing),
            run.report().virtualNanos()));
  }
}
