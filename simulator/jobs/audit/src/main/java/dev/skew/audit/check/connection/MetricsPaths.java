package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Vocabulary;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the path and the scheme of a job with what the files say about one of its targets. */
record MetricsPaths(Wiring wiring) {
  private static final String USUAL = "/metrics";
  private static final String ACTUATOR = "/actuator/prometheus";
  private static final Vocabulary PATHS =
      new Vocabulary(List.of(USUAL, ACTUATOR, "/probe", "/federate"));
  private static final Pattern OF_EXPORTERS =
      Pattern.compile("/(metrics|probe|scrape\\w*|federate)");
  private static final Pattern CHANGES_ENDPOINT =
      Pattern.compile(
          "(?i)telemetry.path|prometheus_endpoint|url_base|route.prefix|external.url|web.config|tls");

  Optional<AuditFinding> checkListed(ScrapeConfig job, Target target) {
    if (job.settings().isEmpty() || target.address().isEmpty() || target.workload().isPresent()) {
      return Optional.empty();
    }
    List<Container> containers = wiring.hosts().of(target);
    if (containers.isEmpty()
        || containers.stream().anyMatch(each -> KnownExporter.in(each).isEmpty())) {
      return checkPath(
          job,
          job.path(),
          containers.stream().flatMap(each -> each.definitions().stream()).toList());
    }
    return containers.stream().anyMatch(MetricsPaths::mayChangeEndpoint)
        ? Optional.empty()
        : checkExporter(job, job.settings().get(), containers.get(0));
  }

  private static boolean mayChangeEndpoint(Container container) {
    return container.hasOtherFiles()
        || container.definitions().stream()
            .flatMap(ConfigFile::descendants)
            .flatMap(
                each -> Stream.concat(Stream.of(each.text()), each.entries().keySet().stream()))
            .anyMatch(CHANGES_ENDPOINT.asPredicate());
  }

  private static Optional<AuditFinding> checkExporter(
      ScrapeConfig job, ConfigFile settings, Container exporter) {
    Fact defaults =
        exporter.origin().says("runs " + exporter.program() + " with its default endpoint");
    if (!Placeholders.areIn(job.path())
        && !OF_EXPORTERS.matcher(normalized(job.path())).matches()) {
      String meant = settings.has("params", "module") ? "/probe" : USUAL;
      return Optional.of(wrongPath(job, job.path(), meant).because(defaults));
    }
    return settings
        .part("scheme")
        .filter(scheme -> scheme.text().equals("https"))
        .map(
            scheme ->
                ConnectionChecks.WRONG_PATH
                    .warning(
                        scheme.origin(),
                        exporter.name() + " does not serve HTTPS",
                        "use the scheme http")
                    .because(defaults));
  }

  /** With several ports, an annotation or a health check can describe another one. */
  Optional<AuditFinding> checkDiscovered(ScrapeConfig job, Sighting sighting) {
    String path = sighting.path();
    List<Manifest> workloads =
        wiring.cluster().workloadsOf(sighting.object()).stream()
            .filter(each -> each.containerPorts().size() == 1)
            .toList();
    Optional<ConfigFile> annotated =
        workloads.stream()
            .flatMap(
                each ->
                    each.template().part("metadata", "annotations", "prometheus.io/path").stream())
            .findFirst();
    boolean isProbe =
        sighting.target().flatMap(Target::probedUrl).isPresent() || path.equals("/probe");
    return annotated
        .filter(
            stated ->
                !isProbe
                    && !path.isEmpty()
                    && !Placeholders.areIn(stated.text() + path)
                    && !normalized(stated.text()).equals(normalized(path)))
        .map(
            stated ->
                wrongPath(job, path, stated.text())
                    .because(stated.origin().says("states the path of its metrics")))
        .or(
            () ->
                checkPath(
                    job,
                    path,
                    workloads.stream().flatMap(each -> each.containers().stream()).toList()));
  }

  private Optional<AuditFinding> checkPath(
      ScrapeConfig job, String path, List<ConfigFile> definitions) {
    if (!Placeholders.isLiteral(path)) {
      return Optional.empty();
    }
    String plain = normalized(path);
    return PATHS
        .correct(plain)
        .filter(each -> plain.matches("(/[a-zA-Z]+)+") && !plain.endsWith("z"))
        .map(meant -> wrongPath(job, path, meant))
        .or(() -> checkActuator(job, path, definitions));
  }

  /** A health check under {@code /actuator} shows a Spring Boot application. */
  private Optional<AuditFinding> checkActuator(
      ScrapeConfig job, String path, List<ConfigFile> definitions) {
    if (!List.of(USUAL, "/prometheus", "/actuator/metrics", "/actuator/health")
            .contains(normalized(path))
        || definitions.stream().anyMatch(each -> each.mentions("javaagent"))) {
      return Optional.empty();
    }
    return definitions.stream()
        .filter(each -> each.mentions("/actuator/health"))
        .findFirst()
        .map(
            each ->
                wrongPath(job, path, ACTUATOR)
                    .because(each.origin().says("has the health check of Spring Boot Actuator"))
                    .unless(wiring.references().to("path-mapping")));
  }

  private static String normalized(String path) {
    return FileNames.resolve("/", path);
  }

  private static AuditFinding wrongPath(ScrapeConfig job, String path, String meant) {
    return ConnectionChecks.WRONG_PATH.warning(
        job.origin(),
        "the job %s scrapes %s instead of %s".formatted(job.name(), path, meant),
        "use the path " + meant);
  }
}
