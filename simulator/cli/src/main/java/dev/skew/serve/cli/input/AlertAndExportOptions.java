package dev.skew.serve.cli.input;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.pager.Routing;
import dev.skew.project.Project;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.SeedRequest;
import dev.skew.runs.SeedRequest.Detail;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.RunOptions;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that enable alert evaluation and telemetry export for a run. */
public final class AlertAndExportOptions {

  @Option(
      names = "--alerts",
      description =
          "Evaluate alert rules and report when alerts were pending, firing and resolved.")
  private boolean alerts;

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Option(
      names = "--ignore-alert",
      paramLabel = "NAME",
      description =
          "Do not count this alert as a page in longest-unpaged-outage and alerts-paged. "
              + "Repeatable.")
  private List<String> ignored = List.of();

  @Option(
      names = "--export",
      paramLabel = "FORMAT[=FILE]",
      description =
          "Export the telemetry of a single run as openmetrics (for promtool tsdb), promtool (a rule"
              + " unit test; requires --alerts) or parquet. Repeatable.")
  private List<Export> exports = List.of();

  private boolean isImplied;

  private RuleFiles ruleFiles = RuleFiles.NONE;
  private AlertingConfig config = AlertingConfig.of(List.of());

  /**
   * The request for a single run, with the details that the options need. Call {@link #read} first.
   */
  public SeedRequest singleRun(RunRequest run, Set<Detail> ofOutput) {
    Set<Detail> details = EnumSet.noneOf(Detail.class);
    details.addAll(ofOutput);
    for (Export each : exports) {
      if (!alerts && each.format() == Export.Format.PROMTOOL) {
        throw new BadInputException("--export promtool requires --alerts");
      }
      each.requireWritable();
      details.add(Detail.TELEMETRY);
    }
    if (alerts) {
      details.add(Detail.ALERTS);
    }
    return new SeedRequest(run, config, hasRules(), details);
  }

  /**
   * Makes {@code --rules} and {@code --routing} imply {@code --alerts}. Call before {@link #read}.
   */
  public void implyAlerts() {
    isImplied = !alerts && (hasRules() || hasRouting());
    alerts |= isImplied;
  }

  /** Whether the user asked for every alert instance and notification. */
  public boolean listsAlerts() {
    return alerts && !isImplied;
  }

  public Routing routing(Scenario scenario) {
    return config.routingOutsideDrill(scenario);
  }

  /** Works on a project. Rules or a routing turn alerts on. */
  public void useProject(Project project, Console console) {
    options.useProject(project, console);
    alerts |= hasRules() || hasRouting();
  }

  /** Reads the rules and routing by which the scenario's expectations are evaluated. */
  public AlertingConfig read(Scenario scenario, Console console) {
    if (hasUnusedFiles(scenario)) {
      throw new BadInputException(
          (hasRouting() ? "--routing" : "--rules")
              + " has no effect on a sweep without alert expectations; add one to the scenario, or use --seed");
    }
    if (usesRules(scenario)) {
      ruleFiles = options.rules(scenario, console);
    }
    RunOptions.requireKnownAlerts(ignored, ruleFiles.groups(), "--ignore-alert");
    config =
        new AlertingConfig(
            ruleFiles.groups(),
            ruleFiles.merged().skipped(),
            options.routing(console),
            Set.copyOf(ignored));
    return config;
  }

  /**
   * Whether the rules or the routing would have no effect, or a rule test lack its alerts, without
   * {@code --alerts}.
   */
  public boolean needsAlerts(Scenario scenario) {
    return hasUnusedFiles(scenario)
        || exports.stream().anyMatch(each -> each.format() == Export.Format.PROMTOOL);
  }

  private boolean hasUnusedFiles(Scenario scenario) {
    return (hasRouting() && !usesAlerts(scenario)) || (hasRules() && !usesRules(scenario));
  }

  private boolean usesRules(Scenario scenario) {
    return usesAlerts(scenario)
        || !scenario.teamRules().isEmpty()
        || scenario.allExpectations().stream()
            .anyMatch(each -> each.probe() instanceof Probe.OfMetric);
  }

  private boolean usesAlerts(Scenario scenario) {
    return alerts
        || scenario.allExpectations().stream().anyMatch(each -> readsAlerts(each.probe()));
  }

  private static boolean readsAlerts(Probe probe) {
    return probe instanceof Probe.OfAlert
        || (probe instanceof Probe.OfMeasure measure
            && (measure.type() == Measure.LONGEST_UNPAGED_OUTAGE
                || measure.type() == Measure.ALERTS_PAGED));
  }

  public List<String> ignored() {
    return ignored;
  }

  public RuleFiles ruleFiles() {
    return ruleFiles;
  }

  /** The options that affect the verdict or the alerts, each after a space. */
  public String arguments() {
    return (listsAlerts() ? " --alerts" : "") + options.arguments() + ignoreArguments(ignored);
  }

  /** The options that ignore these alerts, each after a space. */
  public static String ignoreArguments(List<String> alerts) {
    return alerts.stream()
        .map(alert -> " --ignore-alert " + DisplayText.quoted(alert))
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

  /** The option that enables monitoring, or an empty string if there is none. */
  public String enablingOption() {
    return alerts ? "--alerts" : exports.isEmpty() ? "" : "--export";
  }

  /** Writes the requested exports and prints their paths. */
  public void writeExports(Monitoring monitoring, String scenario, long seed, Console console) {
    for (Export each : exports) {
      Path file = each.write(monitoring, ruleFiles, scenario + "-" + seed);
      console.err().println("telemetry written to " + file);
    }
    if (!exports.isEmpty() && !monitoring.scenario().history().isZero()) {
      console.note("exports contain the run without its history");
    }
  }
}
