package dev.skew.serve.http.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.TuneRequest;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.history.review.AnswerReader;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.trial.RoutineRates;
import dev.skew.map.trial.Seeds;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.UploadedFiles;
import dev.skew.serve.job.ClientOptions;
import dev.skew.serve.job.TimeBudgetText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /api/tunings}; openapi.yaml describes the fields.
 *
 * @param alertmanager another name for {@code routing}
 * @param audited can have credentials, and is never stored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TuningBody(
    @Nullable JsonNode rules,
    @Nullable JsonNode against,
    @Nullable String routing,
    @Nullable String alertmanager,
    @Nullable String profile,
    @Nullable String require,
    @Nullable Boolean allowUntested,
    @Nullable Boolean allowUndelivered,
    @Nullable Boolean allowAssumed,
    @Nullable JsonNode baseline,
    @Nullable JsonNode scenario,
    @Nullable JsonNode system,
    @Nullable List<String> faults,
    @Nullable List<String> set,
    @Nullable Long firstSeed,
    @Nullable Long lastSeed,
    @Nullable Integer model,
    @Nullable JsonNode againstSystem,
    @Nullable Boolean perEntry,
    @Nullable Boolean adopt,
    @Nullable Long firstQuietSeed,
    @Nullable Long lastQuietSeed,
    @Nullable JsonNode history,
    @Nullable String pageBudget,
    @Nullable String holdout,
    @Nullable String episodes,
    @Nullable Boolean simulate,
    @Nullable Boolean cache,
    @Nullable Integer jobs,
    @Nullable String format,
    @Nullable Boolean details,
    @Nullable Boolean export,
    @Nullable Boolean exhaustive,
    @Nullable String timeBudget,
    @Nullable String until,
    @Nullable ClientOptions client,
    @JsonProperty("monitoring") @Nullable List<@Nullable SourceText> audited) {

  private static final long MAX_SEEDS = 1000;

  /** A server is shared, so it runs no more seeds than this unless the request asks for them. */
  private static final int MAX_DEFAULT_SEEDS = 20;

  /** A JSON null counts as an absent field. */
  TuningBody {
    against = nullIfAbsent(against);
    baseline = nullIfAbsent(baseline);
    scenario = nullIfAbsent(scenario);
    system = nullIfAbsent(system);
    againstSystem = nullIfAbsent(againstSystem);
  }

  private static @Nullable JsonNode nullIfAbsent(@Nullable JsonNode value) {
    return RuleField.isAbsent(value) ? null : value;
  }

  /** Rejects fields that belong to different kinds of tuning. */
  void requireOneTarget() {
    if (system != null && (scenario != null || Boolean.TRUE.equals(perEntry))) {
      throw HttpProblem.badRequest(
          "system runs the faults of the catalogs, and scenario those of a timeline; send one of them");
    }
    if (scenario != null && faults != null) {
      throw HttpProblem.badRequest("faults selects automatic faults; remove it or the scenario");
    }
    if (set != null && system == null) {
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
    return new TuningBody(
        RuleField.resolved("rules", files.rules(), effective),
        RuleField.resolved("against", against, effective),
        alertmanager == null ? redacted : null,
        alertmanager == null ? null : redacted,
        files.profile(),
        require,
        allowUntested,
        allowUndelivered,
        allowAssumed,
        baseline,
        scenario,
        system,
        faults,
        set,
        firstSeed,
        lastSeed,
        model,
        againstSystem,
        perEntry,
        adopt,
        firstQuietSeed,
        lastQuietSeed,
        HistoryField.of(history).map(HistoryField::stored).orElse(null),
        pageBudget,
        holdout,
        episodes,
        simulate,
        cache,
        jobs,
        format,
        details,
        export,
        exhaustive,
        timeBudget,
        until,
        client,
        null);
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
    return Boolean.TRUE.equals(simulate) || firstSeed != null || lastSeed != null;
  }

  TuneRequest.Effort effort() {
    return new TuneRequest.Effort(
        Boolean.TRUE.equals(exhaustive),
        Optional.ofNullable(timeBudget)
            .map(text -> HttpProblem.parse("timeBudget", () -> TimeBudgetText.parse(text))),
        lastStage());
  }

  private MapStage lastStage() {
    return until == null
        ? MapStage.COMPLETE
        : Stream.of(MapStage.values())
            .filter(each -> each.label().equals(until))
            .findFirst()
            .orElseThrow(
                () -> HttpProblem.badRequest("until must be losses, provisional or complete"));
  }

  Gate gate(boolean isRouted) {
    List<Requirement> requirements =
        require == null
            ? List.of()
            : HttpProblem.parse("require", () -> Requirement.parse(require));
    return new Gate(
        requirements,
        isRouted,
        Boolean.TRUE.equals(allowUntested),
        Boolean.TRUE.equals(allowUndelivered),
        Boolean.TRUE.equals(allowAssumed));
  }

  SearchPolicy policy() {
    if (episodes == null) {
      return terms();
    }
    if (HistoryField.of(history).isEmpty()) {
      throw HttpProblem.badRequest("episodes applies to recorded history; add history");
    }
    return terms().withAnswers(AnswerReader.read("episodes", episodes));
  }

  private SearchPolicy terms() {
    SearchPolicy budgeted =
        pageBudget == null
            ? SearchPolicy.DEFAULT
            : HttpProblem.parse("pageBudget", () -> SearchPolicy.DEFAULT.withBudget(pageBudget));
    return holdout == null
        ? budgeted
        : HttpProblem.parse("holdout", () -> budgeted.withHoldout(holdout));
  }

  Map<String, Double> rates() {
    if (baseline == null) {
      return Map.of();
    }
    if (!baseline.isTextual() && !baseline.isObject()) {
      throw HttpProblem.badRequest(
          "baseline must be \"off\" or weekly rates such as {\"rolling-restart\": 2}");
    }
    if (baseline.isTextual()) {
      return HttpProblem.parse("baseline", () -> RoutineRates.parse(baseline.asText()));
    }
    Map<String, Double> rates = new TreeMap<>();
    baseline.forEachEntry(
        (event, rate) -> rates.put(event, rate.isNumber() ? rate.asDouble() : Double.NaN));
    return HttpProblem.parse("baseline", () -> RoutineRates.checked(rates));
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
    if (format == null) {
      return Optional.empty();
    }
    for (TuneFormat each : TuneFormat.values()) {
      if (each.name().equalsIgnoreCase(format)) {
        return Optional.of(each);
      }
    }
    throw HttpProblem.badRequest(
        "format must be text, json, html, junit or markdown, got " + format);
  }
}
