package dev.skew.serve.cli.run;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.rehearse.jepsen.JepsenHistory;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingWriter;
import dev.skew.rehearse.scenario.RequiredCode;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.input.MonitoringOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The output files of a run, opened before it starts so that a bad path fails early. */
final class RunFiles implements AutoCloseable {

  private final @Nullable OutputFile trace;
  private final @Nullable OutputFile historyOut;
  private final @Nullable JepsenHistory history;
  private final @Nullable OutputFile recordingOut;
  private final @Nullable RecordingWriter recording;

  private RunFiles(
      @Nullable OutputFile trace,
      @Nullable OutputFile historyOut,
      @Nullable OutputFile recordingOut) {
    this.trace = trace;
    this.historyOut = historyOut;
    this.history = historyOut == null ? null : new JepsenHistory(historyOut.writer());
    this.recordingOut = recordingOut;
    this.recording = recordingOut == null ? null : new RecordingWriter(recordingOut.writer());
  }

  /**
   * Rejects outputs, given by option, that cannot be created or would overwrite another file of the
   * run.
   */
  static void requireWritable(Path scenario, Map<String, Path> outputs) {
    Map<Path, String> optionByPath = new HashMap<>();
    optionByPath.put(scenario.toAbsolutePath().normalize(), "SCENARIO");
    for (Map.Entry<String, Path> output : outputs.entrySet()) {
      String other =
          optionByPath.put(output.getValue().toAbsolutePath().normalize(), output.getKey());
      if (other != null) {
        throw new BadInputException(
            other + " and " + output.getKey() + " name the same file; use two different files");
      }
    }
    outputs.values().forEach(OutputFile::requireWritable);
  }

  static RunFiles open(@Nullable Path trace, @Nullable Path history, @Nullable Path record) {
    return new RunFiles(
        trace == null ? null : OutputFile.named(trace),
        history == null ? null : OutputFile.named(history),
        record == null ? null : OutputFile.named(record));
  }

  /** The listeners that write these files, followed by {@code other}. */
  List<RunListener> listenersWith(RunListener other) {
    List<RunListener> all = new ArrayList<>();
    if (trace != null) {
      all.add(new TraceFile(trace.writer()));
    }
    if (history != null) {
      all.add(history);
    }
    if (recording != null) {
      all.add(recording);
    }
    all.add(other);
    return all;
  }

  /**
   * The recording replaces an old file as soon as it has the inputs, and then grows with the run.
   */
  void beginRecording(
      ScenarioFile file,
      RunRequest request,
      String version,
      RuleFiles rules,
      MonitoringOptions options,
      List<String> ignoredAlerts) {
    if (recording != null) {
      recording.begin(
          new Recording(
              version,
              file.file().toString(),
              file.text(),
              request.seed(),
              request.commands(),
              request.untilNanos(),
              List.of(),
              Optional.empty(),
              request.scenario().model(),
              request.scenario().monitoring().source(),
              rules.sources().stream()
                  .map(each -> SourceText.ofRules(each.name(), each.text()))
                  .toList(),
              options.routingSource(),
              ignoredAlerts,
              false,
              options.history(),
              RequiredCode.of(request.scenario().machinery())));
      Objects.requireNonNull(recordingOut).commit();
    }
  }

  /** Marks the recording as complete, and puts the other files in place. */
  void end() {
    if (recording != null) {
      recording.end();
    }
    if (trace != null) {
      trace.commit();
    }
    if (history != null) {
      history.end();
      Objects.requireNonNull(historyOut).commit();
    }
  }

  /** Other checkers accept a history without operations, which proves nothing. */
  Optional<String> warning() {
    return history == null || history.hasOperations()
        ? Optional.empty()
        : Optional.of(
            "the client history has no operations; it needs a workload that reaches a data store");
  }

  @Override
  public void close() {
    try {
      close(trace);
    } finally {
      try {
        close(historyOut);
      } finally {
        close(recordingOut);
      }
    }
  }

  private static void close(@Nullable OutputFile file) {
    if (file != null) {
      file.close();
    }
  }
}
