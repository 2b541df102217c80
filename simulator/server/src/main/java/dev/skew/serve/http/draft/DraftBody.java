package dev.skew.serve.http.draft;

import dev.skew.kernel.text.YamlTree;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.MatchOption;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.source.Source;
import dev.skew.setup.source.Uploads;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /api/drafts}. It cannot name a path, a URL or a program to run.
 *
 * @param sources the names of configured sources of metrics
 */
record DraftBody(
    @Nullable List<@Nullable SourceText> files,
    @Nullable List<@Nullable String> sources,
    @Nullable List<@Nullable String> match,
    @Nullable List<@Nullable String> corrections,
    @Nullable String environment) {

  private static final int MAX_FILES = 5_000;
  private static final String EXPECTED_FILES =
      "files must be a list of 1 to %d files".formatted(MAX_FILES);

  DraftRequest toRequest(HistorySources configured) {
    List<Source> all = new ArrayList<>();
    for (String name : new LinkedHashSet<>(texts(sources))) {
      all.add(new Source.Remote(configured.client("sources", name)));
    }
    if (files != null && !files.isEmpty()) {
      all.add(uploads(files));
    }
    if (all.isEmpty()) {
      throw HttpProblem.badRequest(EXPECTED_FILES);
    }
    return new DraftRequest(
        all,
        Optional.ofNullable(environment),
        MatchOption.parse(texts(match)),
        texts(corrections),
        Optional.empty(),
        Optional.empty());
  }

  private static Uploads uploads(List<@Nullable SourceText> given) {
    if (given.size() > MAX_FILES) {
      throw HttpProblem.tooLarge(EXPECTED_FILES + "; send fewer");
    }
    List<SourceText> valid = new ArrayList<>();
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
      if (file.text().length() > YamlTree.MAX_STREAM_CHARACTERS
          || characters > InputFiles.MAX_TOTAL_CHARACTERS) {
        throw HttpProblem.tooLarge(
            file.name() + ": a file can have 8 MiB, and all files 32 MiB; send fewer or split it");
      }
      valid.add(file);
    }
    try {
      return new Uploads(valid);
    } catch (BadInputException e) {
      throw HttpProblem.invalid("files", e.problems());
    }
  }

  private static List<String> texts(@Nullable List<@Nullable String> given) {
    return given == null ? List.of() : given.stream().map(String::valueOf).toList();
  }
}
