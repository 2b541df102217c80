package dev.skew.world.meter;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The counters and histograms of one process. A series exists from its first event. */
public final class Signals {
  private record Key(Signal signal, List<String> attributes) {}

  private final Map<Key, Durations> histograms = new LinkedHashMap<>();
  private final Map<Key, long[]> counters = new LinkedHashMap<>();

  /** The series of a histogram, which is created if necessary. */
  public Durations durations(Signal signal, String... attributes) {
    return histograms.computeIfAbsent(
        key(signal, Signal.Type.HISTOGRAM, attributes), key -> new Durations());
  }

  /** Adds to a counter; adding 0 creates its series. */
  public void add(Signal signal, long amount, String... attributes) {
    counters.computeIfAbsent(key(signal, Signal.Type.COUNTER, attributes), key -> new long[1])[0] +=
        amount;
  }

  /** Reports all series, those of each type in the order of their creation. */
  public void collect(SignalSink sink) {
    histograms.forEach((key, value) -> sink.durations(key.signal(), key.attributes(), value));
    counters.forEach((key, value) -> sink.value(key.signal(), key.attributes(), (double) value[0]));
  }

  public long estimatedBytes() {
    return (histograms.size() + counters.size()) * 120L
        + histograms.values().stream().mapToLong(Durations::estimatedBytes).sum();
  }

  private static Key key(Signal signal, Signal.Type type, String... attributes) {
    if (signal.type() != type || signal.attributes().size() != attributes.length) {
      throw new AssertionError(signal + " is not a " + type + " of " + List.of(attributes));
    }
    return new Key(signal, List.of(attributes));
  }
}
