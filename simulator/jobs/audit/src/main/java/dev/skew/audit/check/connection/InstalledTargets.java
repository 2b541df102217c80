package dev.skew.audit.check.connection;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.AnsibleTasks;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the files of targets that Ansible installs where {@code file_sd_configs} misses them. */
record InstalledTargets(Wiring wiring) {

  /** An entry of {@code files}, with its absolute path. */
  private record Wanted(String path, Origin origin, ScrapeConfig job) {}

  Stream<AuditFinding> findings() {
    List<PrometheusServer> servers =
        wiring.servers().stream().filter(each -> each.rules() instanceof RulePatterns).toList();
    List<Wanted> patterns = servers.stream().flatMap(this::patternsOf).toList();
    if (patterns.isEmpty()
        || patterns.stream().anyMatch(each -> Placeholders.areIn(each.path))
        || servers.stream().anyMatch(PrometheusServer::hasUnknownJobs)) {
      return Stream.empty();
    }
    return tasks().sources().stream().flatMap(source -> check(source, patterns).stream());
  }

  private AnsibleTasks tasks() {
    return wiring.deployment().tasks();
  }

  private Stream<Wanted> patternsOf(PrometheusServer server) {
    Optional<String> home =
        server
            .container()
            .map(Container::configurationPath)
            .or(() -> hostPathsOf(server.origin().source()).findFirst());
    List<Wanted> patterns = new ArrayList<>();
    for (ScrapeConfig job : server.jobs()) {
      job.settings().stream()
          .flatMap(settings -> settings.items("file_sd_configs").stream())
          .flatMap(discovery -> discovery.itemsOrPlaceholder("files").stream())
          .map(
              each ->
                  new Wanted(FileNames.resolve(home.orElse(""), each.text()), each.origin(), job))
          .forEach(patterns::add);
    }
    return patterns.stream();
  }

  private Stream<String> hostPathsOf(String source) {
    return tasks().installing(source).stream().flatMap(task -> task.path().stream());
  }

  /** Only a file in the directory of a pattern is evidently meant for it. */
  private Optional<AuditFinding> check(String source, List<Wanted> patterns) {
    List<String> paths =
        Stream.concat(
                hostPathsOf(source),
                wiring.servers().stream()
                    .flatMap(server -> server.container().stream())
                    .flatMap(container -> container.pathsOf(source).stream()))
            .toList();
    if (patterns.stream().anyMatch(each -> paths.stream().anyMatch(path -> mayMatch(each, path)))) {
      return Optional.empty();
    }
    List<String> directories = paths.stream().map(FileNames::directory).toList();
    return patterns.stream()
        .filter(each -> directories.contains(FileNames.directory(each.path)))
        .findFirst()
        .filter(any -> listsTargets(source))
        .map(
            pattern ->
                ConnectionChecks.BROKEN_REFERENCE
                    .warning(
                        tasks().installing(source).get(0).origin(),
                        "no job reads the targets that this task installs at " + paths.get(0),
                        "make the destination and file_sd_configs agree")
                    .because(pattern.origin().says("file_sd_configs has " + pattern.path))
                    .breaking(pattern.job.part()));
  }

  /** Of a name with a placeholder, only the extension is known. */
  private static boolean mayMatch(Wanted pattern, String path) {
    return Placeholders.areIn(path)
        ? pattern.path.endsWith("*") || pattern.path.endsWith(path.replaceFirst(".*\\.", "."))
        : FileNames.glob(pattern.path).test(path);
  }

  private boolean listsTargets(String source) {
    return tasks().parse(source).stream()
        .flatMap(document -> document.items().stream())
        .anyMatch(group -> group.has("targets"));
  }
}
