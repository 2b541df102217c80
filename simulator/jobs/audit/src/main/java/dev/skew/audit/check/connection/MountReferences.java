package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that Prometheus, Alertmanager and the blackbox exporter get the files that they read. */
record MountReferences(Wiring wiring) {

  /** The image, the kubelet or an injected agent provides these. */
  private static final Pattern PROVIDED =
      Pattern.compile("/(etc/(ssl|pki|istio|prom-certs)|vault|(var/)?run/secrets/[^/]+/).*");

  private static final Pattern OF_RULES = Pattern.compile("rule|alert(?!manager)");

  private static final Pattern OTHER_DISCOVERY =
      Pattern.compile("static_configs|(?!file_)\\w+_sd_configs");
  private static final Fact COPIES_EXAMPLE =
      Origin.ASSUMED.says("each deployment copies the example of a Compose override");
  private static final String PROBER = "blackbox-exporter";
  private static final List<Program> PROGRAMS =
      List.of(
          new Program("prometheus", "scrape_configs"),
          new Program("alertmanager", "route"),
          new Program(PROBER, "modules"));

  /** A program, and a key by which to recognize its configuration. */
  private record Program(String name, String key) {}

  Stream<AuditFinding> findings() {
    return PROGRAMS.stream().flatMap(this::check);
  }

  private Stream<AuditFinding> check(Program program) {
    List<Container> containers =
        wiring.containers().stream().filter(each -> each.program().equals(program.name)).toList();
    return Stream.concat(
        containers.stream().flatMap(this::checkSources),
        wiring.repository().documents().stream()
            .filter(each -> each.has(program.key))
            .flatMap(each -> checkConfiguration(each, containers)));
  }

  private Stream<AuditFinding> checkSources(Container container) {
    return container.definitions().get(0).items("volumes").stream()
        .flatMap(volume -> checkSource(volume).stream());
  }

  private Stream<AuditFinding> checkConfiguration(
      ConfigFile configuration, List<Container> containers) {
    List<Container> mounting =
        containers.stream().filter(each -> !each.pathsOf(configuration.id()).isEmpty()).toList();
    if (mounting.stream().anyMatch(each -> each.hasOtherFiles() || !each.isOfficial())) {
      return Stream.empty();
    }
    List<Container> running =
        mounting.stream()
            .filter(each -> each.pathsOf(configuration.id()).contains(pathIn(each)))
            .toList();
    Dependents dependents = new Dependents(wiring);
    if (running.isEmpty()) {
      return mounting.stream()
          .flatMap(
              container ->
                  checkFlag(container, pathIn(container), configuration)
                      .map(
                          each ->
                              each.breaking(
                                  Stream.concat(
                                          dependents.of(configuration).stream(),
                                          dependents.of(container).stream())
                                      .toList()))
                      .stream());
    }
    List<ConfigFile> settings =
        configuration
            .descendants()
            .flatMap(MountReferences::fileSettings)
            .filter(each -> each.text().startsWith("/"))
            .toList();
    return Stream.of(
            settings.stream()
                .filter(setting -> isUnmounted(setting, running))
                .map(
                    setting ->
                        unmounted(setting, Level.WARNING, running.get(0))
                            .breaking(dependents.ofSetting(setting))),
            configuration.items("scrape_configs").stream()
                .flatMap(job -> checkTargetFiles(job, running)),
            Stream.concat(
                    settings.stream(),
                    configuration.items("scrape_configs").stream()
                        .flatMap(job -> targetPatterns(job).stream()))
                .flatMap(setting -> checkExample(setting, running).stream()))
        .flatMap(each -> each);
  }

