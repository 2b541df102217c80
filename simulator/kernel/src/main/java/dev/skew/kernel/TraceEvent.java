package dev.skew.kernel;

/** An event in the simulation, timestamped when it is recorded. */
public interface TraceEvent {

  /** The kind in kebab-case, as written in trace files: {@code message-delivered}. */
  String kind();

  /** Writes all fields, always the same ones in the same order. */
  void describe(TraceFields fields);
}
