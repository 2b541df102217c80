package dev.skew.rehearse.adopt;

import com.google.re2j.Pattern;
import dev.skew.kernel.text.Listing;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.JobSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.application.Application;
import dev.skew.world.application.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the names that one alert selects with those of a team's own system. A name that the
 * system states is never adopted, and is reported as missing only if it cannot mean anything else.
 */
final class OwnNames {
  private static final String JOB = "job";
  private static final String DEFAULT_NAMESPACE = "default";
  private static final int MAX_LISTED = 6;

  /** The attributes of signals whose values a system states. Others derive from its services. */
  private static final Set<String> STATED = Set.of("route", "path", "host", "queue", "name");

  private final Application application;
  private final KnownSeries known;
  private final Refusals refusals;
  private final List<String> services;

  OwnNames(Scenario system, KnownSeries known, Refusals refusals) {
    this.application = system.machinery().services().application();
    this.known = known;
    this.refusals = refusals;
    this.services = system.machinery().services().serviceNames();
  }

  /**
   * The targets that a selector means.
   *
   * @param beside the only source of another metric that is selected in the same way
   */
  List<Source> sourcesOf(Selection use, Optional<Source> beside) {
    List<Source> all = known.sources(use.metric()).toList();
    List<Source> chosen = all.stream().filter(each -> !each.service().isEmpty()).toList();
    List<String> labels = use.labels().stream().filter(each -> selectsTargets(use, each)).toList();
    List<String> unknown = labels;
    for (String label : labels) {
      List<Source> named = chosen.stream().filter(each -> isNamed(each, use, label)).toList();
      if (!named.isEmpty()) {
        chosen = named;
        unknown = unknown.stream().filter(each -> !each.equals(label)).toList();
      }
    }
    if (use.labels().stream().allMatch(LabelKinds::isInstallation)) {
      return all;
    }
    List<Source> exporters = exportersOf(use, all, beside);
    if (chosen.isEmpty() || unknown.contains(JOB)) {
      if (!exporters.isEmpty() || chosen.isEmpty()) {
        return exporters;
      }
    }
    for (String label : unknown) {
      if (LabelKinds.isIdentity(label) || LabelKinds.isInstance(label)) {
        chosen = unnamed(use, label, chosen);
      }
    }
    return chosen;
  }

  private boolean selectsTargets(Selection use, String label) {
    return ((LabelKinds.isApplication(label) && !LabelKinds.isNamespace(label))
            || LabelKinds.isInstance(label))
        && !positive(use.matchersOf(label)).isEmpty()
        && known.of(use.metric()).stream().noneMatch(each -> each.exports(label));
  }

  private boolean isNamed(Source source, Selection use, String label) {
    WantedValue wanted = new WantedValue(use.matchersOf(label));
    return known.targets().stream()
        .filter(each -> Source.of(each.discovered()).equals(source))
        .anyMatch(
            each ->
                wanted.accepts(each.labels().get(label))
                    || (!isStated(each, label)
                        && ownNames(each.discovered(), label).anyMatch(wanted::accepts)));
  }

  private static Stream<String> ownNames(DiscoveredTarget target, String label) {
    return LabelKinds.isInstance(label)
        ? Stream.of(target.host(), target.address())
        : Stream.of(target.service());
  }

  /** The targets other than services that a selector means. */
  private List<Source> exportersOf(Selection use, List<Source> all, Optional<Source> beside) {
    WantedValue job = new WantedValue(use.matchersOf(JOB));
    List<Source> matching =
        known.of(use.metric()).stream()
            .filter(each -> job.accepts(each.labels().get(JOB)))
            .map(KnownSeries.Example::source)
            .filter(each -> each.service().isEmpty())
            .distinct()
            .toList();
    boolean isOfOneExporter = all.size() == 1 && !KnownSeries.isOfLibrary(use.metric());
    return !matching.isEmpty()
        ? matching
        : known
            .namedBy(use)
            .or(() -> beside.filter(each -> all.contains(each) && !isApplication(each.service())))
            .or(
                () ->
                    all.stream()
                        .filter(each -> isOfOneExporter && each.service().isEmpty())
                        .findFirst())
            .stream()
            .toList();
  }

