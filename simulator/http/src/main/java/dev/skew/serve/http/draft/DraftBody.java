package dev.skew.serve.http.draft;

import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.MatchOption;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.UploadedFiles;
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

  DraftRequest toRequest(HistorySources configured) {
    List<Source> all = new ArrayList<>();
    for (String name : new LinkedHashSet<>(texts(sources))) {
      all.add(new Source.Remote(configured.client("sources", name)));
    }
    if (files != null && !files.isEmpty()) {
      all.add(uploads(files));
    }
    if (all.isEmpty()) {
      throw HttpProblem.badRequest(UploadedFiles.EXPECTED);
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
    try {
      return new Uploads(UploadedFiles.validate(given));
    } catch (BadInputException e) {
      throw HttpProblem.invalid("files", e.problems());
    }
  }

  private static List<String> texts(@Nullable List<@Nullable String> given) {
    return given == null ? List.of() : given.stream().map(String::valueOf).toList();
  }
}
