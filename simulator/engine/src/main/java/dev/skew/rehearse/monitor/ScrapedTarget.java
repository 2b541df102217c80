package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.List;
import java.util.Optional;

/**
 * A target with the labels that a profile gives it.
 *
 * @param labels the target labels
 */
public record ScrapedTarget(DiscoveredTarget discovered, Labels labels) {
  private static final List<String> IDENTIFYING = List.of("job", "instance", "metrics_path");

  /** The targets of a run. */
  @FunctionalInterface
  public interface Index {
    /** The target that a series was scraped from. */
    Optional<ScrapedTarget> targetOf(Labels series);
  }

  /** The labels that a series shares with its target, and that tell targets apart. */
  static Labels keyOf(Labels series) {
    return series.keeping(IDENTIFYING);
  }

  void write(Packed.Out out) {
    DiscoveredTarget.Pod pod = discovered.pod();
    out.text(discovered.job().label())
        .text(discovered.node())
        .text(discovered.role())
        .text(discovered.region());
    out.number(discovered.port()).text(discovered.service());
    out.text(discovered.probe().url()).text(discovered.probe().prober());
    out.text(pod.namespace()).text(pod.name()).text(pod.container()).labels(pod.metadata());
    out.labels(labels);
  }

  static ScrapedTarget read(Packed.In in) {
    return new ScrapedTarget(
        new DiscoveredTarget(
            ScrapeJob.named(in.text()),
            in.text(),
            in.text(),
            in.text(),
            in.count(),
            in.text(),
            new DiscoveredTarget.Probe(in.text(), in.text()),
            new DiscoveredTarget.Pod(in.text(), in.text(), in.text(), in.labels())),
        in.labels());
  }
}
