package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import dev.skew.observe.pager.AlertSteps;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Prometheus or a like program that evaluates rules, as its configuration or its API describes
 * it.
 *
 * @param jobs the scrape jobs, including those that are {@linkplain ScrapeConfig#isActive not
 *     active}
 * @param hasUnknownJobs whether jobs are also defined outside the inputs, as in any shared cluster
 * @param otherSources why it may have series that it does not scrape
 * @param container the one that runs it, if the repository shows it
 * @param version the version of Prometheus; empty if it is not known, or for another program
 */
public record PrometheusServer(
    Origin origin,
    RuleLoading rules,
    List<ScrapeConfig> jobs,
    boolean hasUnknownJobs,
    List<Fact> otherSources,
    Alerting alerting,
    Optional<Container> container,
    Optional<Version> version) {

  /**
   * What it does with alerts.
   *
   * @param isConfigured whether it has an Alertmanager
   * @param externalLabels open if they are not known
   */
  public record Alerting(
      Conclusion isConfigured,
      List<Target> alertmanagers,
      PartialLabels externalLabels,
      Relabeling relabeling) {
    public static final Alerting UNKNOWN =
        new Alerting(
            Conclusion.unknown(Doubt.NO_SERVER), List.of(), PartialLabels.ANY, Relabeling.NONE);

    /**
     * External labels fill in those that an alert lacks, before relabeling ({@code
     * notifier/alert.go}). An alert is taken to lack the labels that it does not mention.
     */
    public Relabeling.Result send(PartialLabels alert) {
      PartialLabels labels = alert;
      PartialLabels stated = alert.closed();
      for (String name : externalLabels.names()) {
        labels =
            labels.with(name, stated.lacks(name) ? externalLabels.value(name) : alert.value(name));
      }
      return relabeling.apply(externalLabels.isOpen() ? labels.opened() : labels);
    }

    /** The relabeling for a routing to apply; empty if a step cannot be read. */
    public Optional<AlertSteps> steps() {
      List<Relabeling.Step> stated = relabeling.steps();
      List<RelabelConfig> read = stated.stream().flatMap(each -> each.config().stream()).toList();
      if (read.size() < stated.size()) {
        return Optional.empty();
      }
      Map<String, String> external = new TreeMap<>(externalLabels.known());
      external.keySet().removeIf(name -> read.stream().noneMatch(each -> reads(each, name)));
      return Optional.of(AlertSteps.of(Labels.of(external), read));
    }

    private static boolean reads(RelabelConfig step, String label) {
      return step.sourceLabels().contains(label)
          || (step.action() == RelabelConfig.Action.LABELMAP && step.regex().matches(label));
    }

    /**
     * The external labels that {@link #send} sets, although the series of an alert may have their
     * own.
     */
    public List<String> presumedFor(PartialLabels alert) {
      return externalLabels.names().stream()
          .filter(name -> alert.value(name).isEmpty() && !alert.unknown().contains(name))
          .toList();
    }
  }

  /** Several containers can run one configuration. */
  public Part part() {
    return new Part(
        Part.Kind.SERVER, origin, container.map(each -> each.origin().toString()).orElse(""));
  }

  public Part alertingPart() {
    return new Part(Part.Kind.ALERTING, origin, part().name());
  }

  /** Whether it was read from its API instead of from files. */
  public boolean isRunning() {
    return origin.kind() == Origin.Kind.MEASURED;
  }

  public List<Target> targets() {
    return jobs.stream().flatMap(job -> job.targets().stream()).toList();
  }
}
