package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.incidents.Fitting;
import dev.skew.incidents.RunOrigin;
import dev.skew.incidents.Subject;
import dev.skew.incidents.analysis.ItemQuestions;
import dev.skew.incidents.analysis.PageReference;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.Shift;
import dev.skew.incidents.change.ItemFiles;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.Revision;
import dev.skew.incidents.source.NamedFile;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.UploadedRecording;
import dev.skew.serve.incident.Incidents;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code skew import} in a request; see {@code startIncidentImport} in {@code
 * openapi.yaml}.
 */
record IncidentImportBody(
    @Nullable JsonNode scenario,
    @Nullable String recording,
    @Nullable Integer model,
    @Nullable String begins,
    @Nullable Boolean causes,
    @Nullable Integer fitRuns,
    @Nullable String sooner,
    @Nullable Boolean replay,
    @Nullable String shift,
    @Nullable List<String> move,
    @Nullable List<String> items,
    @Nullable List<@Nullable NamedFile> files,
    @Nullable Boolean whatHelps,
    @Nullable Boolean saveCheck,
    @Nullable Boolean suggestItems,
    @Nullable Boolean checkRules,
    @Nullable String firstPage,
    @Nullable JsonNode rules,
    @Nullable String routing,
    @Nullable String profile,
    @Nullable Long seed) {

  boolean hasScenario() {
    return scenario != null && !scenario.isNull();
  }

  Optional<Recording> readRecording() {
    if (recording != null && (hasScenario() || model != null || seed != null)) {
      throw HttpProblem.badRequest(
          "a recording contains its scenario, model and seed; remove those fields");
    }
    return Optional.ofNullable(recording).map(UploadedRecording::read);
  }

  MonitoringRequest monitoring() {
    return new MonitoringRequest(rules, routing, profile);
  }

  /** The files of the request, and those of the recording where the request has none. */
  MonitoringRequest monitoringOver(Recording recorded) {
    MonitoringRequest fallback = MonitoringRequest.of(recorded);
    return new MonitoringRequest(
        RuleField.isAbsent(rules) ? fallback.rules() : rules,
        routing == null ? fallback.routing() : routing,
        profile == null ? fallback.profile() : profile);
  }

  Questions questions() {
    PageReference page = PageReference.parse(firstPage);
    return new Questions(
        isSet(replay),
        Shift.parse(shift, move),
        new ItemQuestions(
            ItemQuestions.parse(items, ItemFiles.of(files)),
            isSet(whatHelps),
            isSet(saveCheck),
            isSet(suggestItems),
            page),
        isSet(checkRules) ? Optional.of(page) : Optional.empty());
  }

  Subject toDraft(Incidents.Records records) {
    if (model != null || begins != null) {
      throw HttpProblem.badRequest(
          "model requires a scenario, and begins a scenario or a recording");
    }
    return new Subject.ToDraft(
        records.content(),
        records.edits(),
        Fitting.usual(isSet(causes), fitRuns),
        duration("sooner", sooner),
        Revision.UNSTORED);
  }

  Subject onWritten(Incident incident) {
    if (isSet(causes) || fitRuns != null || sooner != null || model != null || begins != null) {
      throw HttpProblem.badRequest(
          "causes, fitRuns, sooner, model and begins do not apply to a written scenario; remove them, or return to the draft");
    }
    return new Subject.Existing(incident);
  }

  Subject onRun(Incidents.Records records, RunRequest run, RunOrigin origin) {
    if (isSet(causes) || fitRuns != null || sooner != null) {
      throw HttpProblem.badRequest(
          "causes, fitRuns and sooner apply to a draft; remove them to compare a scenario or a recording");
    }
    return new Subject.OnRun(
        records.content(),
        records.edits(),
        run,
        origin,
        duration("begins", begins),
        records.builtIn().filter(each -> each.name().equals(run.scenario().name())));
  }

  private static Optional<Duration> duration(String field, @Nullable String text) {
    return Optional.ofNullable(text)
        .map(given -> HttpProblem.parse(field, () -> Quantities.duration(given)));
  }

  private static boolean isSet(@Nullable Boolean flag) {
    return Boolean.TRUE.equals(flag);
  }
}
