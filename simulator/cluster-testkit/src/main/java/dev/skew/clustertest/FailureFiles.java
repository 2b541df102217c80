package dev.skew.clustertest;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingWriter;
import dev.skew.rehearse.scenario.RequiredCode;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.DisplayText;
import dev.skew.system.pekko.rewrite.NodeClassPath;
import dev.skew.system.pekko.rewrite.NodeCode;
import java.io.File;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Saves a run in the directory of the build, with the class path that its replay needs. */
record FailureFiles(Class<?> guardian, NodeCode code) {

  /** The system property that names another directory. */
  static final String DIRECTORY_PROPERTY = "skew.recordings";

  /** Returns the recording, whose name has the trace hash so that no other run replaces it. */
  Path save(ScenarioFile scenario, TestRun run) {
    String name =
        "%s-seed-%d-%s.recording"
            .formatted(
                guardian.getSimpleName().replace("$", ""),
                run.report().seed(),
                run.report().traceHash().substring(0, 8));
    Path file = directory().resolve(name);
    OutputFile.createDirectoryOf(file);
    OutputFile.replace(file, recordingOf(scenario, run));
    OutputFile.replace(
        classPathFile(),
        code.entries().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    return file;
  }

  /** How to open a saved recording. */
  String instructions(Path recording) {
    String skew =
        "%s=\"$(cat %s)\" skew"
            .formatted(NodeClassPath.VARIABLE, DisplayText.quoted(classPathFile().toString()));
    return "To open the recording in the web UI:\n  %s serve --open %s\n"
        .formatted(skew, DisplayText.quoted(recording.toString()));
  }

  private static String recordingOf(ScenarioFile file, TestRun run) {
    String version = FailureFiles.class.getPackage().getImplementationVersion();
    StringWriter text = new StringWriter();
    RecordingWriter writer = new RecordingWriter(text);
    writer.begin(
        new Recording(
            Objects.requireNonNullElse(version, "development"),
            file.file().toString(),
            file.text(),
            run.report().seed(),
            run.commands(),
            /* untilNanos= */ OptionalLong.empty(),
            /* checkpoints= */ List.of(),
            /* damage= */ Optional.empty(),
            file.scenario().model(),
            /* profile= */ Optional.empty(),
            /* rules= */ List.of(),
            /* routing= */ Optional.empty(),
            /* ignoredAlerts= */ List.of(),
            /* isDrill= */ false,
            /* history= */ Optional.empty(),
            RequiredCode.of(file.scenario().machinery())));
    run.checkpoints().forEach(writer::onCheckpoint);
    writer.end();
    return text.toString();
  }

  private static Path classPathFile() {
    return directory().resolve("classpath.txt");
  }

  /** Maven and sbt build in {@code target}, and Gradle in {@code build}. */
  private static Path directory() {
    boolean isGradle = Files.isDirectory(Path.of("build")) && !Files.exists(Path.of("target"));
    Path usual = Path.of(isGradle ? "build" : "target", "skew");
    return Path.of(System.getProperty(DIRECTORY_PROPERTY, usual.toString())).toAbsolutePath();
  }
}
