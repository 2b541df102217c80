package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which targets of a team's own system a selector means. */
record OwnSources(OwnSystem system, MissingNames missing) {

  /**
   * The services that the matchers of a selector name.
   *
   * @param unmatchedLabels the labels whose selected values name none of them
   */
  private record NamedServices(List<Source> sources, List<String> unmatchedLabels) {}

  /**
   * The targets that a selector means; empty if it fits none.
   *
   * @param beside the only source of another metric that is selected in the same way
   */
  List<Source> of(Selection use, Optional<Source> beside) {
    List<Source> all = system.known().sources(use.metric()).toList();
    if (use.labels().stream().allMatch(LabelKinds::isInstallation)) {
      return all;
    }
    List<Source> services = all.stream().filter(Source::isService).toList();
    List<Source> exporters = exportersOf(use, all, beside);
    if (services.isEmpty()) {
      return exporters;
    }
    NamedServices named = narrowByName(use, services);
    if (named.unmatchedLabels().contains(OwnSystem.JOB) && !exporters.isEmpty()) {
      return exporters;
    }
    List<Source> chosen = named.sources();
    for (String label : named.unmatchedLabels()) {
      if (LabelKinds.isIdentity(label) || LabelKinds.isInstance(label)) {
        chosen = resolveUnknownName(use, label, chosen);
      }
    }
    return chosen;
  }

  private NamedServices narrowByName(Selection use, List<Source> services) {
    List<Source> remaining = services;
    List<String> unmatched = new ArrayList<>();
    for (String label : use.labels()) {
      if (selectsTargets(use, label)) {
        WantedValue wanted = new WantedValue(use.matchersOf(label));
        List<Source> named =
            remaining.stream().filter(source -> hasName(source, label, wanted)).toList();
        if (named.isEmpty()) {
          unmatched.add(label);
        } else {
          remaining = named;
        }
      }
    }
    return new NamedServices(remaining, unmatched);
  }

  /** Whether a selector uses a label to pick targets, instead of series within a target. */
  private boolean selectsTargets(Selection use, String label) {
    return (LabelKinds.canNameService(label) || LabelKinds.isInstance(label))
        && !new WantedValue(use.matchersOf(label)).positiveMatchers().isEmpty()
        && system.known().of(use.metric()).stream().noneMatch(series -> series.exports(label));
  }

  private boolean hasName(Source source, String label, WantedValue wanted) {
    return system.targetsOf(List.of(source)).stream()
        .flatMap(target -> possibleValues(target, label))
        .anyMatch(wanted::accepts);
  }

  /** A label that the system leaves open can also hold the name of the host or the service. */
  private Stream<String> possibleValues(ScrapedTarget target, String label) {
    String value = target.labels().get(label);
    if (system.states(target, label)) {
      return Stream.of(value);
    }
    DiscoveredTarget discovered = target.discovered();
    return LabelKinds.isInstance(label)
        ? Stream.of(value, discovered.host(), discovered.address())
        : Stream.of(value, discovered.service());
  }

  /**
   * The targets other than application services that a selector can mean, by the strongest hint.
   */
  private List<Source> exportersOf(Selection use, List<Source> all, Optional<Source> beside) {
    WantedValue job = new WantedValue(use.matchersOf(OwnSystem.JOB));
    List<Source> withThatJob =
        system.known().of(use.metric()).stream()
            .filter(series -> job.accepts(series.labels().get(OwnSystem.JOB)))
            .map(KnownSeries.Example::source)
            .filter(source -> !source.isService())
            .distinct()
            .toList();
    if (!withThatJob.isEmpty()) {
      return withThatJob;
    }
    Optional<Source> withSimilarJob = system.known().namedBy(use);
    if (withSimilarJob.isPresent()) {
      return List.of(withSimilarJob.get());
    }
    // Nothing else may be scraped, but the simulated clients are no target of the team.
    if (use.metric().equals("up") && all.size() == 1) {
      return List.of();
    }
    if (beside.isPresent()
        && all.contains(beside.get())
        && !system.isApplication(beside.get().service())) {
      return List.of(beside.get());
    }
    boolean hasOneExporter =
        all.size() == 1 && !all.get(0).isService() && !KnownSeries.isOfLibrary(use.metric());
    return hasOneExporter ? all : List.of();
  }

  /**
   * The candidates that a matcher such as {@code job="backend"} means, although none has that name.
   * Empty if that cannot be decided.
   */
  private List<Source> resolveUnknownName(Selection use, String label, List<Source> candidates) {
    List<LabelMatcher> matchers = new WantedValue(use.matchersOf(label)).positiveMatchers();
    List<Source> applications = system.applicationsAmong(candidates);
    if (applications.isEmpty() || matchers.stream().anyMatch(WantedValue::isPlaceholder)) {
      return candidates; // The job of a proxy or a broker is named after its exporter.
    }
    WantedValue wanted = new WantedValue(matchers);
    boolean isStated =
        system.targetsOf(candidates).stream().allMatch(target -> system.states(target, label));
    if (!isStated && system.services().stream().anyMatch(wanted::accepts)) {
      return List.of(); // It names a service that does not export the metric.
    }
    String name = wanted.constant().orElse("");
    if (OwnSystem.isInfrastructure(name) && !system.hasServiceIn(name)) {
      missing.reportPart(name + " targets");
      return List.of();
    }
    if (applications.size() == 1 && isOnlyChoice(applications.get(0), use, label)) {
      return applications;
    }
    if (isStated && LabelKinds.isInstance(label)) {
      return candidates;
    }
    if (LabelKinds.isService(label) && !system.hasServiceIn(name) && !anyTargetHas(label, wanted)) {
      missing.reportService(matchers);
    } else if (!isStated) {
      missing.reportAmbiguousService(matchers.get(0));
    }
    return List.of();
  }

  /**
   * Whether the system has no other application, or another label of the selector names this one.
   */
  private boolean isOnlyChoice(Source application, Selection use, String label) {
    return system.applications().size() == 1
        || use.labels().stream()
            .filter(other -> !other.equals(label) && LabelKinds.isIdentity(other))
            .flatMap(other -> new WantedValue(use.matchersOf(other)).positiveMatchers().stream())
            .anyMatch(matcher -> matcher.matches(application.service()));
  }

  private boolean anyTargetHas(String label, WantedValue wanted) {
    return system.known().targets().stream()
        .anyMatch(target -> wanted.accepts(target.labels().get(label)));
  }
}
