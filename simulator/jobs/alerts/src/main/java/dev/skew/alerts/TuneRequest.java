package dev.skew.alerts;

import dev.skew.history.episode.Answer;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.trial.Seeds;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.OptionStyle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks how well alert rules detect faults, and how to improve them. The constructor throws a {@link
 * BadInputException} if the inputs do not fit together.
 *
 * @param against earlier rules to compare with on the same runs
 * @param routing empty to route by severity
 * @param monitoring the files whose audit leads the report. An alert that they keep from
 *     Alertmanager notifies nobody.
 */
public record TuneRequest(
    RuleFile rules,
    Optional<RuleFile> against,
    Optional<Routing> routing,
    List<RepositoryFile> monitoring,
    TuneTarget target,
    Seeds seeds,
    NoiseSources noise,
    TuneOptions options,
    OptionStyle style) {

  /**
   * Where a tuning looks for false positives.
   *
   * @param quietSeeds additional seeds that run without a fault
   * @param policy the policy for settings that are chosen on the history
   */
  public record NoiseSources(
      Optional<Seeds> quietSeeds, Optional<HistoryRequest> history, SearchPolicy policy) {}

  public TuneRequest {
    options.validate(style);
    if (seeds.last() <= seeds.first()) {
      throw style.invalid(
          "seeds",
          "at least two seeds are required, one half to select settings and one to validate them; use a range such as 1..100");
    }
    if (noise.history().isEmpty() && noise.policy().acceptsGuesses()) {
      throw new BadInputException(
          "%s applies to recorded history; add %s"
              .formatted(style.name("accept-guesses", "acceptGuesses"), style.name("history")));
    }
    if (noise.history().isEmpty() && !noise.policy().equals(SearchPolicy.DEFAULT)) {
      throw new BadInputException(
          "a page budget and a holdout apply to recorded history; add %s"
              .formatted(style.name("history")));
    }
    boolean hasSystem = target instanceof TuneTarget.OwnSystem;
    if (options.timeBudget().isPresent() && !hasSystem) {
      throw new BadInputException(
          "a time budget applies to a coverage map; add %s".formatted(style.name("system")));
    }
    if (options.until() != MapStage.COMPLETE && !hasSystem) {
      throw new BadInputException(
          "only a coverage map has stages; add %s, or remove %s"
              .formatted(style.name("system"), style.name("until")));
    }
    boolean hasBaseline =
        against.isPresent()
            || (target instanceof TuneTarget.OwnSystem own && own.earlier().isPresent());
    for (Requirement each : options.gate(routing.isPresent()).requirements()) {
      Optional<String> missing = each.missingInput(hasSystem, hasBaseline, style.prefix());
      if (missing.isPresent()) {
        throw style.invalid("require", missing.get());
      }
    }
  }

  public Gate gate() {
    return options.gate(routing.isPresent());
  }

  /**
   * Whether faults are simulated. A history replaces the automatic plan, unless an option concerns
   * the runs, or a requirement needs their faults.
   */
  public boolean simulates() {
    if (!(target instanceof TuneTarget.Automatic automatic) || noise.history().isEmpty()) {
      return true;
    }
    return automatic.isRequested()
        || !automatic.faults().isEmpty()
        || !options.weeklyRates().isEmpty()
        || noise.quietSeeds().isPresent()
        || (requiresDetections() && !noise.history().get().listsIncidents());
  }

  private boolean requiresDetections() {
    return gate().requirements().stream().anyMatch(each -> !each.measure().isRate());
  }

  /** Advice on the inputs, to be shown before the runs start. */
  public List<String> notes() {
    return Stream.concat(notesOnTarget().stream(), answersWithoutRule()).toList();
  }

  private Stream<String> answersWithoutRule() {
    List<String> names = alertsOfBothVersions().stream().map(Rule.Alerting::name).toList();
    return noise.policy().answers().stream()
        .map(Answer::alert)
        .distinct()
        .filter(alert -> !names.contains(alert))
        .map(alert -> noteOnUnknown(alert, names));
  }

  private static String noteOnUnknown(String alert, List<String> names) {
    String remedy =
        names.stream()
            .filter(name -> Spellings.isMisspelling(name, alert))
            .findFirst()
            .map(name -> "did you mean " + name + "?")
            .orElse("update them if the alert was renamed");
    return "the entries for %s in the file of episodes are ignored, because none of these rules has that name; %s"
        .formatted(alert, remedy);
  }

  private List<String> notesOnTarget() {
    if (target instanceof TuneTarget.OwnSystem own) {
      return own.loadNotes();
    }
    return requiresPresumedPages() ? List.of(DefaultRouting.PRESUMPTION) : List.of();
  }

  /** A coverage map states the presumption in its report instead. */
  private boolean requiresPresumedPages() {
    return gate().requirements().stream().anyMatch(Requirement::countsOnlyPages)
        && routing.isEmpty()
        && target.model().routing().equals(Routing.usual())
        && !DefaultRouting.presumedAmong(alertsOfBothVersions()).isEmpty();
  }

  Routing effectiveRouting() {
    return routing
        .map(own -> own.withExternalLabels(target.profile().externalLabels()))
        .orElseGet(() -> DefaultRouting.adapt(target.model().routing(), alertsOfBothVersions()));
  }

  private List<Rule.Alerting> alertsOfBothVersions() {
    return Stream.concat(Stream.of(rules), against.stream())
        .flatMap(file -> AlertingConfig.of(file.groups()).alerts().stream())
        .toList();
  }
}
