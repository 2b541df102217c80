package dev.skew.system.etcd.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Key and member commands, compared with the output of a real etcdctl 3.4.16. */
class EtcdctlTest {

  private static final String SCENARIO =
      """
      name: three-and-one
      duration: 10m
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: etcd, count: 1, spare: true }
          - { role: client }
      workloads:
        - { name: config, target: consensus, open: { rate: 20/s }, keys: { count: 3 }, mix: { write: 100 }, stop: 9s }
      """;

  private SingleUserShell session;

  @BeforeEach
  void openSession() throws ScenarioException {
    RunRequest request = RunRequest.of(ScenarioReader.read("three.yaml", SCENARIO), 7);
    session =
        new SingleUserShell(request, 10 * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE);
  }

  @AfterEach
  void closeSession() {
    session.close();
  }

  private String type(String line) {
    return session.type(line).text();
  }

  private static String id(int member) {
    return MemberId.of(new NodeId(member, "etcd-" + member));
  }

  @Test
  void rangesOfKeysAreRead() {
    assertThat(type("etcdctl get key-0 key-2 --keys-only")).isEqualTo("key-0\n\nkey-1\n\n");
    assertThat(type("etcdctl get key-1 --from-key --order=DESCEND --limit=1"))
        .startsWith("key-2\n");
    assertThat(type("etcdctl get key- --prefix --print-value-only").lines()).hasSize(3);
    assertThat(type("etcdctl get nothing")).isEmpty();
  }

  @Test
  void keysHaveTheirRevisionsInJson() {
    assertThat(type("etcdctl get key-0 -w json | jq -r .kvs[0].key")).isEqualTo("a2V5LTA=\n");
    assertThat(type("etcdctl get key --prefix --limit=2 -w json"))
        .endsWith("],\"more\":true,\"count\":3}\n");
    assertThat(Json.text("a \"b\"")).isEqualTo("\"a \\\"b\\\"\"");
    assertThat(type("etcdctl get nothing -w json")).matches("\\{\"header\":\\{[^}]*}}\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "get | get command needs one argument as key and an optional argument as range_end",
        "get '' | etcdserver: key is not provided",
        "get a --order=UP | bad sort order UP",
        "get a --sort-by=AGE | bad sort target AGE",
        "get a --rev=100000 | etcdserver: mvcc: required revision is a future revision",
        "get a -w table | table not supported as output format",
        "get a --consistency=x | unknown consistency flag \"x\"",
        "member remove | member ID is not provided",
        "member remove 12 | etcdserver: member not found",
        "member add | member name not provided",
        "member add etcd-3 | member peer urls not provided",
        "member add etcd-1 --peer-urls=http://etcd-1:2380 | etcdserver: Peer URLs already exists",
        "member add etcd-9 --peer-urls=http://etcd-9:2380 | unknown spare node"
            + " \"etcd-9\"; expected one of etcd-3",
      })
  void refusesAsTheRealOneDoes(String call, String error) {
    assertThat(session.type("etcdctl " + call).err()).endsWith("Error: " + error + "\n");
  }

  @Test
  void memberIsReplacedByASpareOne() {
    assertThat(type("etcdctl member remove " + id(1)))
        .matches("Member " + id(1) + " removed from cluster [0-9a-f ]{16}\n");
    type("sleep 5"); // it may have been the leader
    assertThat(type("etcdctl member add etcd-3 --peer-urls=http://etcd-3:2380"))
        .startsWith("Member " + id(3) + " added to cluster ")
        .contains("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");

    type("sleep 10");

    assertThat(type("etcdctl endpoint status --cluster | grep -c true")).isEqualTo("1\n");
    assertThat(type("etcdctl endpoint hashkv --cluster | awk '{print $2}' | sort -u | wc -l"))
        .isEqualTo("1\n");
    assertThat(type("etcdctl member list")).contains("etcd-3").doesNotContain("etcd-1");
  }
}
