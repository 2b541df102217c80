package dev.skew.serve.cli.alert;

import dev.skew.history.BacktestJob;
import dev.skew.history.BacktestReport;
import dev.skew.history.BacktestRequest;
import dev.skew.history.load.HistoryTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.LocalJob;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
      "Reads history from a Prometheus-compatible server or exported files. A rule whose"
          + " selectors have no data is reported as not tested. Exits with code 1 if no rule"
          + " could be tested."
    })
@Example(
    purpose = "Read the last week from Prometheus",
    line = "skew backtest rules.yml --prometheus http://localhost:9090 --from 7d")
@OptionGroup(
    title = "Everyday options",
    names = "--prometheus --history --from --to --zone --routing --all --format")
@OptionGroup(title = "Known incidents", names = "--incidents --incident --exclude-file")
@OptionGroup(title = "Evaluation", names = "--interval --profile --use-recorded --no-cache")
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
              + " interval (default: the server's settings), and adds external labels.")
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

  @Option(names = "--no-cache", description = "Download all history, and keep none.")
  private boolean skipsCache;

  @Mixin private HistoryOptions source = new HistoryOptions();
  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() {
    BacktestRequest request = request();
    BacktestReport report;
    try (LocalJob local = new LocalJob(services, console, 1)) {
      report = BacktestJob.run(request, local.context());
    }
    if (format.isJson()) {
      JsonObject.Fields document = report::writeTo;
      JsonText.write(console.out(), document, true);
      console.println();
    } else {
      report.print(console.printer(), showsAll);
    }
    return report.hasTestedRule() ? ExitCode.MET : ExitCode.FAILED;
  }

  private BacktestRequest request() {
    if (!source.isGiven()) {
      throw new BadInputException("no history to test on; add --prometheus URL or --history FILE");
    }
    Optional<Routing> routing = Optional.ofNullable(routingFile).map(RuleFiles::routing);
    routing.ifPresent(each -> each.notes().forEach(console::warn));
    return new BacktestRequest(
        dialect -> RuleFiles.read(rules, Model.DEFAULT, dialect).merged(),
        source.request(console, services, skipsCache).orElseThrow(),
        routing,
        Optional.ofNullable(profile).map(InputFiles::profile),
        Optional.ofNullable(interval).map(text -> HistoryTime.duration("--interval", text)));
  }
}
