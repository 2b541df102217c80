package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;

/** Checks that the jobs for the blackbox exporter send it a target, and a module that it has. */
record BrokenProbeCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return Scraping.of(inspection).jobs().stream()
        .flatMap(
            job ->
                job
                    .settings()
                    .filter(each -> job.path().equals("/probe") || each.has("params", "module"))
                    .flatMap(settings -> check(job, settings, inspection.wiring()))
                    .map(each -> each.breaking(job.part()))
                    .stream())
        .toList();
  }

  private Optional<AuditFinding> check(ScrapeConfig job, ConfigFile settings, Wiring wiring) {
    if (job.path().equals("/probe") && !rewritesAddress(settings) && copiesAddress(settings)) {
      return defect(
          job,
          "asks the probed hosts instead of the exporter",
          "add a last step that sets __address__ to the exporter");
    }
    Optional<Target> exporter =
        job.targets().stream()
            .filter(
                each ->
                    each.address()
                        .filter(
                            address ->
                                address.host().contains("blackbox")
                                    || address.port().equals("9115"))
                        .isPresent())
            .findFirst();
    if (exporter.isEmpty()) {
      return Optional.empty();
    }
    if (job.path().equals("/metrics") && !settings.mentions("__metrics_path__")) {
      return defect(
          job, "scrapes the exporter's own metrics instead of probing", "set metrics_path: /probe");
    }
    boolean isSettled = settings.has("static_configs") && !settings.hasPlaceholders();
    if (isSettled && job.targets().stream().allMatch(each -> each.probedUrl().isEmpty())) {
      return defect(
          job,
          "gives the exporter no target",
          "copy __address__ to __param_target in the first step");
    }
    return settings.items("params", "module").stream()
        .findFirst()
        .filter(
            module -> !settings.mentions("__param_module") && !Placeholders.areIn(module.text()))
        .flatMap(module -> checkModule(module, exporter.get(), wiring));
  }

  private static boolean rewritesAddress(ConfigFile job) {
    return job.items("relabel_configs").stream()
        .anyMatch(step -> step.text("target_label").equals("__address__"));
  }

  private static boolean copiesAddress(ConfigFile job) {
    return job.items("relabel_configs").stream()
        .anyMatch(
            step ->
                step.text("target_label").equals("__param_target")
                    && !step.has("replacement")
                    && step.texts("source_labels").equals(List.of("__address__")));
  }

  private Optional<AuditFinding> checkModule(ConfigFile module, Target target, Wiring wiring) {
    List<Container> exporters = new Dependents(wiring).containersAt(target);
    List<ConfigFile> files =
        wiring.repository().documents().stream()
            .filter(file -> file.subjects().contains(Subject.PROBER) && file.has("modules"))
            .filter(file -> exporters.stream().anyMatch(each -> reads(each, file)))
            .toList();
    if (files.isEmpty() || files.stream().anyMatch(file -> file.has("modules", module.text()))) {
      return Optional.empty();
    }
    String names = Listing.of(List.copyOf(files.get(0).entries("modules").keySet()), 8);
    return Optional.of(
        info.warning(
                module.origin(),
                "the blackbox exporter has no module " + module.text(),
                "use one of its modules, or define this one")
            .because(files.get(0).origin().says("defines " + names)));
  }

  private static boolean reads(Container exporter, ConfigFile file) {
    return exporter
        .pathsOf(file.id())
        .contains(exporter.option("--config.file").orElse("/etc/blackbox_exporter/config.yml"));
  }

  private Optional<AuditFinding> defect(ScrapeConfig job, String mistake, String fix) {
    return Optional.of(info.warning(job.origin(), "the job " + job.name() + " " + mistake, fix));
  }
}
