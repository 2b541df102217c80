package dev.skew.serve.cli.input;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.input.ScenarioRules;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Durations;
import dev.skew.project.NamedFiles;
import dev.skew.project.Project;
import dev.skew.project.TeamFiles;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.RunOptions;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.training.input.FileOverrides;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --rules}, {@code --routing}, {@code --profile} and {@code --history} options. */
@OptionGroup(
    title = "Monitoring of the simulated system",
    names = "--rules --routing --profile --history --ignore-alert --no-project")
public final class MonitoringOptions {
  @Option(
      names = "--rules",
      paramLabel = "FILE",
      description =
          "Prometheus rule file, directory or built-in name. Repeatable (default: the project's, or built-in rules).")
  private List<Path> rules = List.of();

  @Option(
      names = {"--routing", "--alertmanager"},
      paramLabel = "FILE",
      description = "Alertmanager configuration (default: the project's, or route by severity).")
  private @Nullable Path routing;

  @Mixin private ProfileOption profile = new ProfileOption();

  @Option(
      names = "--history",
      paramLabel = "DURATION",
      converter = HistoryConverter.class,
      description =
          "Give the run this much healthy metric history, for rules that look far back, such "
              + "as 3d; at most 30d (default: the scenario's history key).")
  private @Nullable Duration history;

