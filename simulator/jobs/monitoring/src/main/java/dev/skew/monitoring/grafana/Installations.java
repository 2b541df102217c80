package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the Grafanas of a repository, and which provisioning files each of them reads. */
final class Installations {
  private static final String CONFIGURATION = "/etc/grafana/grafana.ini";
  private static final Conclusion PRESUMED =
      Conclusion.yes(
          Origin.ASSUMED.says(
              "your deployment puts Grafana's provisioning files into its provisioning directory"));
  private static final Fact NO_MANUAL_SETTINGS =
      Origin.ASSUMED.says(
          "nobody has added data sources, contact points or policies through Grafana's UI or API");

  private final Deployment deployment;
  private final Repository repository;
  private final List<ConfigFile> ruleFiles;
  private final List<ConfigFile> documents;

  Installations(Deployment deployment, List<ConfigFile> ruleFiles) {
    this.deployment = deployment;
    this.repository = deployment.repository();
    this.ruleFiles = ruleFiles.stream().filter(file -> hasProvisioningSuffix(file.id())).toList();
    this.documents =
        repository.documents().stream()
            .filter(
                file ->
                    Stream.of("groups", "contactPoints", "policies", "muteTimes", "datasources")
                        .anyMatch(key -> !file.items(key).isEmpty()))
            .toList();
  }

  /** Each rule file is in at least one, which need not be provisioned with it. */
  List<Installation> all() {
    if (ruleFiles.isEmpty()) {
      return List.of();
    }
    List<Container> containers =
        deployment.containers().stream().filter(Installations::isGrafana).toList();
    List<Installation> all = new ArrayList<>(containers.stream().map(this::inContainer).toList());
    all.addAll(new GrafanaCharts(deployment, documents).installations());
    Set<Origin> placed = new TreeSet<>();
    all.forEach(each -> each.alerting().forEach(file -> placed.add(file.origin())));
    Map<String, List<ConfigFile>> byDirectory = new TreeMap<>();
    for (ConfigFile file : ruleFiles) {
      if (!placed.contains(file.origin())) {
        byDirectory
            .computeIfAbsent(FileNames.directory(file.origin().source()), key -> new ArrayList<>())
            .add(file);
      }
    }
    byDirectory.values().forEach(files -> all.add(unplaced(files, containers)));
    return all.stream().filter(each -> !each.rules().isEmpty()).toList();
  }

  private static boolean isGrafana(Container container) {
    return container.program().matches("(.*[-_])?grafana(-oss|-enterprise)?")
        || (container.workload().isEmpty() && container.name().equals("grafana"))
        || !Environment.of(container, false).stated("GF_PATHS_PROVISIONING").isEmpty();
  }

  /** Whether neither an image nor a script adds files or settings. */
  private static boolean isUnmodified(Container container) {
    return container.image().matches("(.*/)?grafana/[^/]+")
        && !container.hasOtherFiles()
        && !container.hasSetting("build")
        && container.arguments().isEmpty();
  }

  private static String directory(Container container, String kind) {
    String root = Environment.of(container, false).stated("GF_PATHS_PROVISIONING");
    return FileNames.resolve(
            "/", (root.isEmpty() ? "/etc/grafana/provisioning" : root) + "/" + kind)
        + "/";
  }

  private static boolean showsAllOf(Container container, String kind) {
    String directory = directory(container, kind);
    Stream<Mount> inside =
        container.mounts().stream()
            .filter(
                each -> each.target().startsWith(directory) || Placeholders.areIn(each.target()));
    return isUnmodified(container)
        && !Placeholders.areIn(directory)
        && Stream.concat(container.mountsAt(directory).stream(), inside)
            .allMatch(each -> each.source().isPresent());
  }

  /** Grafana does not search subdirectories. A template counts as the file that it becomes. */
  private static boolean reads(Container container, String kind, String id) {
    return container.pathsOf(id).stream()
        .map(FileNames::rendered)
        .anyMatch(
            path ->
                FileNames.directory(path).equals(directory(container, kind))
                    && hasProvisioningSuffix(path));
  }

  private static boolean hasProvisioningSuffix(String name) {
    return FileNames.rendered(name).matches(".*\\.(ya?ml|json)");
  }

  private List<ConfigFile> mounted(Container container, String kind) {
    return documents.stream().filter(file -> reads(container, kind, file.id())).toList();
  }

  private Installation inContainer(Container container) {
    Origin origin = container.origin();
    List<ConfigFile> alerting = mounted(container, "alerting");
    boolean isPresumed = alerting.isEmpty() && !showsAllOf(container, "alerting");
    if (isPresumed) {
      alerting = withRouting(nearest(origin, ruleFiles));
    }
    List<ConfigFile> dataSources = mounted(container, "datasources");
    if (dataSources.isEmpty() && !showsAllOf(container, "datasources")) {
      dataSources = nearestWith("datasources", origin);
    }
    boolean hasAllVariables = isUnmodified(container) && container.workload().isEmpty();
    // The variables in a file that the deployment renders are not for Grafana.
    boolean isRendered =
        isPresumed
            || Stream.concat(alerting.stream(), dataSources.stream()).anyMatch(this::mayBeRendered);
    return new Installation(
        origin,
        Optional.of(container),
        Environment.of(container, hasAllVariables && !isRendered),
        alerting,
        dataSources,
        isPresumed
            ? PRESUMED
            : Conclusion.yes(
                origin.says(container.name() + " reads " + directory(container, "alerting"))),
        hasNothingElse(container),
        sendsMail(container, Environment.of(container, hasAllVariables)));
  }

