package dev.skew.system.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.api.Membership.Suspicion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MissingPeersTest {

  @Test
  void onlyTheEndsOfOneBrokenLinkMissEachOther() {
    Membership view = viewWith(new Suspicion("a", List.of("b")), new Suspicion("b", List.of("a")));

    assertThat(MissingPeers.of("a", view)).containsExactly("b");
    assertThat(MissingPeers.of("c", view)).isEmpty();
  }

  @Test
  void aNodeMissesAMemberThatOnlyItsNeighborMonitors() {
    Membership view = viewWith(new Suspicion("a", List.of("b")));

    assertThat(MissingPeers.of("c", view)).containsExactly("a");
  }

  private static Membership viewWith(Suspicion... suspicions) {
    List<String> suspects = Stream.of(suspicions).map(Suspicion::node).toList();
    List<Member> members =
        Stream.of("a", "b", "c")
            .map(
                node ->
                    new Member(
                        node,
                        node.charAt(0),
                        Member.Status.UP,
                        List.of(),
                        !suspects.contains(node)))
            .toList();
    return new Membership(
        0, members, List.of(suspicions), Optional.empty(), Optional.empty(), Map.of());
  }
}
