package dev.skew.system.etcd.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.system.etcd.etcdctl.EtcdHealth.Health;
import dev.skew.system.etcd.etcdctl.EtcdctlText.Format;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The exact output of etcdctl 3.4.23 with one of three members partitioned. */
class EtcdctlTextTest {

  private static final long CLUSTER = 6589224813061526867L;
  private static final long FIRST = Long.parseUnsignedLong("fa4910f139acf007", 16);
  private static final long SECOND = Long.parseUnsignedLong("caa02f5db90751d6", 16);
  private static final long THIRD = Long.parseUnsignedLong("d109bb312d77017c", 16);

  private static final List<MemberStatus> MEMBERS =
      List.of(member(2, SECOND, 0), member(3, THIRD, FIRST), member(1, FIRST, FIRST));

  private static MemberStatus member(int number, long id, long leader) {
    String endpoint = "http://10.78.0." + number + ":2379";
    return new MemberStatus(
        endpoint, CLUSTER, id, "3.4.23", 135_168, 829, leader, false, 35, 866, 866, 135_168,
        2L << 30, List.of());
  }

  @Test
  void drawsTheTable() {
    assertThat(EtcdctlText.status(MEMBERS, Format.TABLE, 4))
        .isEqualTo(
            """
            +-----------------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+-----------------------+
            |       ENDPOINT        |        ID        | VERSION | DB SIZE | IS LEADER | IS LEARNER | RAFT TERM | RAFT INDEX | RAFT APPLIED INDEX |        ERRORS         |
            +-----------------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+-----------------------+
            | http://10.78.0.2:2379 | caa02f5db90751d6 |  3.4.23 |  135 kB |     false |      false |        35 |        866 |                866 | etcdserver: no leader |
            | http://10.78.0.3:2379 | d109bb312d77017c |  3.4.23 |  135 kB |     false |      false |        35 |        866 |                866 |                       |
            | http://10.78.0.1:2379 | fa4910f139acf007 |  3.4.23 |  135 kB |      true |      false |        35 |        866 |                866 |                       |
            +-----------------------+------------------+---------+---------+-----------+------------+-----------+------------+--------------------+-----------------------+
            """);
  }

  @Test
  void writesALineForEachMember() {
    assertThat(EtcdctlText.status(MEMBERS, Format.SIMPLE, 4).lines())
        .containsExactly(
            "http://10.78.0.2:2379, caa02f5db90751d6, 3.4.23, 135 kB, false, false, 35, 866, 866,"
                + " etcdserver: no leader",
            "http://10.78.0.3:2379, d109bb312d77017c, 3.4.23, 135 kB, false, false, 35, 866, 866, ",
            "http://10.78.0.1:2379, fa4910f139acf007, 3.4.23, 135 kB, true, false, 35, 866, 866, ");
  }

  @Test
  void omitsEmptyFieldsFromJson() {
    assertThat(EtcdctlText.status(MEMBERS.subList(0, 2), Format.JSON, 4))
        .isEqualTo(
            "[{\"Endpoint\":\"http://10.78.0.2:2379\",\"Status\":{\"header\":{\"cluster_id\":"
                + "6589224813061526867,\"member_id\":14600722071517876694,\"revision\":829,"
                + "\"raft_term\":35},\"version\":\"3.4.23\",\"dbSize\":135168,\"raftIndex\":866,"
                + "\"raftTerm\":35,\"raftAppliedIndex\":866,\"errors\":[\"etcdserver: no leader\"],"
                + "\"dbSizeInUse\":135168}},{\"Endpoint\":\"http://10.78.0.3:2379\",\"Status\":{"
                + "\"header\":{\"cluster_id\":6589224813061526867,\"member_id\":"
                + "15062776248607900028,\"revision\":829,\"raft_term\":35},\"version\":\"3.4.23\","
                + "\"dbSize\":135168,\"leader\":18034964811022659591,\"raftIndex\":866,"
                + "\"raftTerm\":35,\"raftAppliedIndex\":866,\"dbSizeInUse\":135168}}]\n");
  }

  @Test
  void printsHealthToStandardError() {
    List<Health> all =
        List.of(
            new Health("http://10.78.0.1:2379", true, 13_708_295),
            new Health("http://10.78.0.2:2379", false, 5_000_000_000L));

    ShellAnswer answer = EtcdHealth.answer(all, Format.SIMPLE, "");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err())
        .isEqualTo(
            """
            http://10.78.0.1:2379 is healthy: successfully committed proposal: took = 13.708295ms
            http://10.78.0.2:2379 is unhealthy: failed to commit proposal: context deadline exceeded
            Error: unhealthy cluster
            """);
  }

  @Test
  void writesSizesAsGoDoes() {
    assertThat(List.of(20L, 53_248L, 9_999L, 2_149_000L, 12_900_000L))
        .extracting(EtcdctlText::bytes)
        .containsExactly("20 B", "53 kB", "10 kB", "2.1 MB", "13 MB");
  }
}