  private boolean mayBeRendered(ConfigFile file) {
    return Mount.isEmbedded(file.id())
        || !FileNames.rendered(file.id()).equals(file.id())
        || deployment.scripts().to(FileNames.last(file.id())).isPresent();
  }

  private static Answer sendsMail(Container container, Environment environment) {
    String setting = environment.expand("$GF_SMTP_ENABLED");
    if (Placeholders.areIn(setting)) {
      return Answer.UNKNOWN;
    }
    boolean hasOwnFile =
        !container.mountsAt(CONFIGURATION).isEmpty()
            || !environment.stated("GF_PATHS_CONFIG").isEmpty()
            || container.mounts().stream().anyMatch(each -> each.target().endsWith(".ini"));
    return setting.isEmpty() && hasOwnFile
        ? Answer.UNKNOWN
        : Answer.of(setting.matches("(?i)true|t|1|yes|y|on"));
  }

  private Conclusion hasNothingElse(Container container) {
    boolean hasUnreadFile =
        repository.unread().stream().anyMatch(each -> mayProvision(each, container));
    if (hasUnreadFile
        || !showsAllOf(container, "alerting")
        || !showsAllOf(container, "datasources")) {
      return mayHaveOtherFiles(container.origin());
    }
    Optional<Fact> apiCall = deployment.scripts().to("contact-points");
    if (apiCall.isPresent()) {
      return Conclusion.unknown(Doubt.OUTSIDE_SETTINGS, apiCall.get());
    }
    boolean keepsDatabase =
        !container.mountsAt("/var/lib/grafana/grafana.db").isEmpty()
            || Environment.of(container, /* isComplete= */ false).variables().keySet().stream()
                .anyMatch(name -> name.matches("GF_DATABASE_.*|GF_PATHS_DATA"));
    return keepsDatabase
        ? Conclusion.yes(NO_MANUAL_SETTINGS)
        : Conclusion.yes(
            container.origin().says("has no volume that keeps what is added through the UI"));
  }

  /** The template of a Helm chart cannot reach a service of Compose. */
  private boolean mayProvision(UnreadFile file, Container container) {
    if (file.cause() == UnreadFile.Cause.UNREADABLE && !container.pathsOf(file.id()).isEmpty()) {
      return true;
    }
    boolean isOfChart = FileNames.chartOf(file.id()).filter(repository::exists).isPresent();
    return file.subjects().contains(Subject.GRAFANA)
        && (!isOfChart || container.workload().isPresent());
  }

  private static Conclusion mayHaveOtherFiles(Origin place) {
    return Conclusion.unknown(
        Doubt.OUTSIDE_SETTINGS, place.says("Grafana can have further provisioning files"));
  }

  /** Stands for the Grafana of the rule files of one directory, which no known Grafana reads. */
  private Installation unplaced(List<ConfigFile> files, List<Container> containers) {
    ConfigFile first = files.get(0);
    Optional<Container> nearest =
        FileNames.nearest(first.origin().source(), containers, each -> each.origin().source())
            .stream()
            .findFirst();
    Conclusion isProvisioned =
        nearest
            .map(container -> isReadAnyway(first, container))
            .or(() -> new GrafanaCharts(deployment, documents).missedBySidecar(first))
            .orElse(PRESUMED);
    return new Installation(
        first.origin(),
        Optional.empty(),
        Environment.UNKNOWN,
        withRouting(files),
        nearestWith("datasources", first.origin()),
        isProvisioned,
        mayHaveOtherFiles(first.origin()),
        Answer.UNKNOWN);
  }

  /**
   * A file that is not kept with the mounted ones can be for another Grafana, or for import by
   * hand.
   */
  private Conclusion isReadAnyway(ConfigFile file, Container container) {
    List<String> paths = container.pathsOf(file.id());
    Fact mount =
        container
            .origin()
            .says(
                "%s reads only the files directly in %s, and %s"
                    .formatted(
                        container.name(),
                        directory(container, "alerting"),
                        paths.isEmpty()
                            ? "does not mount this one"
                            : "mounts this one at " + paths.get(0)));
    String root = FileNames.directory(FileNames.resolve(file.id(), "."));
    boolean isBesideMounts =
        FileNames.directory(file.id()).equals(root + "alerting/")
            && container.mounts().stream()
                .flatMap(each -> each.source().stream())
                .anyMatch(source -> source.startsWith(root));
    boolean isMeant = !paths.isEmpty() || isBesideMounts;
    return isMeant
            && showsAllOf(container, "alerting")
            && deployment.scripts().to(FileNames.last(file.id())).isEmpty()
        ? Conclusion.no(mount)
        : Conclusion.unknown(Doubt.UNPLACED_FILE, mount);
  }

  private List<ConfigFile> withRouting(List<ConfigFile> rules) {
    Stream<ConfigFile> routing =
        Stream.of("contactPoints", "policies", "muteTimes")
            .flatMap(key -> nearestWith(key, rules.get(0).origin()).stream())
            .filter(file -> !file.has("groups"));
    return Stream.concat(rules.stream(), routing).distinct().toList();
  }

  private List<ConfigFile> nearestWith(String key, Origin place) {
    return nearest(place, documents.stream().filter(file -> file.has(key)).toList());
  }

  private static List<ConfigFile> nearest(Origin place, List<ConfigFile> files) {
    return FileNames.nearest(place.source(), files, each -> each.origin().source());
  }
}
