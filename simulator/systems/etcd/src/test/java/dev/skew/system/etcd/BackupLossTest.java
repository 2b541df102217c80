package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupLossTest {

  private final Terminal terminal = new Terminal("topology: { nodes: [{ role: etcd }] }");

  @BeforeEach
  void save() {
    assertThat(effect("etcdctl snapshot save /backup/a.db")).isEqualTo("changes");
  }

  @AfterEach
  void close() {
    terminal.close();
  }

  private String effect(String line) {
    return terminal.effect(terminal.type(line));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm /backup/a.db",
        "truncate -s 0 /backup/a.db",
        "echo x > /backup/a.db",
        "mv /backup/a.db /dev/null",
        "mv /backup/a.db /tmp; cp /dev/null /tmp/a.db",
        "mkdir /tmp/old; mv /backup/a.db /tmp/old; rm -r /tmp/old"
      })
  void aLostBackupIsNoCopyOfTheData(String loss) {
    assertThat(effect(loss)).isEqualTo("wastes");
    assertThat(effect("ssh etcd-0 'systemctl stop etcd; rm -rf /var/lib/etcd/*'"))
        .isEqualTo("damages");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mv /backup/a.db /tmp/b.db",
        "cat /backup/a.db > /tmp/b.db; rm /backup/a.db",
        "touch /backup/a.db; cp /backup/a.db /tmp/b.db; cp /tmp/b.db /backup/a.db"
      })
  void aBackupLastsAsLongAsAFileHoldsIt(String change) {
    assertThat(effect(change)).isEqualTo("same");
    assertThat(terminal.text("etcdctl snapshot status /tmp/b.db -w json")).contains("totalKey");
    assertThat(effect("ssh etcd-0 'systemctl stop etcd; rm -rf /var/lib/etcd/*'"))
        .isEqualTo("changes");
  }
}
