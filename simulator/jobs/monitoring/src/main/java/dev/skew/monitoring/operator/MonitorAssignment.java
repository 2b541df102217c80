package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives each monitor to the servers that run it. One that none runs stays, inactive, with those
 * that come closest, so that the alerts that need its targets can be found.
 */
final class MonitorAssignment {

  private final Deployment deployment;
  private final MonitorJobs jobs;
  private final List<Objection> objections;
  private final List<Manifest> resources;
  private final Optional<Fact> otherScraper;

  /** What one server makes of a monitor. */
  private record Decision(
      OperatorSelection server, Conclusion isSelected, List<Objection> objections) {
    boolean mayRun() {
      return isSelected.isPossible() && isAccepted(objections).isPossible();
    }
  }

  /** A monitor as a server has it. */
  record Assigned(Manifest server, Monitor monitor) {}

  MonitorAssignment(Deployment deployment, MonitorJobs jobs, List<Objection> objections) {
    this.deployment = deployment;
    this.jobs = jobs;
    this.objections = objections;
    this.resources =
        deployment.objects("ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig").stream()
            .filter(
                each ->
                    !each.file().has("apiVersion")
                        || each.file().text("apiVersion").startsWith("monitoring.coreos.com/"))
            .toList();
    this.otherScraper = Operator.otherScraper(deployment.repository());
  }

  /** The monitors under a server of which nothing is known. */
  List<Monitor> toUnknownServer() {
    List<Monitor> monitors = new ArrayList<>();
    for (Manifest resource : resources) {
      ConfigFile server =
          ConfigTree.emptyMap(resource.file().origin())
              .with("scrapeInterval", "<INTERVAL>")
              .toFile(resource.file());
      monitors.add(
          compile(
              resource,
              server,
              Conclusion.yes(OperatorSelection.HAS_SELECTED_LABELS),
              validate(resource, Optional.empty())));
    }
    return monitors;
  }

  List<Assigned> to(List<OperatorSelection> servers) {
    List<Assigned> assigned = new ArrayList<>();
    for (Manifest resource : resources) {
      for (Decision each :
          closest(
              concerned(servers, resource).stream()
                  .map(server -> decide(server, resource))
                  .toList())) {
        assigned.add(
            new Assigned(
                each.server.manifest(),
                compile(resource, each.server.spec(), each.isSelected, each.objections)));
      }
    }
    return assigned;
  }

  /** A release with a server of its own is taken to be alone in its cluster. */
  private static List<OperatorSelection> concerned(
      List<OperatorSelection> servers, Manifest resource) {
    List<OperatorSelection> own =
        servers.stream()
            .filter(each -> each.manifest().file().id().equals(resource.file().id()))
            .toList();
    return resource.isGenerated() && !own.isEmpty() ? own : servers;
  }

  private Decision decide(OperatorSelection server, Manifest resource) {
    Conclusion isSelected = server.selects(resource);
    return new Decision(
        server,
        isSelected,
        validate(resource, isSelected.isPossible() ? Optional.of(server) : Optional.empty()));
  }

  private List<Objection> validate(Manifest resource, Optional<OperatorSelection> server) {
    if (resource.isPresumed()) {
      return List.of();
    }
    boolean mayBePatched =
        resource.file().entries("spec").keySet().stream()
            .anyMatch(key -> deployment.overlays().mayPatch(resource, key));
    Optional<Fact> doubt =
        mayBePatched
            ? Optional.of(resource.file().origin().says("a patch may change the " + resource))
            : resource.provenance().doubt();
    return MonitorValidation.check(resource, server).stream()
        .map(each -> each.unless(doubt))
        .toList();
  }

  private static List<Decision> closest(List<Decision> all) {
    List<Decision> running = all.stream().filter(Decision::mayRun).toList();
    if (!running.isEmpty()) {
      return running;
    }
    List<Decision> selecting = all.stream().filter(each -> each.isSelected.isPossible()).toList();
    return selecting.isEmpty() ? all : selecting;
  }

  private Monitor compile(
      Manifest resource, ConfigFile server, Conclusion isSelected, List<Objection> found) {
    Conclusion isScraped =
        isSelected.isPossible() || otherScraper.isEmpty()
            ? isSelected
            : Conclusion.unknown(Doubt.OUTSIDE_SETTINGS, otherScraper.get());
    Monitor compiled =
        jobs.of(resource, server, OperatorSelection.prefixOf(resource), Conclusion.YES);
    Conclusion canSucceed = ScrapeRisks.canSucceed(compiled, server, deployment.cluster());
    Monitor monitor = compiled.runIf(isSelected, isScraped.and(isAccepted(found)).and(canSucceed));
    found.forEach(each -> objections.add(each.against(monitor.parts())));
    return monitor;
  }

  private static Conclusion isAccepted(List<Objection> found) {
    return found.stream()
        .filter(each -> each.kind() == Objection.Kind.REFUSED && each.unless().isEmpty())
        .findFirst()
        .map(each -> Conclusion.no(each.place().says(each.message())))
        .orElse(Conclusion.YES);
  }
}
