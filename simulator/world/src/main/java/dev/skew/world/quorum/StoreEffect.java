package dev.skew.world.quorum;

import dev.skew.world.kv.ClientResponse;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Revision;

/** An action that a store node requests. Effects must be executed in list order. */
public sealed interface StoreEffect {

  /** Send a message to another node of the store. */
  record Send(NodeId to, StoreMessage message) implements StoreEffect {}

  /**
   * Close the connection to a suspect peer, as Cassandra does ({@code MessagingService.convict}). A
   * new connection finds a recovered peer in one round trip, while TCP's next retransmission may be
   * a minute away.
   */
  record Disconnect(NodeId peer) implements StoreEffect {}

  /** Respond to a client. */
  record Respond(NodeId client, ClientResponse response) implements StoreEffect {}

  /**
   * Append a record to the commit log.
   *
   * @param bytes its size
   * @param token the record's sequence number, from 1 and across restarts; the numbers of records
   *     lost in a crash are reused
   * @param isSyncWanted whether to sync as soon as possible and report {@link
   *     StoreInput.Persisted}; otherwise a {@link Sync} follows later
   */
  record Append(int bytes, long token, boolean isSyncWanted) implements StoreEffect {}

  /** Sync all records up to this one, then report it as persisted. */
  record Sync(long token) implements StoreEffect {}

  /**
   * Start a timer on the node's clock ({@code NodeClock.virtualDelay}). A token is not reused
   * before it has fired, and timers end with the process.
   */
  record SetTimer(long token, long localNanos) implements StoreEffect {}

  /** Install this revision and restart the process. */
  record Adopt(Revision revision) implements StoreEffect {}

  /** Add an event to the trace. */
  record Note(StoreEvent event) implements StoreEffect {}

  /** Read and write SSTables, then report {@link StoreInput.Transferred} with the token. */
  record Transfer(long token, long readBytes, int writeBytes) implements StoreEffect {}

  /** Start a new commit log segment. */
  record SwitchLog() implements StoreEffect {}

  /** Delete the segments before the last {@link SwitchLog}. Their rows are in SSTables. */
  record DiscardLog() implements StoreEffect {}
}
