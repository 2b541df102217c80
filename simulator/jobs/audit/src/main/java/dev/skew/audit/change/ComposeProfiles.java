package dev.skew.audit.change;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.Target;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds the services of an alert that Compose no longer starts together with its Prometheus. */
record ComposeProfiles(Comparison comparison, Comparison.Passage passage, Answers.Way now) {
  private static final String PROFILES = "profiles";

  Optional<Loss> find() {
    Function<Answers.Way, List<Target>> alertmanagers =
        way -> way.trace().server().alerting().alertmanagers();
    List<Container> off = turnedOff(alertmanagers);
    if (!off.isEmpty() && off.size() == servicesOf(comparison.now(), now, alertmanagers).size()) {
      boolean mayRun = off.stream().anyMatch(this::isProfileUsed);
      return Optional.of(loss(mayRun ? Loss.Kind.UNDECIDED : Loss.Kind.REGRESSION, off.get(0)));
    }
    // Teams often make an application or an exporter optional on purpose.
    return turnedOff(ComposeProfiles::targetsOf).stream()
        .findFirst()
        .map(each -> loss(Loss.Kind.UNDECIDED, each));
  }

  private static List<Target> targetsOf(Answers.Way way) {
    Set<Part> meant = Supply.of(way.trace().series().reliance()).meant();
    return way.trace().server().targets().stream()
        .filter(each -> meant.contains(each.part()))
        .toList();
  }

  private List<Container> turnedOff(Function<Answers.Way, List<Target>> targets) {
    List<String> started =
        servicesOf(comparison.before(), passage.before(), targets).stream()
            .filter(each -> startsWithServer(each, passage.before()))
            .map(Container::name)
            .toList();
    return servicesOf(comparison.now(), now, targets).stream()
        .filter(each -> started.contains(each.name()) && !startsWithServer(each, now))
        .toList();
  }

  /** The services at some targets that are in the Compose file of the server. */
  private static List<Container> servicesOf(
      Answers answers, Answers.Way way, Function<Answers.Way, List<Target>> targets) {
    return way.trace().server().container().filter(each -> each.network().isPresent()).stream()
        .flatMap(
            server ->
                targets.apply(way).stream()
                    .flatMap(each -> answers.wiring().hosts().of(each).stream())
                    .filter(each -> each.origin().source().equals(server.origin().source())))
        .toList();
  }

  private static boolean startsWithServer(Container service, Answers.Way way) {
    List<String> ofServer = profilesOf(way.trace().server().container().orElseThrow());
    return profilesOf(service).isEmpty() || !Collections.disjoint(profilesOf(service), ofServer);
  }

  private static List<String> profilesOf(Container service) {
    return service.definitions().get(0).texts(PROFILES);
  }

  private boolean isProfileUsed(Container service) {
    return profilesOf(service).stream()
        .map(name -> "(--profile|COMPOSE_PROFILES).*\\b" + Pattern.quote(name) + "\\b")
        .map(Pattern::compile)
        .anyMatch(comparison.now().wiring().repository()::mentions);
  }

  private Loss loss(Loss.Kind kind, Container service) {
    Origin line = service.definitions().get(0).originAt(PROFILES);
    String effect =
        "starts the service %s only in a profile that Prometheus lacks, although it is needed by %s"
            .formatted(service.name(), Loss.ALERTS);
    return new Loss(
        kind,
        effect,
        service.name(),
        List.of(passage.current().name()),
        List.of(),
        List.of(),
        List.of(),
        List.of(line));
  }
}
