package dev.skew.serve.cli.scenario;

import dev.skew.alerts.backtest.HistoryException;
import dev.skew.alerts.history.PrometheusClient;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlTree;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.PageReader;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.RuleDirectory;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.MetricsSurvey;
import dev.skew.setup.metrics.PageSummary;
import dev.skew.setup.read.Inputs;
import dev.skew.setup.read.SourceFile;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Opens the files, directories and URLs of {@code skew init --from}. */
final class InitSources {

  private static final Pattern URL = Pattern.compile("(?is)[a-z][a-z0-9+.-]+://.*");
  private static final Pattern CANDIDATE =
      Pattern.compile(
          "(?i)(\\.(ya?ml|json|rules?|alerts?|prom|om|txt|gotmpl)|metrics|Kustomization)(\\.gz)?$");
  private static final List<String> OWN_FILES =
      List.of(
          "scenario.yaml",
          "profile.yml",
          "skew-project.yaml",
          "corrections.txt",
          "scenario.schema.json",
          InitManifest.COPIED_RULES);
  private static final int PEEK_BYTES = 1 << 16;
  private static final long MAX_DUMP_BYTES = 1L << 30;

  private final Inputs inputs;
  private final Measurements measurements;
  private final Notes notes;
  private final Function<String, PrometheusClient> clients;
  private final Map<Path, SourceFile> texts = new HashMap<>(); // never iterated
  private final Set<Path> added = new HashSet<>();
  private final List<Path> directories = new ArrayList<>();
  private long characters;

  private final class Text implements SourceFile {
    private final Path path;
    private final String text;

    Text(Path path, String text) {
      this.path = path;
      this.text = text;
    }

    @Override
    public String name() {
      return path.toString();
    }

    /** The name of a searched directory counts only if it is that of an environment. */
    @Override
    public String path() {
      Path root =
          directories.stream()
              .map(InitSources::key)
              .filter(key(path)::startsWith)
              .findFirst()
              .orElse(key(path).resolveSibling(""));
      boolean counts =
          String.valueOf(root.getFileName()).matches("prod(uction)?|staging|dev(elopment)?");
      return (counts ? root.resolveSibling("") : root)
          .relativize(key(path))
          .toString()
          .replace('\\', '/');
    }

    @Override
    public String text() {
      return text;
    }

    @Override
    public Optional<SourceFile> sibling(String other) {
      try {
        Path file = path.resolveSibling(other).normalize();
        return Files.isRegularFile(file) ? open(file, false) : Optional.empty();
      } catch (InvalidPathException e) {
        return Optional.empty();
      }
    }
  }

  InitSources(
      Inputs inputs,
      Measurements measurements,
      Notes notes,
      Function<String, PrometheusClient> clients) {
    this.inputs = inputs;
    this.measurements = measurements;
    this.notes = notes;
    this.clients = clients;
  }

  static boolean isUrl(String argument) {
    return URL.matcher(argument).matches();
  }

  void add(String argument) throws BadFileException {
    if (isUrl(argument)) {
      addUrl(argument);
      return;
    }
    Path path = Path.of(argument);
    if (Files.isDirectory(path)) {
      directories.add(path);
    } else if (path.endsWith("Chart.yaml") && Files.exists(path)) {
      directories.add(path.resolveSibling("."));
    } else if (Files.notExists(path)) {
      throw new BadInputException(
          argument.replaceFirst("(?s).*@", "")
              + ": no such file; a URL begins with http:// or https://, and the directory to write"
              + " to comes before --from");
    } else if (added.add(key(path))) {
      Optional<SourceFile> text = open(path, true);
      if (text.isPresent()) {
        inputs.add(text.get());
      }
    }
  }

  /** Reads the directories, except what {@code skew init} writes in that of the project. */
  void finish(Path project) {
    OWN_FILES.forEach(each -> added.add(key(project.resolve(each))));
    List<SourceFile> files = new ArrayList<>();
    for (Path directory : directories) {
      for (Path file : RuleDirectory.files(directory, CANDIDATE)) {
        try {
          if (added.add(key(file))) {
            Optional<SourceFile> text = tryOpen(file.normalize(), true);
            text.filter(each -> each.text().isBlank() && each.name().matches(".*(\\.prom|metrics)"))
                .ifPresent(
                    each ->
                        notes.ask(68, "Empty files were skipped", "save them again", each.name()));
            text.filter(Inputs::mayBeKnown).ifPresent(each -> files.add(keep(file, each)));
          }
        } catch (IOException e) {
          notes.ask(
              68,
              "Files that cannot be read were skipped",
              "correct or remove them",
              String.valueOf(e.getMessage()));
        }
      }
    }
    if (!inputs.addAll(files) && !directories.isEmpty() && inputs.summary().isEmpty()) {
      List<String> problems = new ArrayList<>();
      problems.add(
          RuleDirectory.listing(directories)
              + ": no manifests, Compose files, rules, dashboards or metrics; the directory to write"
              + " to comes before --from");
      notes.questions().forEach(each -> problems.add(each.text()));
      notes.sections().values().forEach(problems::addAll);
      throw new BadInputException(problems);
    }
  }

