package dev.skew.serve.cli.run;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Paint;
import dev.skew.project.FilesUsed;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.ReplayComparison;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.result.DivergenceText;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.RunJson;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.RunProgress;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.console.TextResults;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.RecordingFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays a recording and compares its checkpoints. */
@Command(
    name = "replay",
    description = {
      "Verify that a recording made by Skew reproduces its simulated run.",
      "",
      "To replay a real incident from its postmortem, use skew import.",
      "",
      "Repeats the run, and compares it with the recording's checkpoint for every virtual"
          + " second. A truncated recording is replayed up to its last intact checkpoint. Exits"
          + " with 0 if all checkpoints match, and 1 if the replay diverges."
    })
@Example(purpose = "Record a run", line = "skew run partition-tolerance --record run.recording")
@Example(purpose = "Verify the recording", line = "skew replay run.recording")
@OptionGroup(title = "Everyday options", names = "--alerts --trace --format")
public final class ReplayCommand extends CliCommand {

  @Parameters(
      paramLabel = "RECORDING",
      description = "Recording written by skew run --record or downloaded from a server.")
  private Path file = Path.of("");

  @Option(
      names = "--alerts",
      description =
          "Report alerts and notifications. Implied by --rules, --routing and recorded rules.")
  private boolean alerts;

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Mixin private TextOrJson format = new TextOrJson();

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description = "Write every event of the replay to a file as JSON Lines.")
  private @Nullable Path trace;

  @Override
  public Integer call() throws IOException {
    RecordingFile recorded = RecordingFile.read(file);
    Recording recording = recorded.recording();
    InputRun input = options.apply(recorded.open(services, console), console);
    ReplayComparison comparison = new ReplayComparison(recording);

    FinishedRun run = run(input, comparison);

    report(run, recording, comparison);
    return comparison.isEqual() ? ExitCode.MET : ExitCode.FAILED;
  }

  private FinishedRun run(InputRun input, ReplayComparison comparison) {
    RunRequest request = input.request();
    long endNanos = input.endNanos();
    Optional<AlertingConfig> alerting = options.alertingIf(alerts, input, console);
    Optional<Monitoring> monitoring =
        alerting.map(config -> new Monitoring(request, config.rules()));
    try (RunFiles files = RunFiles.open(trace, null, null)) {
      List<RunListener> listeners =
          files.listenersWith(new RunProgress(console, endNanos, services.wallNanos()));
      listeners.add(comparison);
      monitoring.ifPresent(listeners::add);
      alerting.ifPresent(listeners::add);
      FinishedRun run = services.run(request, new Listeners(listeners));
      files.end();
      return monitoring
          .map(each -> run.with(each.alerts(alerting.orElseThrow(), run.report().virtualNanos())))
          .orElse(run);
    } finally {
      console.clearLive();
    }
  }

  private void report(FinishedRun run, Recording recording, ReplayComparison comparison) {
    if (format.isJson()) {
      json(run, recording, comparison);
      return;
    }
    new TextResults(console, "", FilesUsed.NONE).writeSingle(run);
    String verdict =
        comparison.isEqual()
            ? console.paint(Paint.GOOD, "replay matches the recording")
            : console.paint(Paint.WORST, DivergenceText.of(comparison));
    String matched = Sentences.count(comparison.equalCheckpoints(), "checkpoint");
    console.paragraph(verdict + " (" + matched + " verified)");
  }

  private void json(FinishedRun run, Recording recording, ReplayComparison comparison) {
    console.printJson(
        json -> {
          RunJson.write(json, run);
          RunJson.timeline(json, run.report());
          JsonObject replay = json.putObject("replay");
          replay
              .put("equal", comparison.isEqual())
              .put("equalCheckpoints", comparison.equalCheckpoints())
              .put("whole", recording.damage().isEmpty())
              .put("recordedBy", recording.version());
          if (!comparison.isEqual()) {
            replay.put("difference", DivergenceText.of(comparison));
          }
        });
  }
}
