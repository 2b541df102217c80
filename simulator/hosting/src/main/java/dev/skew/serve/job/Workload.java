package dev.skew.serve.job;

import dev.skew.alerts.SystemPlan;
import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.SeedRequest;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.RunOptions;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The scenario that a job runs.
 *
 * @param file the file name, for display
 * @param model the model version number
 * @param fault a fault of the coverage map that replaces the timeline
 * @param untilNanos when each run stops; null for the end of the scenario
 */
public record Workload(
    String file,
    String text,
    int model,
    MonitoringFiles monitoring,
    @Nullable String fault,
    @Nullable Long untilNanos) {

  public Workload(String file, String text, int model) {
    this(file, text, model, MonitoringFiles.NONE, null, null);
  }

  Optional<Duration> until() {
    return Optional.ofNullable(untilNanos).map(Duration::ofNanos);
  }

  /**
   * Parses the files and applies the options.
   *
   * @throws BadInputException if a file is invalid, or an option does not fit the scenario
   */
  public SeedRequest request(long firstSeed) {
    try {
      Scenario written = ScenarioFile.parse(file, text, Model.of(model));
      Scenario scenario = fault == null ? monitoring.applyTo(written) : withFault(written, fault);
      AlertingConfig alerting = monitoring.read(scenario).alerting();
      until().ifPresent(time -> RunOptions.requireWithin(time, scenario.duration(), "until"));
      RunOptions.requireKnownAlerts(monitoring.ignoredAlerts(), alerting.rules(), "ignoreAlerts");
      OptionalLong end = untilNanos == null ? OptionalLong.empty() : OptionalLong.of(untilNanos);
      return SeedRequest.ofSweep(new RunRequest(scenario, firstSeed, List.of(), end), alerting);
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }

  private Scenario withFault(Scenario written, String name) throws BadFileException {
    Path displayed = Path.of("scenario");
    Scenario system = monitoring.applyTo(new ScenarioFile(displayed, text, written).asSystem());
    MonitoringSetup setup = monitoring.read(system);
    RuleFile rules =
        monitoring.rules().isEmpty()
            ? RuleFiles.onSystem(List.of(), system).merged()
            : setup.rules();
    Routing routing = setup.alerting().routingOutsideDrill(system);
    ScenarioFile source = new ScenarioFile(displayed, text, system);
    return SystemPlan.withFault(source, rules, routing, name, OptionStyle.FIELDS).scenario();
  }
}
