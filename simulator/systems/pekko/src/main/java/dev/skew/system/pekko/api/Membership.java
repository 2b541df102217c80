package dev.skew.system.pekko.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One node's view of its cluster.
 *
 * @param selfUid the UID of the node's own actor system
 * @param members in the order of their addresses; empty until the node has joined
 * @param suspicions which members each unreachable member is suspected by
 * @param oldest the longest-standing member that is up, where singletons without a role belong
 * @param oldestPerRole the longest-standing member of each role, in the order of the roles
 */
public record Membership(
    long selfUid,
    List<Member> members,
    List<Suspicion> suspicions,
    Optional<String> leader,
    Optional<String> oldest,
    Map<String, String> oldestPerRole) {

  /** The view of a node that has not joined a cluster. */
  public static final Membership NONE =
      new Membership(0, List.of(), List.of(), Optional.empty(), Optional.empty(), Map.of());

  public Membership {
    members = List.copyOf(members);
    suspicions = List.copyOf(suspicions);
    oldestPerRole = Collections.unmodifiableMap(new TreeMap<>(oldestPerRole));
  }

  /** The failure detectors of some nodes have marked another as unreachable. */
  public record Suspicion(String node, List<String> observers) {

    public Suspicion {
      observers = List.copyOf(observers);
    }
  }

  /** The node itself, once it has joined. */
  public Optional<Member> self() {
    return members.stream().filter(member -> member.uid() == selfUid).findFirst();
  }

  /** Whether the node considers itself a full member. */
  public boolean isUp() {
    return self().filter(member -> member.status() == Member.Status.UP).isPresent();
  }
}
