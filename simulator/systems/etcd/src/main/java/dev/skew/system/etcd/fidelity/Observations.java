package dev.skew.system.etcd.fidelity;

import java.util.List;

/**
 * The measurements of one or more repetitions of an experiment.
 *
 * @param series named as in the recordings; additional series serve as evidence for behaviors
 * @param events the number of simulator events
 */
public record Observations(List<Series> series, long events) {

  public Observations {
    series = List.copyOf(series);
  }

  /** The values of a metric; empty if it was never measured. */
  public double[] values(String metric) {
    for (Series one : series) {
      if (one.metric().equals(metric)) {
        return one.values();
      }
    }
    return new double[0];
  }

  /** Concatenates the values of many repetitions. */
  static Observations pooled(List<Observations> repetitions) {
    Experiment.SeriesBuilder builder = new Experiment.SeriesBuilder();
    long events = 0;
    for (Observations one : repetitions) {
      events += one.events();
      for (Series series : one.series()) {
        for (double value : series.values()) {
          builder.add(series.metric(), series.unit(), value);
        }
      }
    }
    return new Observations(builder.build(), events);
  }
}