  /** The services that a label stands for, although its value is the name of none of them. */
  private List<Source> unnamed(Selection use, String label, List<Source> sources) {
    List<LabelMatcher> matchers = positive(use.matchersOf(label));
    WantedValue wanted = new WantedValue(matchers);
    String name = wanted.constant().orElse("");
    List<Source> applications =
        sources.stream().filter(each -> isApplication(each.service())).toList();
    boolean isStated =
        known.targets().stream()
            .filter(each -> sources.contains(Source.of(each.discovered())))
            .allMatch(each -> isStated(each, label));
    if (applications.isEmpty() || matchers.stream().anyMatch(WantedValue::isPlaceholder)) {
      return sources; // The job of a proxy or a broker is named after its exporter.
    }
    if (services.stream().anyMatch(wanted::accepts) && !isStated) {
      return List.of(); // It names a service that does not export the metric.
    }
    if (isInfrastructure(name) && servicesIn(name).isEmpty()) {
      refusals.addLacking(name + " targets");
      return List.of();
    }
    boolean isNarrowed =
        use.labels().stream()
            .filter(each -> !each.equals(label) && LabelKinds.isIdentity(each))
            .flatMap(each -> positive(use.matchersOf(each)).stream())
            .anyMatch(each -> each.matches(applications.get(0).service()));
    if (applications.size() == 1 && (isNarrowed || applications().size() == 1)) {
      return applications;
    }
    if (LabelKinds.isInstance(label) && isStated) {
      return sources;
    }
    if (LabelKinds.isService(label)
        && servicesIn(name).isEmpty()
        && known.targets().stream().noneMatch(each -> wanted.accepts(each.labels().get(label)))) {
      refusals.addMissing(
          matchers, "no such service (it has %s)".formatted(Listing.of(services, MAX_LISTED)));
    } else if (!isStated) {
      refusals.add(
          "%s does not say which service it means; set that label under services in the profile"
              .formatted(matchers.get(0)));
    }
    return List.of();
  }

  /** The name of a target's service, if the matchers of a label refer to it. */
  Optional<String> serviceName(ScrapedTarget target, String label, WantedValue wanted) {
    String service = Source.of(target.discovered()).service();
    String value = target.labels().get(label);
    boolean isMeant =
        wanted.matchers().stream()
            .anyMatch(
                each ->
                    each.matches(service) != each.isNegated()
                        && each.matches(value) == each.isNegated());
    boolean isApplication = LabelKinds.isApplication(label) && !LabelKinds.isNamespace(label);
    return Optional.of(service)
        .filter(name -> !name.isEmpty() && isApplication && isMeant && !isStated(target, label));
  }

  /** Whether a target label may take a value that none of the selected targets has. */
  boolean mayLabel(
      Selection use, List<Source> sources, String label, WantedValue wanted, ScrapedTarget target) {
    List<String> values = valuesOf(use, sources, label);
    if (LabelKinds.isNamespace(label) && !mayBeNamespace(target.discovered(), label, wanted)) {
      return false;
    }
    if (!isStated(target, label)) {
      boolean isShared = sources.stream().filter(each -> isApplication(each.service())).count() > 1;
      return label.equals("region")
          ? values.size() <= 1
          : !(isShared && LabelKinds.isIdentity(label) && !wanted.accepts(WantedValue.ANY));
    }
    boolean isOwn = !target.discovered().service().isEmpty() && !LabelKinds.isNamespace(label);
    if (label.equals("pod") && target.discovered().isPod()) {
      reportPrefix(wanted, values);
    } else if (LabelKinds.isInstallation(label)
        || (isOwn && (LabelKinds.isService(label) || LabelKinds.isInstance(label)))) {
      report(wanted, values);
    }
    return false;
  }

  /** Whether the system or its profile gives a target's label its value, and not a default. */
  private boolean isStated(ScrapedTarget target, String label) {
    DiscoveredTarget discovered = target.discovered();
    JobSettings settings = discovered.settings(known.profile());
    String value = target.labels().get(label);
    String template = settings.labels().get(label);
    if (label.equals(JOB) || "${job}".equals(template)) {
      // One pattern for all services says nothing about the exporter of a proxy or a broker.
      boolean isOpen = settings.name().contains("${") && !isApplication(discovered.service());
      return !isOpen && !value.equals(discovered.job().label());
    }
    if (LabelKinds.isNamespace(label) && value.equals(DEFAULT_NAMESPACE)) {
      return DEFAULT_NAMESPACE.equals(template);
    }
    if (discovered.isPod() && (label.equals("pod") || value.equals(discovered.pod().namespace()))) {
      return true;
    }
    if (template != null) {
      return !template.contains("${") || template.contains("${service}");
    }
    return label.equals("instance")
        ? !discovered.probe().url().isEmpty()
        : !value.isEmpty() && !label.equals("region");
  }

