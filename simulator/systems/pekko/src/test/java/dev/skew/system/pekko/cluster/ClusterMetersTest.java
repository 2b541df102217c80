package dev.skew.system.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterMetersTest {

  /** A view is the node's own letter, a colon, and its members, in capitals if they are down. */
  @ParameterizedTest(name = "{2}")
  @CsvSource({
    "a:abc b:abc c:abc, 1, all agree",
    "a:a b:bc c:bc, 2, one has formed its own cluster",
    "a:abc b:bc c:bc, 2, one has not learned of its removal",
    "a:abc b:Abc c:Abc, 2, one has not learned that it is down",
    "a:Abc b:bc c:bc, 1, one knows that it is down",
    "a:ac b:bc c:abc, 1, two have joined through the same node",
    "a: b:, 0, none has joined"
  })
  void nodesThatListEachOtherAreOneCluster(String views, int clusters, String situation) {
    List<Membership> all = Stream.of(views.split(" ", -1)).map(ClusterMetersTest::view).toList();

    assertThat(ClusterMeters.countClusters(all)).as(situation).isEqualTo(clusters);
  }

  private static Membership view(String text) {
    List<Member> members = text.substring(2).chars().mapToObj(ClusterMetersTest::member).toList();
    return new Membership(
        text.charAt(0), members, List.of(), Optional.empty(), Optional.empty(), Map.of());
  }

  private static Member member(int letter) {
    int uid = Character.toLowerCase(letter);
    Member.Status status = letter == uid ? Member.Status.UP : Member.Status.DOWN;
    return new Member(Character.toString(uid), uid, status, List.of(), true);
  }
}
