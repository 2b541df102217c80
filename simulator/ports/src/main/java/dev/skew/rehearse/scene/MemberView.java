package dev.skew.rehearse.scene;

import java.util.List;

/**
 * What a server reports about its place in a cluster whose members join and leave.
 *
 * @param status its own status, such as {@code joining} or {@code up}
 * @param isLeader whether it considers itself the leader of those members
 * @param members the names of the members that it knows, including itself; none until it has joined
 * @param singletons the tasks that it runs, and that no other member may run
 */
public record MemberView(
    String status, boolean isLeader, List<String> members, List<String> singletons) {

  public MemberView {
    members = List.copyOf(members);
    singletons = List.copyOf(singletons);
  }
}
