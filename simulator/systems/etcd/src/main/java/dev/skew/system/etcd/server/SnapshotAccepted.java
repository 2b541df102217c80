package dev.skew.system.etcd.server;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;

/** The transport's acknowledgment of a fully received snapshot. */
record SnapshotAccepted() implements WireMessage {

  @Override
  public String kind() {
    return "snapshot-accepted";
  }

  @Override
  public int sizeBytes() {
    return 60;
  }

  @Override
  public void describe(TraceFields fields) {}
}
