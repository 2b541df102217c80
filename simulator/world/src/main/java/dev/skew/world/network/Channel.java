package dev.skew.world.network;

import org.jspecify.annotations.Nullable;

/**
 * A kind of traffic between two nodes; messages are ordered within a channel and independent across
 * channels. Each stream channel has its own TCP connection per pair and direction, except that a
 * reply channel uses the connection of its request channel.
 */
public enum Channel {
  /** rafthttp's {@code streamTypeMsgAppV2}: append messages only. */
  RAFT_APPEND("raft-append"),
  /** rafthttp's {@code streamTypeMessage}: heartbeats, votes, responses, proposals. */
  RAFT_MESSAGE("raft-message"),
  /** rafthttp's pipeline, for snapshots and messages without a stream; dialed by the sender. */
  RAFT_PIPELINE("raft-pipeline"),
  /** Between replicas of the quorum store: one-way connections, each dialed by its sender. */
  STORE("store"),
  /** The log that a primary ships; the replica dials. */
  REPLICATION("replication"),
  CLIENT_REQUEST("client-request"),
  CLIENT_REPLY("client-reply", CLIENT_REQUEST),
  SERVICE_REQUEST("service-request"),
  SERVICE_REPLY("service-reply", SERVICE_REQUEST),
  /** Datagrams, without retransmission. */
  GOSSIP("gossip"),
  /** Datagrams: NTP polls and replies. */
  TIME_SYNC("time-sync"),
  /** The heartbeats and system messages of an actor system, dialed by the sender. */
  PEER_CONTROL("peer-control"),
  /** The other messages of an actor system, dialed by the sender. */
  PEER_MESSAGE("peer-message");

  private final String label;
  private final @Nullable Channel carrier;

  Channel(String label) {
    this(label, null);
  }

  Channel(String label, @Nullable Channel carrier) {
    this.label = label;
    this.carrier = carrier;
  }

  /** The name in trace files, in kebab-case. */
  public String label() {
    return label;
  }

  public boolean isDatagram() {
    return this == GOSSIP || this == TIME_SYNC;
  }

  /** The channel of the opposite direction whose connection this one uses, for reply channels. */
  @Nullable Channel carrier() {
    return carrier;
  }

  /** Whether its connections carry replies in the other direction. */
  boolean hasReplies() {
    return this == CLIENT_REQUEST || this == SERVICE_REQUEST;
  }

  /** Its index in per-channel arrays. */
  @SuppressWarnings("EnumOrdinal") // it never leaves the process, and an EnumMap is too slow here
  int slot() {
    return ordinal();
  }
}
