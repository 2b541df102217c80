package dev.skew.setup.draft;

import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.ScrapeJob;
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
  List<Node> withoutNodeExporter() {
    List<Scrape> exporters =
        stated.map(each -> each.ofJobs().get(ScrapeJob.NODE)).orElse(List.of());
    return matcher.nodes().all().stream()
        .filter(matcher::isOutside)
        .filter(
            node -> exporters.stream().noneMatch(each -> matcher.isOnHostOf(each.target(), node)))
        .toList();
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
      if (step.config().map(each -> !each.sourceLabels().isEmpty()).orElse(true)) {
        notes.ask(
            Weights.SKIPPED_ALERTING,
            "Runs route alerts without these relabeling steps",
            "trust skew audit for the receivers",
            ScrapeSettingsText.source(step.origin()));
      }
    }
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
    if (scrapes.isComplete()) {
      dropTheRest(scrapes, profile);
    }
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
    Map<String, Object> unscraped =
        Entries.of(
            "scraped", false, "source", ScrapeSettingsText.source(scrapes.server().origin()));
    List<ScrapeJob> jobs = new ArrayList<>(List.of(ScrapeJob.NODE));
    for (Node node : matcher.nodes().all()) {
      if (node.role() == Node.Role.SYSTEM) {
        jobs.addAll(ScrapeJob.ofRole(node.name));
      } else if (node.role() != Node.Role.EXTERNAL
          && !scrapes.ofServices().containsKey(node.shownAs().server())) {
        profile.setService(node.name, unscraped);
      }
    }
    boolean isInCluster = matcher.nodes().all().stream().anyMatch(Node::isHosted);
    jobs.addAll(
        isInCluster
            ? StatedScrapes.exporterJobs().filter(ScrapeJob::describesOthers).toList()
            : List.of(ScrapeJob.KUBE_STATE));
    jobs.stream()
        .filter(job -> !scrapes.ofJobs().containsKey(job))
        .forEach(job -> profile.setJob(job, unscraped));
  }
}
