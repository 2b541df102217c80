package dev.skew.rehearse.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedLineTest {

  @ParameterizedTest
  @CsvSource({
    "secret, kubectl describe secret db, kubectl get Secrets, true",
    "secret, kubectl describe secret db, kubectl describe secret/db, true",
    "secret, kubectl describe secret db, cat stale-secret, false",
    "rm, sudo rm -r /tmp/a, etcdctl alarm list, false",
    "up, promql up, uptime, false",
    "etcd, systemctl start etcd, ssh etcd-0 uptime, false",
    "has_leader, promql etcd_server_has_leader, etcd_server_has_leader == 0, true",
    "get deploy, kubectl get deploy, kubectl get deployments, true",
    "df -, df -h, df -i, true",
    "journal, '', journalctl, true"
  })
  void aTextIsAWordWhereItIsOneInTheCommandOfItsStep(
      String condition, String command, String typed, boolean isMet) {
    assertThat(new TypedLine(typed, List.of()).meets(condition, command)).isEqualTo(isMet);
  }

  @ParameterizedTest
  @CsvSource({
    "secret, kubectl describe secret db, runbook stale-secret, false",
    "status, nodetool status, status-update all is well, false",
    "runbook disk-full, runbook disk-full, say runbook disk-full, false",
    "runbook disk, runbook disk, runbook disk-full, false",
    "runbook disk-full, runbook disk-full, runbook disk-full, true",
    "escalate status, until escalate status; do sleep 30; done, escalate status, true"
  })
  void aMentionCountsOnlyForAStepOfItsTool(
      String condition, String command, String typed, boolean isMet) {
    assertThat(new TypedLine("", List.of(typed)).meets(condition, command)).isEqualTo(isMet);
  }
}
