package dev.skew.world.meter;

import java.util.List;

/** Receives the current series of a process, each with its values of {@link Signal#attributes}. */
public interface SignalSink {
  /** One series of a counter or a gauge. */
  void value(Signal signal, List<String> attributes, double value);

  /** One series of a histogram, which must not be modified. */
  void durations(Signal signal, List<String> attributes, Durations durations);
}
