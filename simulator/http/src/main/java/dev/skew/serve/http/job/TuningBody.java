package dev.skew.serve.http.job;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.TuneOptions;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.history.review.AnswerReader;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.kernel.text.JsonText;
import dev.skew.map.trial.Seeds;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.UploadedFiles;
import dev.skew.serve.job.ClientOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /api/tunings}: the shared options, and the fields that HTTP has in its
 * own form, such as files. openapi.yaml describes them.
 */
final class TuningBody extends TuneOptions {

  private static final long MAX_SEEDS = 1000;

  /** A server is shared, so it runs no more seeds than this unless the request asks for them. */
  private static final int MAX_DEFAULT_SEEDS = 20;

  private @Nullable JsonNode rules;
  private @Nullable String routing;

  /** Another name for {@code routing}. */
  private @Nullable String alertmanager;

  private @Nullable String profile;
  private @Nullable Long firstSeed;
  private @Nullable Long lastSeed;
  private @Nullable Long firstQuietSeed;
  private @Nullable Long lastQuietSeed;
  private @Nullable String episodes;

  @JsonSetter(nulls = Nulls.SKIP)
  @Nullable JsonNode against;

  @JsonSetter(nulls = Nulls.SKIP)
  @Nullable JsonNode scenario;

  @JsonSetter(nulls = Nulls.SKIP)
  @Nullable JsonNode system;

  @JsonSetter(nulls = Nulls.SKIP)
  @Nullable JsonNode againstSystem;

  /** Can have credentials, and is never stored. */
  @JsonProperty("monitoring")
  private @Nullable List<@Nullable SourceText> audited;

  @Nullable JsonNode history;
  @Nullable Integer model;
  @Nullable Boolean adopt;
  @Nullable Boolean cache;
  @Nullable Integer jobs;
  @Nullable String format;
  @Nullable Boolean details;
  @Nullable Boolean export;
  @Nullable ClientOptions client;

  @Nullable List<@Nullable SourceText> audited() {
    return audited;
  }

  /** Rejects fields that belong to different kinds of tuning. */
  void requireOneTarget() {
    if (system != null && (scenario != null || isPerEntry())) {
      throw HttpProblem.badRequest(
          "system runs the faults of the catalogs, and scenario those of a timeline; send one of them");
    }
    if (scenario != null && hasFaults()) {
      throw HttpProblem.badRequest("faults selects automatic faults; remove it or the scenario");
    }
    if (hasAnswers() && system == null) {
      throw HttpProblem.badRequest("set answers the questions of a coverage map; add system");
    }
    if (againstSystem != null && system == null) {
      throw HttpProblem.badRequest("againstSystem is an earlier version of a system; add system");
    }
  }

  MonitoringRequest monitoring() {
    if (routing != null && alertmanager != null) {
      throw HttpProblem.badRequest(
          "routing and alertmanager are two names for one field; send only routing");
    }
    return new MonitoringRequest(rules, routing == null ? alertmanager : routing, profile);
  }

  /**
   * The request as it is stored: with built-in rules included, and without credentials.
   *
   * @param files its own, and any that a project adds
   */
  TuningBody stored(MonitoringRequest files, Model effective) {
    String redacted = files.routing() == null ? null : files.routingWithoutCredentials();
    TuningBody stored =
        JsonText.mapper().convertValue(toJson().remove(List.of("monitoring")), TuningBody.class);
    stored.rules = RuleField.resolved("rules", files.rules(), effective);
    stored.against = RuleField.resolved("against", against, effective);
    stored.routing = alertmanager == null ? redacted : null;
    stored.alertmanager = alertmanager == null ? null : redacted;
    stored.profile = files.profile();
    stored.history = HistoryField.of(history).map(HistoryField::stored).orElse(null);
    return stored;
  }

  /** Why a job could not resume from the stored request. */
  Optional<String> obstacle() {
    if (HistoryField.of(history).isPresent()) {
      return Optional.of("its history is never stored");
    }
    return audited == null
        ? Optional.empty()
        : Optional.of("its monitoring files are never stored");
  }

  /** The command line has already selected its files, so they are not searched again. */
  Optional<List<RepositoryFile>> uploads() {
    if (audited == null) {
      return Optional.empty();
    }
    List<SourceText> files = UploadedFiles.validate(audited);
    if (client == null) {
      return Optional.of(RepositoryFile.uploaded(files));
    }
    List<String> paths = client.names().monitoring();
    if (paths.size() != files.size()) {
      throw HttpProblem.badRequest(
          "client.names.monitoring must have one path for each file of monitoring");
    }
    return Optional.of(
        IntStream.range(0, files.size())
            .mapToObj(
                i -> new RepositoryFile(files.get(i).name(), paths.get(i), files.get(i)::text))
            .toList());
  }

  /** Whether it asks for the automatic plan, or chooses its seeds. */
  boolean requestsRuns() {
    return requestsAutomaticPlan() || firstSeed != null || lastSeed != null;
  }

  SearchPolicy policyWithAnswers() {
    if (episodes == null) {
      return policy();
    }
    if (HistoryField.of(history).isEmpty()) {
      throw HttpProblem.badRequest("episodes applies to recorded history; add history");
    }
    return policy().withAnswers(AnswerReader.read("episodes", episodes));
  }

  Seeds seeds(TuneTarget target) {
    long first = firstSeed == null ? 1 : firstSeed;
    int defaultCount = Math.min(target.defaultSeedCount(), MAX_DEFAULT_SEEDS);
    long last = lastSeed == null ? first + defaultCount - 1 : lastSeed;
    SweepEndpoints.requireSeeds(first, last, 2, MAX_SEEDS);
    return Seeds.of(first, last);
  }

  Optional<Seeds> quietSeeds() {
    if (firstQuietSeed == null && lastQuietSeed == null) {
      return Optional.empty();
    }
    long first = HttpProblem.required(firstQuietSeed, "firstQuietSeed", "the start of the range");
    long last = HttpProblem.required(lastQuietSeed, "lastQuietSeed", "the end of the range");
    SweepEndpoints.requireSeeds(first, last, 1, MAX_SEEDS);
    return Optional.of(Seeds.of(first, last));
  }

  Optional<TuneFormat> reportFormat() {
    return Optional.ofNullable(format)
        .map(name -> HttpProblem.choice("format", name, TuneFormat.values()));
  }
}
