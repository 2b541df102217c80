package dev.skew.rehearse.monitor;

import dev.skew.observe.history.RegularPast;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A series of a finished run, in a form that can be stored. History is too long to compute in full,
 * so only those of its values are kept that queries have read.
 */
final class KeptSeries implements Series {

  /** Tracks whether the series of one run keep all the values of history that queries have read. */
  static final class PastValues {
    private static final int MAX_KEPT = 500_000;

    private int kept;
    private boolean isComplete = true;

    boolean isComplete() {
      return isComplete;
    }

    /** Makes room for a value. After the first one that does not fit, no more are kept. */
    private boolean tryKeep() {
      if (kept == MAX_KEPT) {
        markIncomplete();
      }
      if (isComplete) {
        kept++;
      }
      return isComplete;
    }

    private void markIncomplete() {
      isComplete = false;
    }
  }

  private final Labels labels;
  private final RegularPast.Times times;
  private final RegularPast past;
  private final PastValues ofRun;
  private final Map<Long, Double> pastValues = new HashMap<>(); // sorted for iteration
  private final byte[] packed;

  /** Computes the values of history; null if the series was read from bytes. */
  private @Nullable Samples original;

  private @Nullable Samples unpacked;

  /** The stored values of history, until a query needs one. */
  private byte @Nullable [] packedPast;

  private KeptSeries(
      Labels labels, RegularPast.Times times, boolean neverFalls, byte[] packed, PastValues ofRun) {
    this.labels = labels;
    this.times = times;
    this.past = new RegularPast(labels, times, this::pastValue, neverFalls);
    this.packed = packed;
    this.ofRun = ofRun;
  }

  static KeptSeries of(Series series, RunTelemetry.Continuation continuation, PastValues ofRun) {
    Samples samples = new Samples(128);
    series.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
    continuation.append(series.labels(), samples);
    int count = samples.pastSize();
    long first = count > 0 ? samples.millisAt(0) : 0;
    RegularPast.Times times =
        new RegularPast.Times(first, count > 1 ? samples.millisAt(1) - first : 1, count);
    KeptSeries kept =
        new KeptSeries(series.labels(), times, samples.risingSize() > 0, pack(samples), ofRun);
    kept.original = count > 0 ? samples : null;
    return kept;
  }

  static KeptSeries read(Labels labels, Packed.In in, PastValues ofRun) {
    RegularPast.Times times = new RegularPast.Times(in.number(), in.number(), in.count());
    KeptSeries kept = new KeptSeries(labels, times, in.flag(), in.bytes(), ofRun);
    kept.packedPast = in.bytes();
    return kept;
  }

  /** Writes everything but the labels. */
  void write(Packed.Out out) {
    out.number(times.firstMillis()).number(times.intervalMillis()).number(times.count());
    out.flag(past.neverFalls()).bytes(packed);
    Samples read = new Samples(pastValues.size());
    new TreeMap<>(pastValues()).forEach(read::add);
    out.bytes(pack(read));
  }

  /**
   * Stores each interval and value as its XOR with the previous one, so that a repeated sample
   * takes two bytes. The bytes of a value are reversed, because round numbers differ only in their
   * high bytes, and {@link Packed} saves space on small numbers.
   */
  private static byte[] pack(Samples samples) {
    Packed.Out out = new Packed.Out().number(samples.size() - samples.pastSize());
    long millis = 0;
    long interval = 0;
    long bits = 0;
    for (int i = samples.pastSize(); i < samples.size(); i++) {
      long nextInterval = samples.millisAt(i) - millis;
      long nextBits = Double.doubleToRawLongBits(samples.valueAt(i));
      out.number(nextInterval ^ interval).number(Long.reverseBytes(nextBits ^ bits));
      millis += nextInterval;
      interval = nextInterval;
      bits = nextBits;
    }
    return out.toBytes();
  }

  private static Samples unpack(byte[] bytes) {
    Packed.In in = new Packed.In(bytes);
    int count = in.count();
    Samples samples = new Samples(count);
    long millis = 0;
    long interval = 0;
    long bits = 0;
    for (int i = 0; i < count; i++) {
      interval ^= in.number();
      millis += interval;
      bits ^= Long.reverseBytes(in.number());
      samples.add(millis, Double.longBitsToDouble(bits));
    }
    return samples;
  }

  private Samples samples() {
    if (unpacked == null) {
      unpacked = unpack(packed);
    }
    return unpacked;
  }

  private Map<Long, Double> pastValues() {
    if (packedPast != null) {
      Samples stored = unpack(packedPast);
      for (int i = 0; i < stored.size(); i++) {
        pastValues.put(stored.millisAt(i), stored.valueAt(i));
      }
      packedPast = null;
    }
    return pastValues;
  }

  private double pastValue(long atMillis) {
    Double known = pastValues().get(atMillis);
    if (known != null) {
      return known;
    }
    if (original == null) {
      // A stored run cannot compute the value. Its reader must discard the results.
      ofRun.markIncomplete();
      return 0;
    }
    double value = original.valueAt(past.countUpTo(atMillis) - 1);
    if (ofRun.tryKeep()) {
      pastValues.put(atMillis, value);
    }
    return value;
  }

  boolean overlaps(long fromMillis, long toMillis) {
    Samples run = samples();
    if (run.isEmpty() && past.size() == 0) {
      return false;
    }
    long first = past.size() > 0 ? past.millisAt(0) : run.millisAt(0);
    long last = run.isEmpty() ? past.millisAt(past.size() - 1) : run.millisAt(run.size() - 1);
    return first <= toMillis && last >= fromMillis;
  }

  @Override
  public Labels labels() {
    return labels;
  }

  @Override
  public void read(long fromMillis, long toMillis, Samples into) {
    if (past.size() > 0) {
      past.read(fromMillis, toMillis, into);
    }
    Samples run = samples();
    int end = run.countUpTo(toMillis);
    for (int i = fromMillis == Long.MIN_VALUE ? 0 : run.countUpTo(fromMillis - 1); i < end; i++) {
      into.add(run.millisAt(i), run.valueAt(i));
    }
  }
}
