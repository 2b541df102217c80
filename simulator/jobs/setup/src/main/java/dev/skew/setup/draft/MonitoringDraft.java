package dev.skew.setup.draft;

import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.Reading;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Scraping;
import dev.skew.setup.question.Weights;
import dev.skew.setup.read.MonitoringSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Gives a draft the jobs, exporters and probes of the team's Prometheus. */
final class MonitoringDraft {
  private final ScrapeMatcher matcher;
  private final Optional<StatedScrapes> stated;
  private final ProbeDraft probes;
  private final Notes notes;

  MonitoringDraft(MonitoringSources inputs, Inventory inventory, Nodes nodes, Notes notes) {
    this.notes = notes;
    this.matcher = new ScrapeMatcher(inventory, nodes, inputs.wiring());
    this.stated = StatedScrapes.choose(inputs, matcher);
    this.probes =
        new ProbeDraft(stated.map(StatedScrapes::probes).orElse(List.of()), matcher, notes);
  }

  ProbeDraft probes() {
    return probes;
  }

  /**
   * The metrics of which Prometheus has series that could show a failure, and that the draft lacks.
   */
  List<String> incompleteMetrics() {
    List<String> metrics =
        new ArrayList<>(probes.isIncomplete() ? List.of("probe_success") : List.of());
    stated.filter(StatedScrapes::scrapesServerBesideExporter).ifPresent(any -> metrics.add("up"));
    return metrics;
  }

  /**
   * The nodes whose machines are outside the deployment, and no target of a node exporter's job.
   */
  private List<Node> withoutNodeExporter() {
    List<Scrape> exporters =
        stated.map(each -> each.ofJobs().get(ScrapeJob.NODE)).orElse(List.of());
    return matcher.nodes().all().stream()
        .filter(node -> matcher.isOutside(node) || isBesideCluster(node))
        .filter(
            node -> exporters.stream().noneMatch(each -> matcher.isOnHostOf(each.target(), node)))
        .toList();
  }

  /** What really runs in pods, such as an ingress controller, has no machine that can go down. */
  private boolean isBesideCluster(Node node) {
    return isInCluster() && !node.isHosted() && node.role() == Node.Role.INGRESS;
  }

  void addTo(ProfileFile profile) {
    // The simulated users export metrics, but real ones are no target of any Prometheus.
    profile.setJob(ScrapeJob.CLIENT, Entries.of("scraped", false));
    stated.ifPresent(each -> addJobs(each, profile));
    stated
        .map(StatedScrapes::exporters)
        .orElseGet(matcher::deployedExporters)
        .forEach(
            (node, exporter) ->
                profile.setService(
                    node.name,
                    Entries.of("exporter", Entries.of("up_metric", exporter.upMetric()))));
    if (!probes.isEmpty()) {
      profile.setJob(ScrapeJob.BLACKBOX, probes.settings());
      profile.setService(probes.prober(), Entries.of("scraped", false));
    }
  }

  private void addJobs(StatedScrapes scrapes, ProfileFile profile) {
    profile.set(ScrapeSettingsText.ofServer(scrapes.server()));
    for (Relabeling.Step step : scrapes.server().alerting().relabeling().steps()) {
      // Runs take the steps from the audit of the project's files.
      if (step.config().map(each -> isOnlyOnServer(each, scrapes)).orElse(true)) {
        notes.ask(
            Weights.SKIPPED_ALERTING,
            "Runs route alerts without these relabeling steps",
            "trust skew audit for the receivers",
            ScrapeSettingsText.source(step.origin()));
      }
    }
    addTargets(scrapes, profile);
    reserveOtherJobs(scrapes, profile);
    dropTheRest(scrapes, profile);
  }

  private static boolean isOnlyOnServer(RelabelConfig step, StatedScrapes scrapes) {
    return scrapes.server().isRunning() && !step.sourceLabels().isEmpty();
  }

  private void addTargets(StatedScrapes scrapes, ProfileFile profile) {
    scrapes
        .ofServices()
        .forEach(
            (node, targets) -> {
              Map<String, Object> settings =
                  ScrapeSettingsText.ofTargets(
                      ofFirstJob(targets), node.instances() == 1, node.isHosted());
              if (targets
                  .get(0)
                  .target()
                  .workload()
                  .filter(each -> each.kind().equals("Service"))
                  .isPresent()) {
                settings.put("via_service", true);
              }
              profile.setService(node.name, settings);
            });
    scrapes
        .ofJobs()
        .forEach(
            (job, targets) ->
                profile.setJob(
                    job,
                    ScrapeSettingsText.ofTargets(
                        ofFirstJob(targets), /* isOneMachine= */ false, job.describesOthers())));
    scrapes.ofJobs().keySet().stream()
        .filter(scrapes::hasSeparateExporter)
        .forEach(job -> profile.setJob(job, outlivingItsMachine()));
  }