  /** The example of an override has no effect until a deployment copies it. */
  private static Optional<AuditFinding> checkExample(ConfigFile setting, List<Container> running) {
    List<Mount> mounts =
        running.stream()
            .flatMap(each -> mountsFor(each, FileNames.resolve(pathIn(each), setting.text())))
            .toList();
    if (mounts.isEmpty() || mounts.stream().anyMatch(each -> each.example().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        ConnectionChecks.BROKEN_REFERENCE
            .note(
                setting.origin(),
                "only the example of an override mounts this file in " + running.get(0).name(),
                "make sure that each deployment uses a copy of the example")
            .because(mounts.get(0).example().orElseThrow().says("mounts " + mounts.get(0).target()))
            .because(COPIES_EXAMPLE));
  }

  private static List<ConfigFile> targetPatterns(ConfigFile job) {
    return job.items("file_sd_configs").stream()
        .flatMap(each -> each.itemsOrPlaceholder("files").stream())
        .toList();
  }

  /** Prometheus accepts a missing file of targets silently. A script can still copy one in. */
  private Stream<AuditFinding> checkTargetFiles(ConfigFile job, List<Container> running) {
    List<ConfigFile> patterns = targetPatterns(job);
    List<ConfigFile> missing =
        patterns.stream().filter(each -> isUnmounted(each, running)).toList();
    boolean hasOtherTargets =
        missing.size() < patterns.size()
            || job.hasTemplatedKeys()
            || job.entries().keySet().stream().anyMatch(OTHER_DISCOVERY.asMatchPredicate());
    List<Part> parts =
        wiring.jobs().stream()
            .filter(
                each ->
                    each.origin().equals(job.origin()) && each.name().equals(job.text("job_name")))
            .map(ScrapeConfig::part)
            .toList();
    return missing.stream()
        .map(
            pattern -> {
              boolean isProven =
                  !hasOtherTargets
                      && isInRepository(pattern)
                      && wiring.scripts().to(FileNames.last(pattern.text())).isEmpty();
              return unmounted(pattern, isProven ? Level.ERROR : Level.WARNING, running.get(0))
                  .breaking(parts);
            });
  }

  private boolean isInRepository(ConfigFile pattern) {
    Predicate<String> isBeside = FileNames.glob(FileNames.resolve(pattern.id(), pattern.text()));
    Predicate<String> fits = FileNames.glob(FileNames.lastTwo(pattern.text()));
    return wiring.repository().files().keySet().stream()
        .anyMatch(name -> isBeside.test(name) || fits.test(FileNames.lastTwo(name)));
  }

  private static String pathIn(Container container) {
    return container.program().equals(PROBER)
        ? container.option("--config.file").orElse("/etc/blackbox_exporter/config.yml")
        : container.configurationPath();
  }

  /** The servers, routings and rules in a file or below a directory. */
  private List<Part> partsAt(String path) {
    return Stream.of(
            wiring.servers().stream().map(PrometheusServer::part),
            wiring.routers().stream().map(Router::part),
            wiring.units().stream().map(RuleUnit::part))
        .flatMap(each -> each)
        .filter(each -> (each.origin().source() + "/").startsWith(path + "/"))
        .toList();
  }

  private Optional<AuditFinding> checkFlag(
      Container container, String path, ConfigFile configuration) {
    if (!path.startsWith("/") || Placeholders.areIn(path) || !container.isKnownAt(path)) {
      return Optional.empty();
    }
    Stream<String> ids =
        Stream.concat(
            wiring.repository().files().keySet().stream(),
            wiring.repository().documents().stream().map(ConfigFile::id));
    boolean mayExist =
        ids.flatMap(id -> container.pathsOf(id).stream())
            .anyMatch(each -> each.startsWith(path) || FileNames.rendered(each).equals(path));
    if (mayExist) {
      return Optional.empty();
    }
    String mounted = container.pathsOf(configuration.id()).get(0);
    boolean isInHostDirectory =
        container.network().isPresent() && !container.mountsAt(path).isEmpty();
    Optional<Fact> generator =
        isInHostDirectory ? wiring.scripts().to(FileNames.last(path)) : Optional.empty();
    if (isInHostDirectory
        && !Spellings.isMisspelling(path, mounted)
        && FileNames.last(mounted).matches(".*[._-].*\\..*")) {
      generator = Optional.of(Origin.ASSUMED.says("nobody copies this variant to that name"));
    }
    return Optional.of(
        ConnectionChecks.BROKEN_REFERENCE
            .warning(
                container.origin(),
                "%s reads %s, where no configuration is mounted".formatted(container.name(), path),
                "make --config.file and the mount agree")
            .because(configuration.origin().says("is mounted at " + mounted))
            .unless(generator));
  }

  private static Stream<ConfigFile> fileSettings(ConfigFile section) {
    return section.entries().entrySet().stream()
        .filter(each -> each.getKey().endsWith("_file") && !each.getKey().endsWith("log_file"))
        .map(Map.Entry::getValue);
  }

  /** A relative path starts at the directory of the configuration. */
  private static boolean isUnmounted(ConfigFile setting, List<Container> running) {
    return Placeholders.isLiteral(setting.text())
        && running.stream()
            .noneMatch(
                each -> {
                  String path = FileNames.resolve(pathIn(each), setting.text());
                  return PROVIDED.matcher(path).matches() || mayHave(each, path);
                });
  }

  private static AuditFinding unmounted(ConfigFile setting, Level level, Container container) {
    List<String> targets = container.mounts().stream().map(Mount::target).toList();
    return ConnectionChecks.BROKEN_REFERENCE
        .at(
            setting.origin(),
            level,
            container.name() + " has no mount for this file",
            "mount the file, or correct the path")
        .because(container.origin().says("mounts " + Listing.of(targets, 6)));
  }

  private static boolean mayHave(Container container, String path) {
    Stream<String> secrets =
        container.definitions().stream()
            .flatMap(each -> each.items("secrets").stream())
            .map(each -> each.part("target").or(() -> each.part("source")).orElse(each).text())
            .map(name -> FileNames.resolve("/run/secrets/", name));
    return mountsFor(container, path).findAny().isPresent() || secrets.anyMatch(mayMatch(path));
  }

  /** The mounts that contain a path, and those that it may match as a pattern. */
  private static Stream<Mount> mountsFor(Container container, String path) {
    Predicate<String> mayMatch = mayMatch(path);
    return Stream.concat(
        container.mountsAt(path).stream(),
        container.mounts().stream().filter(each -> mayMatch.test(each.target())));
  }

  private static Predicate<String> mayMatch(String pattern) {
    return FileNames.glob(pattern).or(Placeholders::areIn);
  }

  /** Docker mounts an empty directory for a source that does not exist. */
  private Optional<AuditFinding> checkSource(ConfigFile volume) {
    String written = volume.has("source") ? volume.text("source") : volume.text().split(":", -1)[0];
    String source = FileNames.resolve(volume.id(), written);
    Repository repository = wiring.repository();
    if (!written.startsWith(".") || Placeholders.areIn(written) || repository.exists(source)) {
      return Optional.empty();
    }
    List<String> names =
        Stream.concat(repository.files().keySet().stream(), repository.skipped().stream()).toList();
    if (names.stream().anyMatch(name -> isTemplateOf(source, name))) {
      return Optional.empty();
    }
    Stream<String> configurations =
        repository.documents().stream()
            .filter(each -> !each.subjects().contains(Subject.DEPLOYMENT))
            .map(ConfigFile::id)
            .filter(id -> !Mount.isEmbedded(id));
    return configurations
        .flatMap(id -> Stream.of(id, FileNames.resolve(id, ".")))
        .filter(name -> resembles(source, name))
        .findFirst()
        .map(
            meant ->
                ConnectionChecks.BROKEN_REFERENCE
                    .warning(
                        volume.origin(),
                        "the source " + written + " does not exist, but " + meant + " does",
                        "correct the path")
                    .unless(
                        Spellings.isMisspelling(source, meant)
                            ? Optional.empty()
                            : wiring.scripts().to(FileNames.last(source)))
                    .breaking(partsAt(meant)));
  }

  private static boolean isTemplateOf(String source, String name) {
    return name.startsWith(source + ".")
        || FileNames.rendered(name).replaceFirst("[._-](example|sample)", "").equals(source);
  }

  /** A slip, or a file that has moved or was renamed, and that nothing else mounts. */
  private boolean resembles(String source, String name) {
    if (Spellings.isMisspelling(source, name)) {
      return true;
    }
    boolean isMoved = FileNames.last(source).equals(FileNames.last(name));
    boolean isRenamed =
        FileNames.directory(source).equals(FileNames.directory(name))
            && Stream.of(source, name).map(FileNames::last).allMatch(OF_RULES.asPredicate());
    return source.matches(".*\\.ya?ml")
        && (isMoved || isRenamed)
        && wiring.containers().stream()
            .filter(Container::isOfficial)
            .allMatch(each -> each.pathsOf(name).isEmpty());
  }
}
