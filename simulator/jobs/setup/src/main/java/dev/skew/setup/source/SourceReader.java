package dev.skew.setup.source;

import dev.skew.audit.live.RunningPrometheus;
import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.api.PrometheusClient;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.input.InputFiles;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.MetricsSurvey;
import dev.skew.setup.question.Weights;
import dev.skew.setup.read.InputKind;
import dev.skew.setup.read.Inputs;
import dev.skew.setup.read.SourceFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the sources of one draft: first the files and servers that the user has named, and then the
 * files found in directories and uploads. A found file that cannot be read is skipped with a note.
 */
public final class SourceReader {

  private static final Pattern CANDIDATE =
      Pattern.compile(
          "(?i)(\\.(ya?ml|json|rules?|alerts?|prom|om|txt|gotmpl)|metrics|Kustomization|(Docker|Container)file[\\w.-]*)(\\.gz)?$");

  private final Inputs inputs;
  private final Measurements measurements;
  private final Notes notes;
  private final MetricsFiles metrics;
  private final LocalFiles local;
  private final Set<Path> visited = new HashSet<>();
  private final List<SourceFile> found = new ArrayList<>();

  /** Documents go to the inputs, and series to the measurements. */
  public SourceReader(Inputs inputs, Measurements measurements, Notes notes) {
    this.inputs = inputs;
    this.measurements = measurements;
    this.notes = notes;
    this.metrics = new MetricsFiles(inputs, measurements);
    this.local = new LocalFiles(metrics);
  }

  /**
   * Reads all sources. Call it once.
   *
   * @param ignored the files to pass over in directories
   */
  public void read(List<Source> sources, List<Path> ignored) throws BadFileException {
    List<SourceFile> uploaded = new ArrayList<>();
    for (Source source : sources) {
      if (source instanceof Source.Local named) {
        addLocal(named.path());
      } else if (source instanceof Source.Remote remote) {
        survey(remote.client());
      } else {
        uploaded.addAll(((Uploads) source).visibleFiles());
        inputs.monitoring().addFiles(((Uploads) source).asRepository());
      }
    }
    ignored.forEach(file -> visited.add(LocalFiles.key(file)));
    for (Path directory : local.directories()) {
      inputs
          .monitoring()
          .addFiles(
              RepositoryFile.at(directory).stream()
                  .filter(each -> !visited.contains(LocalFiles.key(Path.of(each.name()))))
                  .toList());
      search(directory);
    }
    for (SourceFile file : uploaded) {
      addUploaded(file);
    }
    boolean isAnyKnown = inputs.addAll(found);
    inputs.settleAlerting();
    boolean hasSearched =
        !local.directories().isEmpty() || sources.stream().anyMatch(Uploads.class::isInstance);
    if (hasSearched && !isAnyKnown && inputs.summary().isEmpty()) {
      throw nothingFound();
    }
  }

  private void addLocal(Path path) throws BadFileException {
    if (Files.isDirectory(path)) {
      local.addDirectory(path);
    } else if (path.endsWith("Chart.yaml") && Files.exists(path)) {
      local.addDirectory(path.resolveSibling("."));
    } else if (Files.notExists(path)) {
      // It can be a URL without its scheme, and with a password.
      String shown = path.toString().replaceFirst("(?s).*@", "");
      throw new BadInputException(
          shown
              + ": no such file; a URL begins with http:// or https://, and the directory to write"
              + " to comes before --from");
    } else if (visited.add(LocalFiles.key(path))) {
      Optional<SourceFile> text = local.readNamed(path);
      if (text.isPresent()) {
        inputs.add(text.get());
      }
    }
  }

  private void survey(PrometheusClient client) {
    try {
      MetricsSurvey survey = new MetricsSurvey(client, measurements, notes);
      if (survey.readPage()) {
        inputs.count(InputKind.METRICS_PAGE);
      } else {
        survey.readServer();
        readConfiguration(client);
        inputs.count(InputKind.PROMETHEUS_SERVER);
      }
    } catch (OpenMetricsException | IOException e) {
      throw new HistoryException(String.valueOf(e.getMessage()));
    }
  }

  /** A compatible server can offer queries without the rest of the API. */
  private void readConfiguration(PrometheusClient client) {
    try {
      inputs.monitoring().add(RunningPrometheus.read(client));
    } catch (HistoryException e) {
      notes.omit("The targets and rules of a server that does not list them");
    }
  }

  private void search(Path directory) {
    for (FileTree.Entry entry : FileTree.search(directory, CANDIDATE)) {
      Path file = entry.path();
      if (!visited.add(LocalFiles.key(file))
          || LeftOut.isHiddenSetting(FileTree.nameOf(directory.relativize(file)))) {
        continue;
      }
      if (entry.problem().isPresent()) {
        noteUnreadable(entry.problem().get());
        continue;
      }
      try {
        Optional<SourceFile> text = local.read(file.normalize());
        if (text.isPresent() && addFound(text.get())) {
          local.keep(file, text.get());
        }
      } catch (UnreadableFileException e) {
        noteUnreadable(String.valueOf(e.getMessage()));
      }
    }
  }

  private void addUploaded(SourceFile file) throws BadFileException {
    try (BufferedReader text = new BufferedReader(new StringReader(file.text()))) {
      if (file.name().equals(Uploads.RENDERED)) {
        inputs.add(file);
      } else if (MetricsFiles.hasMetrics(text)) {
        metrics.add(file.name(), text);
      } else {
        addFound(file);
      }
    } catch (UnreadableFileException | IOException e) {
      noteUnreadable(String.valueOf(e.getMessage()));
    }
  }

  /** Returns false for a file that is unrelated. */
  private boolean addFound(SourceFile file) {
    if (file.text().isBlank() && file.name().matches(".*(\\.prom|metrics)")) {
      notes.ask(Weights.SKIPPED_FILE, "Empty files were skipped", "save them again", file.name());
    }
    return inputs.addDockerfile(file) || (Inputs.mayBeKnown(file) && found.add(file));
  }

  private void noteUnreadable(String problem) {
    notes.ask(
        Weights.SKIPPED_FILE,
        "Files that cannot be read were skipped",
        "correct or remove them",
        problem);
  }

  /** The notes say which files were skipped. */
  private BadInputException nothingFound() {
    String problem = "no manifests, Compose files, rules, dashboards or metrics";
    List<String> problems = new ArrayList<>();
    problems.add(
        local.directories().isEmpty()
            ? problem
            : "%s: %s; the directory to write to comes before --from"
                .formatted(InputFiles.listing(local.directories()), problem));
    notes.questions().forEach(each -> problems.add(each.text()));
    notes.sections().values().forEach(problems::addAll);
    return new BadInputException(problems);
  }
}
