package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.KubernetesDiscovery;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.ScrapeConfigReader;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads each {@code prometheus.yml} of a repository, once for each container that runs it. */
public record PrometheusFiles(
    Deployment deployment,
    List<RuleUnit> units,
    KubernetesDiscovery discovery,
    List<Objection> objections) {

  /** The flags and features with which Prometheus accepts pushed series. */
  private static final List<String> RECEIVERS =
      List.of(
          "--web.enable-remote-write-receiver",
          "--web.enable-otlp-receiver",
          "remote-write-receiver",
          "otlp-write-receiver");

  /**
   * Promtail also has {@code scrape_configs}, and the tests of promtool have {@code rule_files}.
   */
  static boolean isConfiguration(ConfigFile file) {
    return file.subjects().contains(Subject.PROMETHEUS)
        && Stream.of("scrape_configs", "scrape_config_files", "rule_files").anyMatch(file::has)
        && Stream.of("tests", "clients", "client", "positions", "server").noneMatch(file::has);
  }

  public List<PrometheusServer> servers() {
    List<ConfigFile> configs =
        deployment.repository().documents().stream()
            .filter(PrometheusFiles::isConfiguration)
            .toList();
    Map<String, String> sources = ServerFiles.sourcesIn(deployment.repository());
    List<ServerFiles> candidates = new ArrayList<>();
    for (ConfigFile config : configs) {
      List<Container> mounting =
          deployment.containers().stream()
              .filter(each -> !each.pathsOf(config.id()).isEmpty())
              .toList();
      List<Container> running =
          mounting.stream().filter(each -> runs(each, config, configs)).toList();
      running.forEach(
          each -> candidates.add(new ServerFiles(deployment, sources, config, Optional.of(each))));
      boolean isForAgent =
          mounting.stream().anyMatch(each -> each.program().matches("vmagent|victoria-metrics"));
      if (running.isEmpty() && !isForAgent) {
        candidates.add(new ServerFiles(deployment, sources, config, Optional.empty()));
      }
    }
    Set<Origin> included =
        candidates.stream()
            .flatMap(each -> jobFiles(each).stream())
            .filter(each -> !each.has("scrape_config_files"))
            .map(ConfigFile::origin)
            .collect(Collectors.toSet()); // never iterated
    return candidates.stream()
        .filter(each -> !included.contains(each.config().origin()))
        .map(each -> server(each, doubtOfUse(each, candidates)))
        .toList();
  }

  /**
   * If nothing is mounted where the server reads, a template or a script can put the file there.
   */
  private static boolean runs(Container container, ConfigFile config, List<ConfigFile> all) {
    if (!container.program().equals("prometheus")) {
      return false;
    }
    String place = container.configurationPath();
    List<String> paths = container.pathsOf(config.id());
    boolean mayBeRendered =
        paths.stream().map(FileNames::rendered).anyMatch(place::equals) || container.runsScript();
    return paths.contains(place)
        || (mayBeRendered
            && all.stream().noneMatch(each -> container.pathsOf(each.id()).contains(place)));
  }

  /** Why a configuration can be a leftover, a fragment, or that of another scraper. */
  private static Optional<Fact> doubtOfUse(ServerFiles files, List<ServerFiles> all) {
    ConfigFile config = files.config();
    String directory = FileNames.directory(config.id());
    boolean isSpare =
        all.stream()
            .anyMatch(
                each ->
                    each.container().isPresent()
                        && FileNames.directory(each.config().id()).equals(directory));
    boolean isOnlyScraper = all.size() > 1 && !config.has("rule_files") && !config.has("alerting");
    return files.container().isEmpty() && (isSpare || isOnlyScraper)
        ? Optional.of(config.origin().says("no Prometheus is known to run this configuration"))
        : Optional.empty();
  }

  private static List<ConfigFile> jobFiles(ServerFiles files) {
    return files.config().items("scrape_config_files").stream()
        .flatMap(each -> files.read(each).stream())
        .toList();
  }

  private PrometheusServer server(ServerFiles files, Optional<Fact> doubtOfUse) {
    ConfigFile config = files.config();
    List<ConfigFile> jobFiles = jobFiles(files);
    List<ConfigFile> entries =
        Stream.concat(Stream.of(config), jobFiles.stream())
            .flatMap(each -> each.itemsOrPlaceholder("scrape_configs").stream())
            .toList();
    Optional<Long> intervalMillis = ConfigValidator.defaultIntervalMillis(config);
    List<ScrapeConfig> jobs =
        entries.stream()
            .filter(job -> !job.text("job_name").isEmpty())
            .map(job -> ScrapeConfigReader.read(job, intervalMillis, discovery, files::targets))
            .toList();
    boolean hasUnknownJobs =
        jobs.size() < entries.size()
            || config.hasTemplatedKeys()
            || !config.itemsOrPlaceholder("scrape_config_files").stream()
                .allMatch(files::isComplete);
    PrometheusServer server =
        new PrometheusServer(
            config.origin(),
            RulePatterns.read(files, units),
            jobs,
            hasUnknownJobs,
            otherSources(config, files.container()),
            alerting(config),
            files.container(),
            files.container().flatMap(Container::version));
    new Startup(server, files, deployment.repository(), units)
        .objections(jobFiles)
        .forEach(each -> objections.add(each.unless(doubtOfUse)));
    jobs.forEach(
        job -> job.settings().ifPresent(settings -> rejectTargets(job, settings, doubtOfUse)));
    jobs.stream()
        .flatMap(job -> new TargetFileRules(files, job).objections())
        .forEach(each -> objections.add(each.unless(doubtOfUse)));
    return server;
  }

  /** If relabeling leaves a path in an address, Prometheus starts, but without that target. */
  private void rejectTargets(ScrapeConfig job, ConfigFile settings, Optional<Fact> doubtOfUse) {
    List<ConfigFile> steps = settings.items("relabel_configs");
    boolean isProbe =
        settings.has("params")
            || job.targets().stream().anyMatch(each -> each.probedUrl().isPresent());
    if (steps.isEmpty() || isProbe || Relabeling.read(steps).mayWrite(Target.ADDRESS)) {
      return;
    }
    for (ConfigFile address : DiscoveryRules.targetsWithPath(settings)) {
      List<Part> targets =
          job.targets().stream()
              .filter(
                  each ->
                      each.origin().equals(address.origin())
                          && each.address().equals(Address.parse(address.text())))
              .map(Target::part)
              .toList();
      if (!targets.isEmpty()) {
        objections.add(
            Objection.Kind.REFUSED
                .at(
                    address.origin(),
                    "Prometheus does not scrape a target with a scheme or a path",
                    "write only HOST:PORT, and move the rest to scheme and metrics_path")
                .against(targets)
                .unless(doubtOfUse));
      }
    }
  }

  private List<Fact> otherSources(ConfigFile config, Optional<Container> container) {
    List<Fact> sources = new ArrayList<>();
    for (String key : List.of("remote_read", "otlp")) {
      config
          .part(key)
          .ifPresent(each -> sources.add(each.origin().says("series can also come from " + key)));
    }
    container.map(List::of).orElse(deployment.containers()).stream()
        .filter(
            each ->
                each.arguments().stream()
                    .anyMatch(word -> RECEIVERS.stream().anyMatch(word::contains)))
        .forEach(
            each -> sources.add(each.origin().says(each.name() + " also accepts pushed series")));
    if (container.isEmpty() || container.get().hasOtherFiles()) {
      RECEIVERS.forEach(flag -> deployment.references().to(flag).ifPresent(sources::add));
    }
    if (!FileNames.rendered(config.id()).equals(config.id())) {
      deployment
          .scripts()
          .to(FileNames.last(config.id()))
          .filter(use -> use.origin().source().endsWith(".sh"))
          .ifPresent(
              use -> sources.add(use.origin().says("renders the configuration, and can add jobs")));
    }
    return sources;
  }

  public static PrometheusServer.Alerting alerting(ConfigFile config) {
    List<Target> targets =
        config.items("alerting", "alertmanagers").stream()
            .filter(each -> each.root().isMap())
            .flatMap(each -> ScrapeConfigReader.targets(each, PartialLabels.NONE).stream())
            .toList();
    Conclusion isConfigured;
    if (!targets.isEmpty()) {
      isConfigured = Conclusion.yes(targets.get(0).origin().says("names an Alertmanager"));
    } else if (config.hasTemplatedKeys()
        || config.part("alerting").filter(ConfigFile::hasPlaceholders).isPresent()) {
      isConfigured = Conclusion.unknown(Doubt.TEMPLATED_VALUE);
    } else {
      isConfigured =
          Conclusion.no(
              config
                  .originAt("alerting")
                  .says(
                      config.has("alerting")
                          ? "alerting has no target"
                          : "has no alerting section"));
    }
    return new PrometheusServer.Alerting(
        isConfigured, targets, config.labels("global", "external_labels"), alertRelabeling(config));
  }

  /** Each Alertmanager can have further steps. With several, their result is not followed. */
  private static Relabeling alertRelabeling(ConfigFile config) {
    List<ConfigFile> alertmanagers = config.items("alerting", "alertmanagers");
    List<ConfigFile> own =
        alertmanagers.stream()
            .flatMap(each -> each.items("alert_relabel_configs").stream())
            .toList();
    return alertmanagers.size() > 1 && !own.isEmpty()
        ? Relabeling.unknown(own.get(0).origin())
        : Relabeling.read(
            Stream.concat(
                    config.itemsOrPlaceholder("alerting", "alert_relabel_configs").stream(),
                    own.stream())
                .toList());
  }
}
