package dev.skew.setup.draft;

import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.StatedBinding;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.setup.draft.MonitoringCorrection.Meaning;
import dev.skew.setup.draft.MonitoringCorrection.Scraped;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes into a finished profile what the user says about its targets and metrics.
 *
 * @param adoption the adopted names of the rules and dashboards, if there are any
 */
record CorrectedMetrics(
    ProfileFile profile, Nodes nodes, Optional<Adoption> adoption, Notes notes) {

  private static final int MAX_LISTED = 40;

  /** A correction that the draft cannot apply. The message says why. */
  private static final class Misfit extends Exception {
    private static final long serialVersionUID = 1;

    Misfit(String reason) {
      super(reason);
    }
  }

  void apply(Corrections corrections) {
    for (MonitoringCorrection each : corrections.ofMonitoring(MonitoringCorrection.class)) {
      try {
        if (each instanceof Scraped scraped) {
          correct(scraped);
        } else if (each instanceof Meaning meaning) {
          correct(meaning);
        }
      } catch (Misfit e) {
        MonitoringQuestions.askAboutMisfit(each, String.valueOf(e.getMessage()), notes);
      }
    }
  }

  /** Rejects the corrections of metrics in a draft from rules alone, which is a built-in system. */
  static void rejectAll(Corrections corrections, Notes notes) {
    corrections.ofMonitoring(MonitoringCorrection.class).stream()
        .filter(each -> each instanceof Scraped || each instanceof Meaning)
        .forEach(
            each ->
                MonitoringQuestions.askAboutMisfit(each, "the inputs deploy no services", notes));
  }

  private void correct(Scraped stated) throws Misfit {
    String source =
        stated.citation().source().map(SourceLine::text).orElse(Starter.CORRECTIONS_FILE);
    Optional<ScrapeJob> job =
        StatedScrapes.exporterJobs().filter(each -> each.label().equals(stated.name())).findFirst();
    if (job.isPresent() && nodes.find(stated.name()).isEmpty()) {
      profile.correctJob(job.get(), stated.isScraped(), source);
      return;
    }
    Node node = find(stated.name());
    if (node.role() == Node.Role.SYSTEM) {
      // Its first exporter says nothing about those of the programs beside it.
      List<ScrapeJob> jobs = ScrapeJob.ofRole(node.name);
      (stated.isScraped() ? jobs.subList(0, 1) : jobs)
          .forEach(each -> profile.correctJob(each, stated.isScraped(), source));
    } else if (node.role() != Node.Role.EXTERNAL) {
      partsOf(node).forEach(each -> profile.correctService(each.name, stated.isScraped(), source));
    } else if (stated.isScraped()) {
      throw new Misfit("an external service is never scraped");
    }
  }

  /** A node, and the queues and the cache that stand for its further roles. */
  private Stream<Node> partsOf(Node node) {
    return nodes.all().stream()
        .filter(each -> each == node || each.shownAs() == node || each.server() == node);
  }

  private Node find(String name) throws Misfit {
    List<String> names = nodes.all().stream().map(each -> each.ownName).toList();
    return nodes
        .find(name)
        .orElseThrow(
            () ->
                new Misfit(
                    "the draft has no %s, but %s".formatted(name, Listing.of(names, MAX_LISTED))));
  }

  private void correct(Meaning stated) throws Misfit {
    String metric = spellingOf(stated.metric());
    if (stated.kind() == Meaning.Kind.ABSENT || stated.kind() == Meaning.Kind.UNAFFECTED) {
      profile.leaveOut(metric, stated.kind() == Meaning.Kind.ABSENT);
      return;
    }
    List<Node> exporters = new ArrayList<>();
    for (String name : stated.services()) {
      exporters.add(exporter(name));
    }
    Map<String, Object> fields =
        stated.kind() == Meaning.Kind.CONFIRMED
            ? assumedBinding(metric)
            : statedBinding(metric, stated, exporters);
    fields.remove("assumed");
    fields.putAll(
        Entries.of("services", exporters.stream().map(each -> each.name).distinct().toList()));
    Optional<String> problem = profile.rebind(metric, fields);
    if (problem.isPresent()) {
      throw new Misfit(problem.get());
    }
  }

  private Node exporter(String name) throws Misfit {
    Node node = find(name);
    if (node.role() == Node.Role.SYSTEM || node.role() == Node.Role.EXTERNAL) {
      throw new Misfit(
          "%s is no service of yours; name the one that exports the metric".formatted(name));
    }
    return node;
  }

  /**
   * The name of a metric as its binding or the rules have it, without the suffix of a histogram.
   */
  private String spellingOf(String given) throws Misfit {
    MetricSettings bound = profile.metricsOnly().metrics();
    Set<String> samples = new TreeSet<>();
    adoption.ifPresent(all -> all.alerts().forEach(each -> samples.addAll(each.metrics())));
    bound.entries().stream()
        .filter(MetricSettings.Entry::isOwn)
        .forEach(each -> samples.addAll(each.bindings().get(0).sampleNames()));
    String family = given.replaceFirst("_bucket$", "");
    String name =
        samples.stream()
            .filter(each -> MetricSettings.isSampleOf(family, each.toLowerCase(Locale.ROOT)))
            .map(each -> each.substring(0, family.length()))
            .findFirst()
            .orElseThrow(
                () ->
                    new Misfit("no rule or dashboard reads it" + Suggestions.hint(given, samples)));
    return bound
        .entryOf(name)
        .filter(MetricSettings.Entry::isOwn)
        .map(each -> each.bindings().get(0).name())
        .orElse(name);
  }

  /** The profile has only the bindings of some groups of rules, and a map assumes the others. */
  private Map<String, Object> assumedBinding(String metric) throws Misfit {
    Map<String, Object> drafted = profile.bindingOf(metric);
    if (!drafted.isEmpty()) {
      return drafted;
    }
    return adoption.stream()
        .flatMap(each -> each.assumed().stream())
        .filter(each -> each.metric().equals(metric) && !each.yaml().isEmpty())
        .map(each -> fieldsOf(each.yaml()))
        .findFirst()
        .orElseThrow(
            () -> new Misfit("Skew has assumed no meaning for it; name its signal instead"));
  }

  /** Leaves out the services, which are those of the automatic plan. */
  private static Map<String, Object> fieldsOf(String yaml) {
    Map<String, Object> fields = ProfileFile.map(YamlData.parse(yaml));
    fields.remove("services");
    return fields;
  }

  private Map<String, Object> statedBinding(String metric, Meaning stated, List<Node> exporters)
      throws Misfit {
    Signal signal = stated.signal().orElse(Signal.REQUEST_DURATION);
    Map<String, String> where = Map.of();
    if (stated.kind() == Meaning.Kind.FAILED_REQUESTS) {
      where = Map.of("status", "5..");
    } else if (stated.peer().isPresent()) {
      where = Map.of(stated.peerAttribute().orElseThrow(), peersOf(exporters, stated.peer().get()));
    }
    StatedBinding binding = new StatedBinding(metric, signal, where);
    Map<String, Object> fields =
        fieldsOf(
            adoption
                .flatMap(binding::yaml)
                .orElseThrow(
                    () -> new Misfit("no rule reads it as a metric of that signal's type")));
    Map<String, Object> labels = ProfileFile.map(fields.get("labels"));
    // A sum over all dependencies would be 0 only if each of them is down.
    if (signal == Signal.DEPENDENCY_UP && where.isEmpty() && !labels.containsValue("${peer}")) {
      labels.put("peer", "${peer}");
      fields.put("labels", labels);
    }
    return fields;
  }

  /** An expression for the name under which each of some services calls a component. */
  private String peersOf(List<Node> callers, String name) throws Misfit {
    List<Node> parts = partsOf(find(name)).toList();
    Set<String> peers = new TreeSet<>();
    for (Node caller : callers) {
      Node peer =
          parts.stream()
              .filter(
                  each ->
                      caller.calls().stream()
                          .anyMatch(call -> call.to == each || call.cache == each))
              .findFirst()
              .orElseThrow(
                  () ->
                      new Misfit(
                          "%s does not call %s; add that call first"
                              .formatted(caller.ownName, name)));
      peers.add(peer.name);
    }
    return String.join("|", peers);
  }
}
