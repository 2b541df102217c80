package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Collects samples in any order, and keeps them compressed meanwhile. Of several for the same
 * series and time, the first number is kept.
 */
public final class SampleCollector {
  /** Samples that are out of order wait uncompressed until a series has this many. */
  private static final int MAX_UNSORTED = 4 * ChunkWriter.MAX_SAMPLES + 1;

  private static final int UNSORTED_SAMPLE_BYTES = 16;

  private final Map<Labels, Appender> series = new LinkedHashMap<>();
  private final List<Metric> metrics = new ArrayList<>();
  private final SortedSet<Labels> disputed = new TreeSet<>();
  private long otherBytes;
  private long chunkBytes;

  public Appender series(Labels labels) {
    return series.computeIfAbsent(labels, Appender::new);
  }

  /** Takes over the contents of a store, which must not be used afterward. */
  public void addAll(TimeSeriesStore store) {
    for (Series each : store.select(List.of(), Long.MIN_VALUE, Long.MAX_VALUE)) {
      series(each.labels()).addRun(store.series(each.labels()));
    }
    metrics.addAll(store.metrics());
  }

  public long estimatedBytes() {
    return otherBytes + chunkBytes;
  }

  /** The part of {@link #estimatedBytes} that grows with the number of samples. */
  public long chunkBytes() {
    return chunkBytes;
  }

  /** Sorts what is out of order. The store shares its memory with this collector. */
  public TimeSeriesStore toStore() {
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    metrics.forEach(store::declare);
    for (Appender each : series.values()) {
      each.mergeRuns();
      if (!each.current.isEmpty()) {
        store.adopt(each.current);
      }
    }
    return store;
  }

  /** The series that had different values for one time. Complete after {@link #toStore}. */
  public List<Labels> disputed() {
    return List.copyOf(disputed);
  }

  /** Adds to one series, which consists of runs that are each in time order. */
  public final class Appender {
    private final Labels labels;
    private final List<StoredSeries> earlier = new ArrayList<>();
    private StoredSeries current;
    private Samples unsorted = new Samples(1);

    private Appender(Labels labels) {
      this.labels = labels;
      this.current = new StoredSeries(labels);
      otherBytes += TimeSeriesStore.bytesOfSeries(labels);
    }

    public void add(long atMillis, double value) {
      if (unsorted.isEmpty() && (current.isEmpty() || atMillis > current.lastMillis())) {
        chunkBytes += current.add(atMillis, value);
        return;
      }
      unsorted.add(atMillis, value);
      otherBytes += UNSORTED_SAMPLE_BYTES;
      if (unsorted.size() == MAX_UNSORTED) {
        flush();
      }
    }

    private void flush() {
      if (!unsorted.isEmpty()) {
        StoredSeries run = compress(unsorted);
        otherBytes -= (long) UNSORTED_SAMPLE_BYTES * unsorted.size();
        unsorted = new Samples(1);
        addRun(run);
      }
    }

    private void addRun(StoredSeries run) {
      flush();
      if (!current.isEmpty()) {
        earlier.add(current);
      }
      current = run;
      chunkBytes += run.chunkBytes();
    }

    private void mergeRuns() {
      flush();
      if (!earlier.isEmpty()) {
        Samples all = new Samples();
        earlier.add(current);
        earlier.forEach(run -> run.read(Long.MIN_VALUE, Long.MAX_VALUE, all));
        earlier.clear();
        current = compress(all);
      }
    }

    private StoredSeries compress(Samples samples) {
      List<Integer> order =
          IntStream.range(0, samples.size())
              .boxed()
              .sorted(Comparator.comparingLong(samples::millisAt))
              .toList();
      StoredSeries run = new StoredSeries(labels);
      double value = Double.NaN;
      for (int i = 0; i < order.size(); i++) {
        long at = samples.millisAt(order.get(i));
        value = choose(value, samples.valueAt(order.get(i)));
        if (i + 1 == order.size() || samples.millisAt(order.get(i + 1)) > at) {
          run.add(at, value);
          value = Double.NaN;
        }
      }
      return run;
    }

    private double choose(double first, double second) {
      if (Double.isNaN(first)) {
        return second;
      }
      if (first != second && !Double.isNaN(second)) {
        disputed.add(labels);
      }
      return first;
    }
  }
}
