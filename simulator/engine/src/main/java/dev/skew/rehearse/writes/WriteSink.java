package dev.skew.rehearse.writes;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import java.util.function.Predicate;

/** Receives what a {@link WriteProtocol} finds. */
public interface WriteSink {

  /** The latest matching write of a key; empty if there is none, or the key is not followed. */
  Optional<Write> latest(String key, Predicate<Write> filter);

  /** The latest write of a value, or deletion, that had begun by some time. */
  default Optional<Write> latest(String key, Optional<String> value, long byNanos) {
    return latest(key, each -> each.value().equals(value) && each.startNanos() <= byNanos);
  }

  /** Whether the messages of a key's writes are needed. */
  boolean isDrawn(String key);

  /** A message between two servers concerns a write. */
  void onPassage(Write write, Passage passage, WriteStep.Kind kind, String text);

  /** A server has given a write the timestamp that decides whether it wins. */
  void onStamped(Write write, NodeId server, long stampNanos);

  /** A leader has committed a write; needed only if another server may reply to the client. */
  void onCommitted(Write write, NodeId leader);

  /** The sender of a message that has arrived had committed a write when it sent it. */
  void onCommitted(Write write, Passage result);

  /** An operator's request that does not cross the network. */
  void onLocalRequest(NodeId server, ClientRequest request);

  void onLocalResponse(NodeId server, ClientResponse response);
}
