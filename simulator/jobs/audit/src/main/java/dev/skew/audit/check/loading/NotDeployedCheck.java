package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.kustomize.DisabledPaths;
import dev.skew.monitoring.kustomize.Inclusions;
import dev.skew.monitoring.kustomize.Leftovers;
import dev.skew.monitoring.kustomize.MissingFile;
import dev.skew.monitoring.kustomize.Omissions;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.routing.Branch;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports the resources that their kustomization omits, or cannot build. */
record NotDeployedCheck(CheckInfo info) implements Check {
  private static final String MESSAGE = "no kustomization or script deploys this file";
  private static final String FIX = "add it to resources, or delete it";
  private static final Fact IS_NOT_CREATED =
      Origin.ASSUMED.says(
          "your deployment does not create the missing files that a kustomization lists");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Wiring wiring = inspection.wiring();
    // A file with rules is reported as not loaded.
    Set<String> seen = new TreeSet<>();
    wiring
        .repository()
        .ofKind("PrometheusRule", "VMRule")
        .forEach(each -> seen.add(each.file().id()));
    List<AuditFinding> findings = new ArrayList<>();
    for (Manifest resource : wiring.repository().manifests()) {
      ConfigFile file = resource.file();
      if (!resource.isGenerated() && concernsMonitoring(resource) && seen.add(file.id())) {
        omission(resource, info, inspection)
            .ifPresent(
                finding -> {
                  List<Part> parts = partsIn(Set.of(file.id()), wiring);
                  // A release concerns monitoring only through the monitors that it creates.
                  if (!parts.isEmpty() || !resource.kind().equals("HelmRelease")) {
                    findings.add(finding.breaking(parts));
                  }
                });
      }
    }
    if (inspection.live().isEmpty()) {
      findings.addAll(refusals(wiring));
    }
    return findings;
  }

  @Override
  public boolean decides(AuditFinding finding) {
    return finding.evidence().contains(IS_NOT_CREATED);
  }

  /** What an intact build also includes, such as a shared base, is still deployed. */
  private List<AuditFinding> refusals(Wiring wiring) {
    List<MissingFile> missing = MissingFile.in(wiring.deployment());
    if (missing.isEmpty()) {
      return List.of();
    }
    Set<String> refused = new TreeSet<>();
    missing.stream()
        .filter(each -> each.doubt().isEmpty())
        .forEach(each -> refused.add(each.kustomization().id()));
    Inclusions inclusions = new Inclusions(wiring.repository());
    Set<String> leftovers = Leftovers.in(wiring.deployment());
    Set<String> deployed = new TreeSet<>();
    inclusions.builds().stream()
        .filter(
            files -> Collections.disjoint(refused, files) && Collections.disjoint(leftovers, files))
        .forEach(deployed::addAll);
    List<AuditFinding> findings = new ArrayList<>();
    Set<String> reported = new TreeSet<>();
    for (MissingFile file : missing) {
      String id = file.kustomization().id();
      if ((file.doubt().isEmpty() || !refused.contains(id)) && reported.add(id)) {
        Set<String> included = new TreeSet<>(inclusions.filesOf(file.kustomization()));
        if (!partsIn(included, wiring).isEmpty()) {
          included.removeAll(deployed);
          findings.add(refusal(file, partsIn(included, wiring)));
        }
      }
    }
    return findings;
  }

  private AuditFinding refusal(MissingFile file, List<Part> lost) {
    AuditFinding finding =
        info.warning(
            file.place(),
            "Kustomize builds nothing from this kustomization while " + file.path() + " is missing",
            "add the file, correct its path, or remove the entry");
    return file.doubt().isPresent()
        ? finding.unless(file.doubt())
        : finding.because(IS_NOT_CREATED).breaking(lost);
  }

  /**
   * A warning for a file that seems forgotten, and a note for one that is turned off on purpose.
   */
  static Optional<AuditFinding> omission(
      Manifest resource, CheckInfo check, Inspection inspection) {
    Wiring wiring = inspection.wiring();
    Origin place = resource.file().origin();
    DisabledPaths disabled =
        inspection.shared(DisabledPaths.class, each -> new DisabledPaths(wiring.repository()));
    Omissions omissions =
        inspection.shared(Omissions.class, each -> new Omissions(wiring.deployment()));
    return disabled
        .of(place.source())
        .map(fact -> check.at(place, Level.NOTE, MESSAGE, FIX).because(fact))
        .or(
            () ->
                omissions
                    .of(resource)
                    .map(fact -> check.warning(place, MESSAGE, FIX).because(fact)));
  }

  private static List<Part> partsIn(Set<String> files, Wiring wiring) {
    List<Target> targets = wiring.jobs().stream().flatMap(job -> job.targets().stream()).toList();
    Stream<Part> stated =
        Stream.of(
                wiring.units().stream().map(RuleUnit::part),
                wiring.jobs().stream().map(ScrapeConfig::part),
                targets.stream().map(Target::part),
                wiring.routers().stream().map(Router::part),
                wiring.routers().stream().flatMap(each -> each.routes().stream().map(each::partOf)),
                wiring.routers().stream()
                    .flatMap(each -> each.branches().stream())
                    .map(Branch::part))
            .flatMap(parts -> parts)
            .filter(part -> files.contains(part.origin().source()));
    Stream<Part> served =
        targets.stream()
            .filter(
                target ->
                    target.workload().filter(each -> files.contains(each.file().id())).isPresent())
            .map(Target::part);
    return Stream.concat(stated, served).distinct().toList();
  }

  private static boolean concernsMonitoring(Manifest resource) {
    return switch (resource.kind()) {
      case "ServiceMonitor",
          "PodMonitor",
          "Probe",
          "ScrapeConfig",
          "AlertmanagerConfig",
          "HelmRelease" ->
          true;
      case "ConfigMap" -> !resource.file().subjects().equals(Set.of(Subject.DEPLOYMENT));
      case "Deployment", "StatefulSet", "DaemonSet", "Service" ->
          KnownExporter.named(resource.name()).isPresent();
      default -> false;
    };
  }
}
