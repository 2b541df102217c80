package dev.skew.rehearse.adopt;

import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.JobSettings;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.application.Application;
import dev.skew.world.application.Kind;
import java.util.Comparator;
import java.util.List;

/** What the scenario and the profile of a team's own system say about its names. */
record OwnSystem(Application application, List<String> services, KnownSeries known) {
  static final String JOB = "job";
  static final String DEFAULT_NAMESPACE = "default";

  /** Whether the system or its profile gives a target's label its value, and not a default. */
  boolean states(ScrapedTarget target, String label) {
    DiscoveredTarget discovered = target.discovered();
    JobSettings settings = discovered.settings(known.profile());
    String value = target.labels().get(label);
    String template = settings.labels().get(label);
    if (label.equals(JOB) || "${job}".equals(template)) {
      if (settings.scraping().isStated()) {
        return true;
      }
      // One pattern for all services says nothing about the exporter of a proxy or a broker.
      boolean isLeftOpen = hasVariable(settings.name()) && !isApplication(discovered.service());
      return !isLeftOpen && !value.equals(discovered.job().label());
    }
    if (LabelKinds.isNamespace(label) && value.equals(DEFAULT_NAMESPACE)) {
      return DEFAULT_NAMESPACE.equals(template);
    }
    if (discovered.isPod() && (label.equals("pod") || value.equals(discovered.pod().namespace()))) {
      return true;
    }
    if (discovered.isPod() && "${container}".equals(template)) {
      return isDraft();
    }
    if (template != null) {
      return !hasVariable(template) || template.contains("${service}");
    }
    if (label.equals("instance")) {
      // The URL of a probe is the team's, but Skew makes up the addresses of other targets.
      return !discovered.probe().url().isEmpty();
    }
    return !value.isEmpty() && !label.equals("region");
  }

  private static boolean hasVariable(String template) {
    return template.contains("${");
  }

  List<ScrapedTarget> targetsOf(List<Source> sources) {
    return known.targets().stream()
        .filter(target -> sources.contains(Source.of(target.discovered())))
        .toList();
  }

  List<Source> applicationsAmong(List<Source> sources) {
    return sources.stream().filter(source -> isApplication(source.service())).toList();
  }

  /** Whether a name contains that of a service, as {@code prod-orders} does. */
  boolean hasServiceIn(String name) {
    return services.stream().anyMatch(service -> containsWords(name, service));
  }

  /**
   * Whether the system gives an exporter's label its values. A system without pods states no
   * workloads, although it has their series.
   */
  boolean states(Subjects.Origin origin) {
    boolean isDescribed =
        origin == Subjects.Origin.STATED || (origin == Subjects.Origin.DRAFTED && isDraft());
    return isDescribed && !pods().isEmpty();
  }

  private boolean isDraft() {
    return known.system().map(DraftFacts::of).filter(DraftFacts::isDraft).isPresent();
  }

  /** A pod of each workload. The platform's exporters describe it even if it is not scraped. */
  List<DiscoveredTarget.Pod> pods() {
    return known.system().stream()
        .flatMap(scenario -> DiscoveredTarget.of(scenario).stream())
        .filter(DiscoveredTarget::isPod)
        .map(DiscoveredTarget::pod)
        .toList();
  }

  /** Names without their generated suffixes, such as {@code orders} for {@code orders-7d9f-x2}. */
  List<String> stemsOf(List<String> values) {
    return values.stream().map(this::stemOf).distinct().toList();
  }

  private String stemOf(String value) {
    return services.stream()
        .filter(service -> value.startsWith(service + "-"))
        .max(Comparator.comparing(String::length))
        .orElse(value.split("-", 2)[0]);
  }

  List<String> valuesOf(Selection use, List<Source> sources, String label) {
    return known.of(use.metric()).stream()
        .filter(each -> sources.contains(each.source()))
        .map(each -> each.labels().get(label))
        .filter(each -> !each.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** The services that are neither proxies, brokers or probers nor external. */
  List<String> applications() {
    return services.stream().filter(this::isApplication).toList();
  }

  boolean isApplication(String service) {
    return services.contains(service) && application.kindOf(service) instanceof Kind.Plain;
  }

  static boolean containsWords(String name, String part) {
    String separators = "[^a-zA-Z0-9]+";
    return ("-" + name.replaceAll(separators, "-") + "-")
        .contains("-" + part.replaceAll(separators, "-") + "-");
  }

  /** Whether a name is that of a program which a description of a system may well leave out. */
  static boolean isInfrastructure(String name) {
    return LabelKinds.isInfrastructure(name)
        || ScrapeJob.all().stream()
            .filter(each -> !ScrapeJob.ofServices().contains(each))
            .anyMatch(each -> KnownSeries.resembles(name, each));
  }
}