  private static Path key(Path file) {
    return file.toAbsolutePath().normalize();
  }

  /** The text of a file; empty if it has metrics, which are summarized as they are read. */
  private Optional<SourceFile> open(Path file, boolean canHaveMetrics) {
    try {
      SourceFile known = texts.get(key(file));
      return known != null
          ? Optional.of(known)
          : tryOpen(file, canHaveMetrics).map(text -> keep(file, text));
    } catch (IOException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  private SourceFile keep(Path file, SourceFile text) {
    characters += text.text().length();
    if (characters > InputFiles.MAX_TOTAL_CHARACTERS) {
      throw new BadInputException(
          "%s: the files exceed %d characters in total; name fewer files"
              .formatted(file, InputFiles.MAX_TOTAL_CHARACTERS));
    }
    texts.put(key(file), text);
    return text;
  }

  private Optional<SourceFile> tryOpen(Path file, boolean canHaveMetrics) throws IOException {

    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader reader = decode(bytes)) {
      reader.mark(PEEK_BYTES + 1);
      String start = read(reader, PEEK_BYTES);
      reader.reset();
      if (canHaveMetrics && PageReader.isPage(start)) {
        addPage(file, reader);
        return Optional.empty();
      }
      String text = read(reader, YamlTree.MAX_STREAM_CHARACTERS + 1);
      if (text.length() > YamlTree.MAX_STREAM_CHARACTERS) {
        throw new IOException("larger than 8 MiB; split the file");
      }
      return Optional.of(new Text(file, text));
    } catch (OpenMetricsException e) {
      throw new IOException(e.problems().get(0), e);
    } catch (CharacterCodingException e) {
      throw new IOException(file + ": not UTF-8 text; save the file as UTF-8", e);
    } catch (IOException e) {
      throw new IOException(file + ": " + InputFiles.reason(file, e), e);
    }
  }

  /** Accepts gzip, and the UTF-16 in which PowerShell saves the output of a command. */
  private static BufferedReader decode(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, 2);
    byte[] start = in.readNBytes(2);
    in.unread(start);
    int magic = start.length < 2 ? 0 : (start[0] & 0xFF) << 8 | (start[1] & 0xFF);
    Charset charset =
        magic == 0xFFFE || magic == 0xFEFF ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    InputStream plain = magic == 0x1F8B ? new GZIPInputStream(in) : in;
    return new BufferedReader(new InputStreamReader(new Limited(plain), charset.newDecoder()));
  }

  private static String read(BufferedReader reader, int limit) throws IOException {
    StringBuilder text = new StringBuilder();
    char[] buffer = new char[1 << 13];
    int count = 0;
    while (count >= 0 && text.length() < limit) {
      count = reader.read(buffer, 0, Math.min(buffer.length, limit - text.length()));
      text.append(buffer, 0, Math.max(0, count));
    }
    return text.toString();
  }

  private void addPage(Path file, BufferedReader reader) throws IOException, OpenMetricsException {
    if (Files.isRegularFile(file) && Files.size(file) > MAX_DUMP_BYTES) {
      throw new IOException(Limited.PROBLEM);
    }
    PageSummary summary = PageSummary.ofFile(measurements, file.toString());
    PageReader.read(file.toString(), reader, summary);
    summary.finish();
    inputs.count("metrics file");
  }

  private void addUrl(String url) {
    try {
      MetricsSurvey survey = new MetricsSurvey(clients.apply(url), measurements, notes);
      if (survey.readPage()) {
        inputs.count("metrics page");
      } else {
        survey.readServer();
        inputs.count("Prometheus server");
      }
    } catch (HistoryException | OpenMetricsException | IOException e) {
      throw new BadInputException(String.valueOf(e.getMessage()).replace("--prometheus", "--from"));
    }
  }

  /** Ends a stream that is too long, such as a compressed file or a pipe. */
  private static final class Limited extends FilterInputStream {
    static final String PROBLEM = "larger than 1 GiB; export a shorter time";

    private long total;

    Limited(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      total += count;
      if (total > MAX_DUMP_BYTES) {
        throw new IOException(PROBLEM);
      }
      return count;
    }

    /** The stream of a pipe fails when it is asked. */
    @Override
    public int available() {
      return 0;
    }
  }
}
