package dev.skew.system.pekko.api;

import java.util.List;

/**
 * A member of a cluster, as one node sees it.
 *
 * @param node the name of its machine
 * @param uid distinguishes the actor systems that have run on that machine
 * @param roles in alphabetical order
 * @param isReachable false if any member's failure detector suspects it
 */
public record Member(
    String node, long uid, Status status, List<String> roles, boolean isReachable) {

  public Member {
    roles = List.copyOf(roles);
  }

  /** Pekko's states of a member. */
  public enum Status {
    JOINING,
    WEAKLY_UP,
    UP,
    PREPARING_FOR_SHUTDOWN,
    READY_FOR_SHUTDOWN,
    LEAVING,
    EXITING,
    DOWN,
    REMOVED
  }
}
