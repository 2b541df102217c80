package dev.skew.world.network;

import dev.skew.kernel.TraceFields;

/** An immutable message between nodes, with a size and a description for the trace. */
public interface WireMessage {

  /** The kind in trace files, in kebab-case: {@code append-entries}. */
  String kind();

  /** The size on the wire, including framing, which counts against bandwidth and queues. */
  int sizeBytes();

  /** Writes the fields that distinguish this message, always in the same order. */
  void describe(TraceFields fields);
}