  /** Only the namespaces of the system's pods are known, and not those of exporters or proxies. */
  private boolean mayBeNamespace(DiscoveredTarget target, String label, WantedValue wanted) {
    List<String> namespaces =
        known.targets().stream()
            .map(each -> each.discovered().pod().namespace())
            .filter(each -> !each.isEmpty() && !each.equals(DEFAULT_NAMESPACE))
            .distinct()
            .toList();
    boolean isOfWorkload =
        target.job().describesOthers()
            || label.startsWith("exported_")
            || (target.isPod() && isApplication(target.service()));
    if (namespaces.isEmpty() || !isOfWorkload || namespaces.stream().anyMatch(wanted::accepts)) {
      return true;
    }
    if (!wanted.accepts(DEFAULT_NAMESPACE) || hasOnlyPodsIn(namespaces)) {
      report(wanted, namespaces);
    }
    return false;
  }

  private boolean hasOnlyPodsIn(List<String> namespaces) {
    return known.targets().stream()
        .map(ScrapedTarget::discovered)
        .allMatch(each -> !each.isPod() || namespaces.contains(each.pod().namespace()));
  }

  /**
   * The values of an exporter's label that may take a selected name.
   *
   * @param listed what is known about the label; empty if it comes from a binding
   */
  Optional<Pattern> subject(
      Selection use,
      List<Source> sources,
      String label,
      WantedValue wanted,
      Optional<Subjects> listed) {
    String own = label.replaceFirst("^exported_", "");
    List<String> exported = valuesOf(use, sources, label);
    List<String> values = exported.isEmpty() ? valuesOf(use, sources, own) : exported;
    Subjects.Origin origin = listed.map(Subjects::origin).orElseGet(() -> originOf(use, own));
    DiscoveredTarget target = known.of(use.metric()).get(0).target().discovered();
    if (origin == Subjects.Origin.DEFAULT) {
      boolean isOpen = !LabelKinds.isNamespace(label) || mayBeNamespace(target, label, wanted);
      return listed.filter(each -> isOpen).map(each -> Pattern.compile(each.subject()));
    }
    if (values.stream().anyMatch(wanted::accepts) || wanted.constant().isEmpty()) {
      return Optional.empty();
    }
    String name = wanted.constant().orElseThrow();
    boolean hasSuffix = listed.filter(each -> each.subject().contains("(")).isPresent();
    boolean isStated =
        origin == Subjects.Origin.STATED
            && (listed.isPresent() ? hasPods() : !areDefaults(use, sources, own, values));
    if (CheckRequests.isCheck(name) && values.stream().noneMatch(CheckRequests::isCheck)) {
      refusals.addLacking("route " + name);
    } else if (isStated && hasSuffix) {
      reportPrefix(wanted, values);
    } else if (isStated) {
      report(wanted, values);
    } else {
      List<String> stems = hasSuffix ? stemsOf(values) : NamingDraft.ofSameKind(wanted, values);
      return meant(name, stems)
          .map(each -> Pattern.compile(Pattern.quote(each) + (hasSuffix ? "(-.*)" : "")));
    }
    return Optional.empty();
  }

  /** A system without pods states no workloads, although it has their series. */
  private boolean hasPods() {
    return known.targets().stream().anyMatch(each -> each.discovered().isPod());
  }

  private Subjects.Origin originOf(Selection use, String label) {
    return STATED.containsAll(attributes(use, label))
        ? Subjects.Origin.STATED
        : Subjects.Origin.DERIVED;
  }

  /** Whether the system leaves out the routes or host name of a service, or a broker's queues. */
  private boolean areDefaults(
      Selection use, List<Source> sources, String label, List<String> values) {
    List<String> attributes = attributes(use, label);
    return values.equals(List.of("/"))
        || (attributes.contains("host") && values.stream().anyMatch(services::contains))
        || (attributes.contains("queue") && values.stream().allMatch(LabelKinds::isInfrastructure))
        || (attributes.contains("route")
            && sources.stream()
                .map(Source::service)
                .anyMatch(each -> isApplication(each) && application.endpointsOf(each).isEmpty()));
  }

  private List<String> attributes(Selection use, String label) {
    return known
        .binding(use.metric())
        .map(each -> each.labels().get(label))
        .map(rule -> List.copyOf(rule.variables()))
        .orElse(List.of());
  }

  /** Of names that Skew derived, the one that a selected name contains, or else the only one. */
  private Optional<String> meant(String name, List<String> values) {
    List<String> applications = values.stream().filter(this::isApplication).toList();
    List<String> open =
        applications.isEmpty() ? values : applications().size() == 1 ? applications : List.of();
    return values.stream()
        .filter(each -> containsWords(name, each) || isConsumer(name, each))
        .max(Comparator.comparing(String::length))
        .or(
            () ->
                open.stream()
                    .filter(each -> open.size() == 1 && !services.contains(name))
                    .filter(each -> applications.isEmpty() || !isInfrastructure(name))
                    .findFirst());
  }