  private static Map<String, Object> outlivingItsMachine() {
    return Entries.of("responds", Scraping.Responds.ALWAYS.label());
  }

  private void reserveOtherJobs(StatedScrapes scrapes, ProfileFile profile) {
    Set<String> otherJobs = new TreeSet<>();
    scrapes
        .server()
        .targets()
        .forEach(each -> each.labels().value("job").ifPresent(otherJobs::add));
    for (Scrape each : scrapes.unexplained()) {
      // Discovery also stands for the targets outside the repository.
      if (each.job().targets().stream().allMatch(target -> target.workload().isEmpty())) {
        each.jobLabel().ifPresent(otherJobs::remove);
        notes.omit("Jobs with targets that match nothing in the draft", each.job().name());
      }
    }
    profile.reserveJobs(otherJobs);
  }

  private List<Scrape> ofFirstJob(List<Scrape> targets) {
    Map<Boolean, List<Scrape>> isOfFirst =
        targets.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> each.jobLabel().equals(targets.get(0).jobLabel())));
    isOfFirst
        .getOrDefault(false, List.of())
        .forEach(each -> notes.omit("Further jobs for the same targets", each.job().name()));
    return isOfFirst.getOrDefault(true, List.of());
  }

  /** Otherwise a rule such as {@code up == 0} would page for targets that do not exist. */
  private void dropTheRest(StatedScrapes scrapes, ProfileFile profile) {
    matcher.nodes().all().stream()
        .filter(node -> node.role() != Node.Role.SYSTEM && node.role() != Node.Role.EXTERNAL)
        .filter(scrapes::leavesOut)
        .forEach(node -> profile.setService(node.name, unscrapedBy(scrapes)));
    if (scrapes.isComplete()) {
      unstatedExporters().forEach(job -> profile.setJob(job, unscrapedBy(scrapes)));
    }
  }

  private static Map<String, Object> unscrapedBy(StatedScrapes scrapes) {
    return Entries.of(
        "scraped", false, "source", ScrapeSettingsText.source(scrapes.server().origin()));
  }

  /**
   * Settles the exporters that no input shows. If only a discovery could find one outside the
   * inputs, the rules must suggest that it exists. Any that remains is marked as assumed.
   *
   * @param adoption the adopted names of the rules and dashboards, if there are any
   */
  void settleExporters(ProfileFile profile, Optional<Adoption> adoption) {
    Set<String> read =
        adoption.stream()
            .flatMap(each -> each.alerts().stream())
            .flatMap(each -> each.readings().stream())
            .filter(each -> !MonitoringQuestions.isOfAllTargets(each))
            .map(Reading::job)
            .collect(Collectors.toSet()); // never iterated
    Optional<StatedScrapes> known = stated.filter(StatedScrapes::isCompleteForManifests);
    for (ScrapeJob job : unstatedExporters()) {
      boolean isRead = read.contains(job.label());
      if (!isRead && known.isPresent()) {
        profile.setJob(job, unscrapedBy(known.get()));
      } else if (!isRead && job.describesOthers() && !isInCluster()) {
        profile.setJob(job, Entries.of("scraped", false));
      } else {
        profile.setJob(job, Entries.of("source", Scraping.ASSUMED));
      }
    }
  }

  /**
   * Says which machines have a node exporter. Within one zone, the containers of a Compose project
   * share a host, which the loss of a service leaves up.
   */
  void placeNodeExporters(ProfileFile profile, List<String> zones) {
    boolean isCompose =
        matcher.wiring().containers().stream()
            .anyMatch(each -> each.network().isPresent() && !each.isOfAnsible());
    if (isCompose && zones.size() <= 1 && !isInCluster() && profile.isScraped(ScrapeJob.NODE)) {
      profile.setJob(ScrapeJob.NODE, outlivingItsMachine());
    }
    profile.dropMachines(withoutNodeExporter());
  }

  /** The simulated exporters of the system for which the inputs have no job. */
  private List<ScrapeJob> unstatedExporters() {
    List<ScrapeJob> jobs = new ArrayList<>(List.of(ScrapeJob.NODE));
    matcher
        .nodes()
        .with(Node.Role.SYSTEM)
        .forEach(node -> jobs.addAll(ScrapeJob.ofRole(node.name)));
    jobs.addAll(
        isInCluster()
            ? StatedScrapes.exporterJobs().filter(ScrapeJob::describesOthers).toList()
            : List.of(ScrapeJob.KUBE_STATE));
    stated.ifPresent(each -> jobs.removeAll(each.ofJobs().keySet()));
    return jobs;
  }

  private boolean isInCluster() {
    return matcher.nodes().all().stream().anyMatch(Node::isHosted);
  }
}
