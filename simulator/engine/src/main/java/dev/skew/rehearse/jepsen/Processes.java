package dev.skew.rehearse.jepsen;

import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Assigns Jepsen's processes to sessions. A process has one operation at a time, but the operations
 * of a session can overlap, so a session has as many processes as it needs.
 */
final class Processes {

  /** One session of a client with one store. */
  record Session(String store, NodeId client, int number) {}

  private final Map<Session, Deque<Long>> idle = new HashMap<>(); // never iterated
  private long count;

  /** A process of the session that has no operation. */
  long acquire(Session session) {
    Deque<Long> available = idle.get(session);
    return available == null || available.isEmpty() ? count++ : available.pop();
  }

  /** Lets a process begin another operation. A process that is not released is retired. */
  void release(Session session, long process) {
    idle.computeIfAbsent(session, absent -> new ArrayDeque<>()).push(process);
  }

  boolean isEmpty() {
    return count == 0;
  }
}
