package dev.skew.system.pekko.cluster;

import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import java.util.List;

/**
 * The members with which a node's side has lost contact. One broken link makes both of its ends
 * unreachable for the whole cluster, so the reports of unreachable members do not count.
 */
final class MissingPeers {

  private MissingPeers() {}

  static List<String> of(String self, Membership view) {
    List<String> trusted =
        view.members().stream()
            .filter(member -> member.isReachable() || member.node().equals(self))
            .map(Member::node)
            .toList();
    return view.suspicions().stream()
        .filter(suspicion -> suspicion.observers().stream().anyMatch(trusted::contains))
        .map(Membership.Suspicion::node)
        .filter(node -> !node.equals(self))
        .distinct()
        .toList();
  }
}
