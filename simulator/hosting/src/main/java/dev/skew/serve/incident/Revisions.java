package dev.skew.serve.incident;

import dev.skew.incidents.Fitting;
import dev.skew.incidents.IncidentJob;
import dev.skew.incidents.IncidentReport;
import dev.skew.incidents.IncidentRequest;
import dev.skew.incidents.Subject;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.document.Edits;
import dev.skew.incidents.document.IncidentBuilder;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.incidents.document.Redraft;
import dev.skew.incidents.document.Revision;
import dev.skew.incidents.report.DraftReport;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.incidents.source.NamedFile;
import dev.skew.runs.input.BadInputException;
import java.util.Objects;
import java.util.Optional;

/** Makes the revisions of stored incidents from their files and edits. It simulates nothing. */
record Revisions(IncidentBuilder builder, IncidentJob job) {

  /** A document, and the edits to store with it. */
  record Revised(IncidentDocument document, Edits edits) {}

  /** Reads the files, after it has applied the server's limits to the team's scenario. */
  IncidentContent read(IncidentSource source, Edits edits) {
    if (source.hasOnlySteps()) {
      return source.readSteps(builder.parser().apply(Objects.requireNonNull(edits.written())));
    }
    NamedFile system = edits.scenario();
    return source.read(system == null ? null : builder.parser().apply(system.checked().decoded()));
  }

  Revised first(String id, IncidentSource source) {
    Edits edits = source.edits();
    if (source.hasOnlySteps() && (edits.scenario() != null || !edits.answers().isEmpty())) {
      throw new BadInputException("answers and scenario require timelines or metrics");
    }
    return of(source, read(source, edits), edits, Revision.first(id));
  }

  /** Both edits refer to the rows of the stored document. */
  Revised next(IncidentSource source, IncidentDocument stored, Edits before, Edits after) {
    IncidentContent content = read(source, after);
    Redraft redraft = Redraft.of(stored, content, before.withScenario(after.scenario()));
    boolean hasNewText = after.written() != null && !after.written().equals(before.written());
    Optional<Redraft> previous =
        hasNewText || source.hasOnlySteps() ? Optional.empty() : Optional.of(redraft);
    Revision revision = new Revision(stored.id(), stored.revision() + 1, previous);
    return of(source, content, redraft.apply(after), revision);
  }

  private Revised of(
      IncidentSource source, IncidentContent content, Edits edits, Revision revision) {
    if (source.hasOnlySteps()) {
      return new Revised(builder.story(revision, content, edits).document(), edits);
    }
    if (edits.written() != null) {
      return new Revised(builder.written(revision, content, edits).document(), edits);
    }
    Subject subject = new Subject.ToDraft(content, edits, Fitting.NONE, Optional.empty(), revision);
    DraftReport drafted = runAtOnce(subject, Questions.NONE).draft().orElseThrow();
    return new Revised(drafted.incident().get().document(), drafted.edits());
  }

  /** For a request that simulates nothing. */
  IncidentReport runAtOnce(Subject subject, Questions questions) {
    return job.run(
        new IncidentRequest(subject, questions, IncidentRequest.DEFAULT_SEED),
        (run, listener) -> {
          throw new IllegalStateException("a simulation must go through the queue");
        });
  }
}
