package dev.skew.serve.http.draft;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlTree;
import dev.skew.observe.exposition.OpenMetricsException;
import dev.skew.observe.exposition.PageReader;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.metrics.PageSummary;
import dev.skew.setup.read.Inputs;
import dev.skew.setup.read.SourceFile;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files of a request as one directory. A path leads to another upload, or to nothing. */
final class Uploads {

  private static final int MAX_FILES = 5_000;
  private static final int MAX_CHARACTERS = 32 << 20;
  private static final int PEEK_CHARACTERS = 1 << 16;

  /** The file that a refusal asks for. It counts as named, so it replaces a chart. */
  private static final String RENDERED = "manifests.yaml";

  private final Map<String, SourceFile> files = new TreeMap<>();

  /** The folder that holds all files, whose name says nothing about them; otherwise empty. */
  private final String root;

  private record Upload(String name, String text, Uploads all) implements SourceFile {
    @Override
    public String path() {
      return name.startsWith(all.root) ? name.substring(all.root.length()) : name;
    }

    @Override
    public Optional<SourceFile> sibling(String path) {
      return resolve(name.substring(0, name.lastIndexOf('/') + 1), path).map(all.files::get);
    }
  }

  Uploads(@Nullable List<@Nullable SourceText> given) {
    String expected = "files must be a list of 1 to %d files".formatted(MAX_FILES);
    if (given == null || given.isEmpty()) {
      throw HttpProblem.badRequest(expected);
    }
    if (given.size() > MAX_FILES) {
      throw HttpProblem.tooLarge(expected + "; send fewer");
    }
    long characters = 0;
    for (SourceText file : given) {
      if (file == null
          || file.name() == null
          || file.text() == null
          || !file.name().matches("\\P{Cc}{1,500}")) {
        throw HttpProblem.badRequest(
            "files: each entry requires a text, and a name of 1 to 500 printable characters");
      }
      characters += file.text().length();
      if (file.text().length() > YamlTree.MAX_STREAM_CHARACTERS || characters > MAX_CHARACTERS) {
        throw HttpProblem.tooLarge(
            file.name() + ": a file can have 8 MiB, and all files 32 MiB; send fewer or split it");
      }
      String name =
          resolve("", file.name())
              .orElseThrow(() -> invalid(file, "the name must be a path within the upload"));
      if (files.put(name, new Upload(name, file.text(), this)) != null) {
        throw invalid(file, "two files have this name");
      }
    }
    List<String> folders =
        files.keySet().stream()
            .filter(name -> !name.equals(RENDERED))
            .map(name -> name.substring(0, name.indexOf('/') + 1))
            .distinct()
            .toList();
    root = folders.size() == 1 ? folders.get(0) : "";
  }

  private static HttpProblem invalid(SourceText file, String problem) {
    return HttpProblem.invalid("files", List.of(file.name() + ": " + problem));
  }

  /** Empty if the path is absolute, or names nothing below the root. */
  private static Optional<String> resolve(String directory, String path) {
    Deque<String> parts = new ArrayDeque<>();
    for (String part : (directory + path).split("/", -1)) {
      if (part.equals("..")) {
        if (parts.pollLast() == null) {
          return Optional.empty();
        }
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return Optional.of(String.join("/", parts))
        .filter(name -> !name.isEmpty() && !path.startsWith("/"));
  }

  String text(String name) {
    return Objects.requireNonNull(files.get(name)).text();
  }

  /**
   * Reads all but the hidden files, which other files can refer to.
   *
   * @throws InitException if none is of a known kind
   */
  void addTo(Inputs inputs, Measurements measurements, Notes notes) throws BadFileException {
    List<SourceFile> documents = new ArrayList<>();
    for (SourceFile file : files.values()) {
      if (file.name().startsWith(".") || file.name().contains("/.")) {
        continue;
      }
      String start = file.text().substring(0, Math.min(file.text().length(), PEEK_CHARACTERS));
      if (file.name().equals(RENDERED)) {
        inputs.add(file);
      } else if (PageReader.isPage(start)) {
        addPage(file, inputs, measurements, notes);
      } else if (Inputs.mayBeKnown(file)) {
        documents.add(file);
      }
    }
    if (!inputs.addAll(documents) && inputs.summary().isEmpty()) {
      List<String> problems = new ArrayList<>();
      problems.add("no manifests, Compose files, rules, dashboards or metrics");
      notes.questions().forEach(each -> problems.add(each.text()));
      notes.sections().values().forEach(problems::addAll);
      throw new InitException(problems);
    }
  }

  private static void addPage(
      SourceFile file, Inputs inputs, Measurements measurements, Notes notes) {
    PageSummary summary = PageSummary.ofFile(measurements, file.name());
    try {
      PageReader.read(file.name(), new StringReader(file.text()), summary);
      summary.finish();
      inputs.count("metrics file");
    } catch (IOException | OpenMetricsException e) {
      notes.ask(
          68,
          "Files that cannot be read were skipped",
          "correct or remove them",
          String.valueOf(e.getMessage()));
    }
  }
}