  /** Whether a name, such as that of a consumer group, contains that of a queue's consumer. */
  private boolean isConsumer(String name, String queue) {
    return services.contains(queue)
        && application.kindOf(queue) instanceof Kind.MessageQueue settings
        && containsWords(name, settings.consumer());
  }

  /** Says what the system lacks if none of its targets exports a metric. */
  void explainAbsence(String metric) {
    Optional<ScrapeJob> job =
        ScrapeJob.all().stream()
            .filter(each -> !ScrapeJob.ofServices().contains(each))
            .filter(each -> ReferenceSeries.metricsOf(each).contains(metric))
            .findFirst();
    boolean isScraped =
        known.targets().stream().anyMatch(each -> job.equals(Optional.of(each.discovered().job())));
    known
        .binding(metric)
        .map(Binding::signal)
        .map(each -> "component with the signal " + each.name().toLowerCase(Locale.ROOT))
        .or(() -> job.filter(each -> !isScraped).map(each -> each.label() + " targets"))
        .or(() -> job.filter(ScrapeJob::describesOthers).map(each -> "object that has " + metric))
        .ifPresent(refusals::addLacking);
  }

  private void report(WantedValue wanted, List<String> values) {
    List<LabelMatcher> matchers =
        positive(wanted.matchers()).stream()
            .filter(each -> values.stream().noneMatch(each::matches))
            .filter(each -> !WantedValue.isPlaceholder(each))
            .toList();
    String name = wanted.constant().orElse("");
    if (values.isEmpty() || matchers.isEmpty()) {
      return;
    }
    if (isInfrastructure(name)) {
      refusals.add("the system does not describe " + name);
    } else {
      List<String> quoted = values.stream().map(each -> '"' + each + '"').toList();
      refusals.addMissing(matchers, "only " + Listing.of(quoted, MAX_LISTED));
    }
  }

  /** The suffixes of names such as those of pods are generated, so only their start counts. */
  private void reportPrefix(WantedValue wanted, List<String> values) {
    List<String> stems = stemsOf(values);
    boolean mayMatch =
        positive(wanted.matchers()).stream()
            .map(each -> each.value().contains("|") ? "" : each.value())
            .map(each -> each.replaceFirst("(?s)([\\w-][?*{]|[^\\w-]).*", ""))
            .allMatch(
                start ->
                    stems.stream()
                        .anyMatch(stem -> start.startsWith(stem) || stem.startsWith(start)));
    if (!mayMatch) {
      report(wanted, stems.stream().map(each -> each + "-...").toList());
    }
  }

  private List<String> stemsOf(List<String> values) {
    return values.stream()
        .map(
            value ->
                services.stream()
                    .filter(each -> value.startsWith(each + "-"))
                    .max(Comparator.comparing(String::length))
                    .orElse(value.split("-", 2)[0]))
        .distinct()
        .toList();
  }

  private List<String> valuesOf(Selection use, List<Source> sources, String label) {
    return known.of(use.metric()).stream()
        .filter(each -> sources.contains(each.source()))
        .map(each -> each.labels().get(label))
        .filter(each -> !each.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** The services that are neither proxies, brokers or probers nor external. */
  private List<String> applications() {
    return services.stream().filter(this::isApplication).toList();
  }

  private boolean isApplication(String service) {
    return services.contains(service) && application.kindOf(service) instanceof Kind.Plain;
  }

  private List<String> servicesIn(String name) {
    return services.stream().filter(each -> containsWords(name, each)).toList();
  }

  private static boolean containsWords(String name, String part) {
    String separators = "[^a-zA-Z0-9]+";
    return ("-" + name.replaceAll(separators, "-") + "-")
        .contains("-" + part.replaceAll(separators, "-") + "-");
  }

  /** Whether a name is that of a program which a description of a system may well leave out. */
  private static boolean isInfrastructure(String name) {
    return LabelKinds.isInfrastructure(name)
        || ScrapeJob.all().stream()
            .filter(each -> !ScrapeJob.ofServices().contains(each))
            .anyMatch(each -> KnownSeries.resembles(name, each));
  }

  private static List<LabelMatcher> positive(List<LabelMatcher> matchers) {
    return matchers.stream().filter(each -> !each.isNegated()).toList();
  }
}