  /** Reads the value of {@code --history}. */
  static final class HistoryConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return RunOptions.history(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Null until the options are first used. */
  private @Nullable TeamFiles team;

  private boolean isResolved;

  /** The rules for each scenario, read once because a file may be a pipe. */
  private final Map<Scenario, RuleFiles> ruleFiles = new HashMap<>(); // never iterated

  /** Null unless warnings about history are deferred. */
  private @Nullable List<String> deferred;

  /**
   * Collects warnings about history instead of printing them, since they can reveal the cause and
   * the time of a drill's incident.
   *
   * @return the list that receives them
   */
  public List<String> deferHistoryWarnings() {
    deferred = new ArrayList<>();
    return deferred;
  }

  private Consumer<String> historyWarnings(Console console) {
    return deferred == null ? console::warn : deferred::add;
  }

  /** The files that the options name, for a scenario if the user has named one. */
  public NamedFiles named(Optional<Path> system) {
    return new NamedFiles(system, profile.file(), rules, Optional.ofNullable(routing));
  }

  /** The files in use: only the named ones, unless {@link #use} has chosen others. */
  public TeamFiles team() {
    if (team == null) {
      team = TeamFiles.beside(Optional.empty(), named(Optional.empty()));
    }
    return team;
  }

  /** Decides which files the command uses, and says so. Only the first call has an effect. */
  public void use(TeamFiles files, Console console) {
    if (!isResolved) {
      isResolved = true;
      team = files;
      files.announce(console);
    }
  }

  /** Takes the files that no option names from a project. */
  public void useProject(Project project, Console console) {
    use(TeamFiles.completedBy(project, named(Optional.empty())), console);
  }

  /** Uses only the named files with a scenario of the user's choice. */
  public void useBeside(Optional<Project> project, Path scenario, Console console) {
    use(TeamFiles.beside(project, named(Optional.of(scenario))), console);
  }

  public Optional<Duration> history() {
    return Optional.ofNullable(history);
  }

  public List<Path> rulePaths() {
    return team().inUse().rules();
  }

  public @Nullable Path routingPath() {
    return team().inUse().routing().orElse(null);
  }

  /** Reads the rules for a scenario to which the profile has been applied, and prints notes. */
  public RuleFiles rules(Scenario scenario, Console console) {
    return ruleFiles.computeIfAbsent(
        AwaitedRules.bind(scenario, List.of()), key -> readRules(scenario, console));
  }

  private RuleFiles readRules(Scenario scenario, Console console) {
    RuleFiles files = ScenarioRules.read(rulePaths(), scenario, console);
    if (!rulePaths().isEmpty()) {
      ScenarioRules.lookbackWarning(files.groups(), scenario).ifPresent(historyWarnings(console));
    }
    return files;
  }

  /** The options as replacements for the files of a drill. */
  public FileOverrides overrides() {
    return FileOverrides.of(team(), history());
  }

  /** Applies {@code --profile} and {@code --history} to a run, and the rules that it waits for. */
  public InputRun apply(InputRun input, Console console) {
    InputRun applied = input.monitoredLike(apply(input.request().scenario(), console));
    Calibration.warningsOf(applied.request()).forEach(historyWarnings(console));
    return applied;
  }

  public ScenarioFile apply(ScenarioFile input, Console console) {
    return new ScenarioFile(input.file(), input.text(), apply(input.scenario(), console));
  }

  private Scenario apply(Scenario scenario, Console console) {
    Scenario monitored =
        team().withNames(history == null ? scenario : scenario.withHistory(history), console::warn);
    return rulePaths().isEmpty() || !AwaitedRules.mayApplyTo(monitored)
        ? monitored
        : AwaitedRules.bind(monitored, rules(monitored, console).groups());
  }

  /** Whether the options or the recording replace the built-in rules or the default routing. */
  public boolean customizesAlerting(InputRun input) {
    return !rulePaths().isEmpty()
        || routingPath() != null
        || !input.rules().isEmpty()
        || input.routing().isPresent()
        || !input.ignoredAlerts().isEmpty();
  }

  /**
   * The {@link #alerting} of a command that reports alerts only if they are requested or custom.
   */
  public Optional<AlertingConfig> alertingIf(boolean isRequested, InputRun input, Console console) {
    return isRequested || customizesAlerting(input)
        ? Optional.of(alerting(input, console))
        : Optional.empty();
  }

  /** The rules and routing of the options, else of the recording, else the built-in ones. */
  public AlertingConfig alerting(InputRun input, Console console) {
    Scenario scenario = input.request().scenario();
    List<RuleFile> files =
        rulePaths().isEmpty() && !input.rules().isEmpty()
            ? input.rules().stream().map(file -> ScenarioRules.parse(file, scenario)).toList()
            : List.of(ScenarioRules.requireUsable(rules(scenario, console)).merged());
    RuleFile all = RuleFile.merge("rules", files);
    Optional<Routing> routes = parseRouting(routingFile().or(input::routing), console);
    return new AlertingConfig(
        all.groups(), all.skipped(), routes, Set.copyOf(input.ignoredAlerts()));
  }

  /** Rejects the options where the command monitors no run of its own. */
  public void requireAbsent(String reason) {
    if (!arguments().isEmpty()) {
      throw new BadInputException(reason + "; remove" + arguments());
    }
  }

  public void requireAbsentForSandbox() {
    requireAbsent(
        "an existing sandbox keeps the rules, routing and profile that it was created with");
  }

  public void requireNoHistory() {
    if (history != null) {
      throw new BadInputException(
          "--history cannot be sent to a server; add a history key to the scenario");
    }
  }

  /** The given files as fields of a request that creates a sandbox. */
  public Map<String, Object> requestFields(Console console) {
    requireNoHistory();
    Map<String, Object> fields = new TreeMap<>();
    MonitoringProfile names = team().profile().orElse(MonitoringProfile.DEFAULT);
    names.source().ifPresent(source -> fields.put("profile", source.text()));
    if (!rulePaths().isEmpty()) {
      RuleFiles files = RuleFiles.read(rulePaths(), Model.DEFAULT, names.dialect());
      files.printNotes(console);
      fields.put("rules", files.files().stream().map(this::requestItem).toList());
    }
    routingSource().ifPresent(source -> fields.put("routing", source.text()));
    return fields;
  }

  /** The server adapts a built-in file to the profile if it has its original name. */
  private Map<String, String> requestItem(RuleFiles.Entry file) {
    String name =
        ScenarioRules.isBuiltInName(file, rulePaths())
            ? String.valueOf(file.path().getFileName())
            : file.rules().name();
    return Map.of("name", name, "text", SourceText.ofRules(name, file.text()).text());
  }

  /** Reads the routing, unless the default applies as it is, and prints its notes. */
  public Optional<Routing> routing(Console console) {
    return parseRouting(routingFile(), console);
  }

  private static Optional<Routing> parseRouting(Optional<SourceText> file, Console console) {
    Optional<Routing> routes = file.map(RuleFiles::routing);
    routes.ifPresent(each -> each.notes().forEach(console::note));
    return routes;
  }

  /** The file of {@code --routing} without its credentials, for recordings and servers. */
  public Optional<SourceText> routingSource() {
    return routingFile().map(file -> new SourceText(file.name(), RuleFiles.routing(file).text()));
  }

  private Optional<SourceText> routingFile() {
    return team().routing();
  }

  /** The given options, each after a space, for printed commands. */
  public String arguments() {
    return rulePaths().stream()
            .map(file -> " --rules " + DisplayText.quoted(file.toString()))
            .collect(Collectors.joining())
        + team()
            .inUse()
            .routing()
            .map(file -> " --routing " + DisplayText.quoted(file.toString()))
            .orElse("")
        + scenarioArguments();
  }

  /** The command-line text of the options that replace keys of the scenario. */
  public String scenarioArguments() {
    return ProfileOption.argument(team().inUse())
        + (history == null ? "" : " --history " + Durations.format(history.toMillis()));
  }
}
