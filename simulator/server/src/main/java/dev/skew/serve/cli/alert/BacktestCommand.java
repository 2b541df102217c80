package dev.skew.serve.cli.alert;

import dev.skew.alerts.backtest.Backtest;
import dev.skew.alerts.backtest.EvaluationSettings;
import dev.skew.alerts.backtest.History;
import dev.skew.alerts.history.HistoryTime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.RuleFiles;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.input.ProfileOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Evaluates alert rules on the recorded history of a real system. */
@Command(
    name = "backtest",
    description = {
      "Show when alert rules would have fired on your recorded metrics.",
      "",
      "Reads history from a Prometheus-compatible server or an OpenMetrics file. A rule whose"
          + " selectors have no data is reported as not tested. Exits with code 1 if no rule"
          + " could be tested."
    })
public final class BacktestCommand extends CliCommand {

  @Parameters(
      paramLabel = "RULES",
      arity = "1..*",
      description = "Rule files, directories or built-in names.")
  private List<Path> rules = new ArrayList<>();

  @Option(
      names = {"--routing", "--alertmanager"},
      paramLabel = "FILE",
      description = "Alertmanager configuration. Also lists the notifications it would have sent.")
  private @Nullable Path routingFile;

  @Option(
      names = "--profile",
      paramLabel = "FILE",
      description =
          "Monitoring profile or built-in name that sets the PromQL mode and the evaluation"
              + " interval (default: the server's settings).")
  private @Nullable Path profile;

  @Option(
      names = "--interval",
      paramLabel = "DURATION",
      description =
          "Evaluation interval of groups that set none (default: the profile's, the"
              + " server's, or 1m).")
  private @Nullable String interval;

  @Option(
      names = "--all",
      description = "List every label set, interval and notification in text output.")
  private boolean showsAll;

  @Mixin private HistoryOptions source = new HistoryOptions();
  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws IOException {
    if (!source.isGiven()) {
      throw new BadInputException(
          "no history to test on; add --prometheus URL or --openmetrics FILE");
    }
    Optional<Routing> routing =
        routingFile == null ? Optional.empty() : Optional.of(RuleFiles.routing(routingFile));
    routing.ifPresent(each -> each.notes().forEach(console::warn));
    EvaluationSettings settings = settings();
    RuleFiles files =
        RuleFiles.read(
            rules, Model.DEFAULT, new RuleFile.Dialect(settings.mode(), settings.intervalMillis()));
    files.printNotes(console);
    List<RuleGroup> groups = files.groups();
    if (groups.stream()
        .flatMap(group -> group.rules().stream())
        .noneMatch(Rule.Alerting.class::isInstance)) {
      throw new BadInputException(
          files.merged().name() + ": no alerting rules to evaluate; add at least one");
    }
    Backtest backtest = evaluate(source.read(groups, settings, console), groups);
    Optional<BacktestDelivery> delivery = routing.map(each -> BacktestDelivery.of(backtest, each));
    console.clearLive();
    if (format.isJson()) {
      BacktestJson.write(backtest, files.merged().skipped(), delivery, console.out());
    } else {
      new BacktestText(console, backtest, showsAll).write(files.merged().skipped(), delivery);
    }
    return backtest.results().stream().allMatch(each -> each.tested().isEmpty())
        ? ExitCode.FAILED
        : ExitCode.MET;
  }

  private EvaluationSettings settings() {
    Long intervalMillis = interval == null ? null : HistoryTime.duration("--interval", interval);
    if (profile == null) {
      return source.settings(null, intervalMillis, console);
    }
    RuleFile.Dialect dialect = InputFiles.profile(profile).dialect();
    return source.settings(
        dialect.mode(),
        Objects.requireNonNullElse(intervalMillis, dialect.intervalMillis()),
        console);
  }

  private Backtest evaluate(History history, List<RuleGroup> groups) {
    console.live("evaluating rules");
    return Backtest.run(
        history,
        groups,
        rule -> List.of(),
        rule -> console.live(console.fit("evaluating rules: " + rule.name())));
  }
}
