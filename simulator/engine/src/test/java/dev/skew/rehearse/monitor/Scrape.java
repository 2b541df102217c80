package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.DoubleStream;

/** A scrape of every target of a running cluster at one time. */
final class Scrape {

  /** A histogram's value is the number of its observations. */
  record Sample(Metric metric, Labels labels, double value) {}

  private final TreeMap<String, ScrapeAnswer> responses = new TreeMap<>();
  private final TreeMap<String, List<Sample>> samples = new TreeMap<>();

  /** Runs an inline scenario with seed 1, and scrapes it at the given times. */
  static List<Scrape> during(String scenario, List<Double> seconds, TimedCommand... commands) {
    RunRequest request =
        new RunRequest(TestScenarios.read(scenario), 1, List.of(commands), OptionalLong.empty());
    List<Scrape> scrapes = new ArrayList<>();
    AtomicReference<Cluster> built = new AtomicReference<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            built.set(cluster);
            return List.of();
          }
        };
    try (Run run = Run.begin(request, listener)) {
      for (double second : seconds) {
        run.advanceTo((long) (second * SimTime.SECOND));
        scrapes.add(new Scrape(Objects.requireNonNull(built.get())));
      }
    }
    return scrapes;
  }

  private Scrape(Cluster cluster) {
    for (ScrapeTarget target : TelemetryTargets.of(cluster, true)) {
      List<Sample> collected = new ArrayList<>();
      ScrapeAnswer response = target.request().get();
      if (response.kind() == ScrapeAnswer.Kind.PAGE) {
        target.exporter().collect(new Sink(collected));
      }
      responses.put(target.labels().get("instance"), response);
      samples.put(target.labels().get("instance"), collected);
    }
  }

  /** All samples, by instance. */
  Map<String, List<Sample>> samples() {
    return samples;
  }

  /** The kind of an instance's response. */
  ScrapeAnswer.Kind response(String instance) {
    return Objects.requireNonNull(responses.get(instance), instance).kind();
  }

  /** The instances on a port that are up. */
  List<String> up(String port) {
    return responses.keySet().stream()
        .filter(instance -> instance.endsWith(":" + port))
        .filter(instance -> response(instance) == ScrapeAnswer.Kind.PAGE)
        .toList();
  }

  /** The values of a metric on an instance. */
  DoubleStream values(String instance, String metric) {
    return samples.getOrDefault(instance, List.of()).stream()
        .filter(sample -> sample.metric.name().equals(metric))
        .mapToDouble(Sample::value);
  }

  /** The value of a metric that has one series; empty if it has none. */
  OptionalDouble value(String instance, String metric) {
    return values(instance, metric).findFirst();
  }

  /** The sum of a metric over all instances. */
  double sum(String metric) {
    return samples.keySet().stream().flatMapToDouble(instance -> values(instance, metric)).sum();
  }

  private record Sink(List<Sample> samples) implements MetricSink {

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      samples.add(new Sample(metric, labels, value));
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
      long count = 0;
      for (long each : counts) {
        count += each;
      }
      samples.add(new Sample(metric, labels, count));
    }
  }
}
