package dev.skew.serve.cli.run;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingWriter;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.input.InputFiles;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.RuleFiles;
import dev.skew.serve.cli.input.ScenarioFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The output files of a run, opened before it starts so that a bad path fails early. */
final class RunFiles implements Closeable {

  private final @Nullable TraceFile trace;
  private final @Nullable Writer recordingOut;
  private final @Nullable RecordingWriter recording;

  private RunFiles(@Nullable TraceFile trace, @Nullable Writer recordingOut) {
    this.trace = trace;
    this.recordingOut = recordingOut;
    this.recording = recordingOut == null ? null : new RecordingWriter(recordingOut);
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
    for (Path file : outputs.values()) {
      if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
        continue; // Closing a named pipe would end its reader.
      }
      try {
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
      } catch (IOException e) {
        throw cannotWrite(file, e);
      }
    }
  }

  static RunFiles open(@Nullable Path trace, @Nullable Path record) {
    return new RunFiles(
        trace == null ? null : new TraceFile(writer(trace)),
        record == null ? null : writer(record));
  }

  /** The listeners that write these files, followed by {@code other}. */
  List<RunListener> listenersWith(RunListener other) {
    List<RunListener> all = new ArrayList<>();
    if (trace != null) {
      all.add(trace);
    }
    if (recording != null) {
      all.add(recording);
    }
    all.add(other);
    return all;
  }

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
              options.history()));
    }
  }

  /** Marks the recording as complete. */
  void end() {
    if (recording != null) {
      recording.end();
    }
  }

  @Override
  public void close() throws IOException {
    if (trace != null) {
      trace.close();
    }
    if (recordingOut != null) {
      recordingOut.close();
    }
  }

  private static Writer writer(Path file) {
    try {
      return Files.newBufferedWriter(file);
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  private static BadInputException cannotWrite(Path file, IOException e) {
    return new BadInputException(
        file
            + ": cannot be written: "
            + (e instanceof NoSuchFileException
                ? "its directory does not exist"
                : InputFiles.reason(file, e)));
  }
}
