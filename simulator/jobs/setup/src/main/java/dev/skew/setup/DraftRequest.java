package dev.skew.setup;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.init.InitException;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.source.Rendering;
import dev.skew.setup.source.Source;
import dev.skew.setup.source.Uploads;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What to draft a system from. The constructor throws a {@link BadInputException} for invalid
 * values.
 *
 * @param environment the one to read; by default production, or else the nearest to it
 * @param matchers the label matchers that a series of real metrics must satisfy
 * @param corrections the corrections, in the forms of {@link Corrections}; they follow those stored
 *     in the project
 * @param rendering present if helm and kustomize may be run, which is never so for uploads
 * @param project the local directory to write to; without one, nothing is written
 */
public record DraftRequest(
    List<Source> sources,
    Optional<String> environment,
    List<LabelMatcher> matchers,
    List<String> corrections,
    Optional<Rendering> rendering,
    Optional<Path> project) {

  public DraftRequest {
    sources = List.copyOf(sources);
    environment = environment.filter(name -> !name.isEmpty());
    matchers = List.copyOf(matchers);
    corrections = List.copyOf(corrections);
    if (sources.isEmpty()) {
      throw new BadInputException(
          "there is nothing to draft from; add files or a source of metrics");
    }
    try {
      Corrections.parse(corrections);
    } catch (InitException e) {
      throw new BadInputException(e.problems());
    }
    // A renderer and a project take the names of input files for local paths.
    if (sources.stream().anyMatch(Uploads.class::isInstance)
        && (rendering.isPresent() || project.isPresent())) {
      throw new BadInputException("uploads can be neither rendered nor written to a project");
    }
  }

  /** The same request with other corrections. */
  public DraftRequest with(List<String> others) {
    return new DraftRequest(sources, environment, matchers, others, rendering, project);
  }
}
