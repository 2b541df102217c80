package dev.skew.system.etcd.server;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;

/** The transport's response to a removed member (rafthttp: 410 Gone). */
record MemberGone() implements WireMessage {

  @Override
  public String kind() {
    return "member-gone";
  }

  @Override
  public int sizeBytes() {
    return 60;
  }

  @Override
  public void describe(TraceFields fields) {}
}
