package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.binding.BoundExporter;
import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.QueueProduct;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.node.NodeHandle;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The page of an application that reads the sizes of its queues during each scrape, as with
 * BullMQ's {@code exportPrometheusMetrics}. It has them only while it runs, and waits for their
 * servers.
 */
record QueueReadingEndpoint(ScrapeEndpoint application, List<NodeHandle> servers, Exporter queues)
    implements ScrapeEndpoint {

  /** Adds the queues to a page if the profile gives the preset to its service by name. */
  static ScrapeEndpoint around(ScrapeEndpoint page, Cluster cluster, MonitoringProfile profile) {
    DiscoveredTarget target = page.target();
    List<Binding> bindings =
        profile.metrics().entries().stream()
            .filter(entry -> entry.preset().equals(QueueProduct.BULLMQ.label()))
            .filter(entry -> entry.services().orElse(List.of()).contains(target.service()))
            .flatMap(entry -> entry.bindings().stream())
            .toList();
    if (bindings.isEmpty() || !ScrapeJob.ofServices().contains(target.job())) {
      return page;
    }
    SignalSource source = cluster.find(SignalSource.class).orElseThrow();
    List<NodeHandle> servers = source.queueServersOf(target.service());
    Consumer<SignalSink> signals =
        sink ->
            servers.forEach(each -> source.collectMeasured(each, cluster.queue().nowNanos(), sink));
    return new QueueReadingEndpoint(
        page, servers, new BoundExporter(bindings, target.service(), target.host(), signals));
  }

  @Override
  public DiscoveredTarget target() {
    return application.target();
  }

  @Override
  public ScrapeEndpoint forAnotherScraper() {
    return new QueueReadingEndpoint(application.forAnotherScraper(), servers, queues);
  }

  @Override
  public ScrapeAnswer respond() {
    ScrapeAnswer own = application.respond();
    boolean waits = servers.stream().anyMatch(each -> !each.isUp() || each.isPaused());
    return waits && own.kind() == ScrapeAnswer.Kind.PAGE ? ScrapeAnswer.SILENCE : own;
  }

  @Override
  public void collect(MetricSink sink) {
    application.collect(sink);
    queues.collect(sink);
  }

  @Override
  public ScheduledMetrics schedule() {
    return application.schedule();
  }

  @Override
  public PossibleSignals possibleSignals() {
    return application.possibleSignals();
  }

  @Override
  public List<Labels> failureSeries() {
    return application.failureSeries();
  }

  @Override
  public List<Labels> failureSeries(Predicate<String> isWanted) {
    return application.failureSeries(isWanted);
  }
}
