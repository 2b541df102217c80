package dev.skew.system.pekko.cluster;

import dev.skew.kernel.TraceFields;
import dev.skew.system.pekko.process.Frame;
import dev.skew.world.network.WireMessage;

/** A message of Artery on the simulated network. */
record ArteryFrame(Frame frame) implements WireMessage {

  @Override
  public String kind() {
    return "artery-frame";
  }

  @Override
  public int sizeBytes() {
    return frame.bytes().length;
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("bytes", sizeBytes());
  }
}
