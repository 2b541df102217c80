package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

class StartupTest {

  private static final String REMOVE =
      "etcdctl member remove $(etcdctl member list | grep etcd-2 | cut -d, -f1)";
  private static final String WIPE =
      "ssh etcd-2 'sudo systemctl stop etcd; sudo rm -rf /var/lib/etcd/member'";
  private static final String ADD = "etcdctl member add etcd-2 --peer-urls=http://etcd-2:2380";
  private static final String APPEND = " | ssh etcd-2 sudo tee -a /etc/default/etcd";
  private static final String START = "ssh etcd-2 sudo systemctl start etcd; sleep 4";
  private static final String LOG = "ssh etcd-2 journalctl -u etcd -n 8 -o cat";
  private static final String EXISTING =
      "ssh etcd-2 \"sudo sed -i '/STATE/s/new/existing/' /etc/default/etcd\"";

  private static EtcdShell shell(String consensus) {
    return new EtcdShell(
        TestScenarios.read(
            """
            name: startup
            duration: 1h
            topology:
              nodes: [{ role: etcd, count: 3, version: 3.4.23 }, { role: etcd, version: 3.4.23, spare: true }]
            consensus: { %s }
            """
                .formatted(consensus)),
        10);
  }

  @Test
  void replacedMemberJoinsOnlyWithThePrintedVariablesAndAnEmptyDirectory() {
    try (EtcdShell shell = shell("")) {
      shell.run(REMOVE, WIPE, ADD + " > added", START);
      assertThat(shell.type("etcdctl member list")).contains("unstarted");
      assertThat(shell.type(LOG)).contains("permanently removed");

      shell.type("cat added" + APPEND, START);
      assertThat(shell.type("etcdctl member list")).contains("unstarted");

      shell.run(WIPE, START, "etcdctl endpoint health --cluster");
    }
  }

  @Test
  void spareIsNotStartedByMemberAddAndNeedsTheWholeMemberList() {
    try (EtcdShell shell = shell("")) {
      String start = START.replace("etcd-2", "etcd-3");
      String log = LOG.replace("etcd-2", "etcd-3");
      shell.run(ADD.replace("etcd-2", "etcd-3") + " > added", "sleep 5");
      assertThat(shell.type("ssh etcd-3 systemctl is-active etcd")).startsWith("inactive");
      assertThat(shell.type(start, log)).contains("couldn't find local name \"etcd-3\"");

      String append = APPEND.replace("etcd-2", "etcd-3");
      shell.run("sed 's|etcd-1=http://etcd-1:2380,||' added" + append);
      assertThat(shell.type(start, log)).contains("member count is unequal");
      shell.run("sed s/etcd-1/etcd-9/g added" + append);
      assertThat(shell.type(start, log)).contains("no match found for existing member");

      shell.run("cat added" + append, start, "etcdctl endpoint health --cluster");
    }
  }

  @Test
  void wipedMemberCannotReturnUnderItsOldId() {
    try (EtcdShell shell = shell("")) {
      shell.run("chaos raft move-leader --to etcd-0", WIPE);
      assertThat(shell.type(START, LOG)).contains("has already been bootstrapped");

      shell.run(EXISTING);
      assertThat(shell.type(START, LOG)).contains("is out of range [lastIndex(0)]");
    }
  }

  @Test
  void automationConfiguresAndStartsAnAddedMember() {
    try (EtcdShell shell = shell("")) {
      shell.run("chaos etcd member-add --node etcd-3", "sleep 5");

      assertThat(shell.type("etcdctl member list")).doesNotContain("unstarted").hasLineCount(4);
    }
  }

  @Test
  void membersThatAllLoseTheirDataStartAnEmptyClusterUnlessTheStateIsExisting() {
    String[] lines = {
      "etcdctl put canary 1",
      "chaos etcd lose-data --nodes etcd-0,etcd-1,etcd-2",
      "sleep 10",
      "etcdctl get canary"
    };
    try (EtcdShell fresh = shell("");
        EtcdShell existing = shell("initialClusterState: existing")) {
      assertThat(fresh.type(lines)).isEmpty();
      assertThat(existing.type(lines)).contains("context deadline exceeded");
      assertThat(existing.type(LOG)).contains("cannot fetch cluster info");
    }
  }

  @Test
  void forceNewClusterAppliesAtEveryStartWhileItIsInTheFile() {
    String restart = "ssh etcd-2 sudo systemctl restart etcd; sleep 6";
    String list = "etcdctl --endpoints=etcd-2:2379 member list";
    String grow = "chaos raft add-member --node etcd-3; sleep 5";
    try (EtcdShell shell = shell("")) {
      shell.run("echo ETCD_FORCE_NEW_CLUSTER=true" + APPEND, restart);
      assertThat(shell.type(list)).hasLineCount(1);
      assertThat(shell.type(grow, list)).hasLineCount(2);
      assertThat(shell.type(restart, list)).hasLineCount(1);

      shell.run("ssh etcd-2 sudo sed -i /FORCE/d /etc/default/etcd");
      assertThat(shell.type(grow, restart, list)).hasLineCount(2);
    }
  }

  @Test
  void quotaOfTheFileAppliesFromTheNextStart() {
    String quota = "curl -s etcd-2:2379/metrics | grep ^etcd_server_quota_backend_bytes";
    String restart = "ssh etcd-2 sudo systemctl restart etcd; sleep 4";
    try (EtcdShell shell = shell("")) {
      shell.run("echo ETCD_QUOTA_BACKEND_BYTES=8GB" + APPEND);
      assertThat(shell.type(restart, LOG)).contains("invalid value \"8GB\"");

      shell.run("echo ETCD_QUOTA_BACKEND_BYTES=500000" + APPEND);
      assertThat(shell.type(restart, quota)).contains(" 500000");

      shell.run("chaos etcd configure --quota 100KiB --nodes etcd-2");
      assertThat(shell.type(quota)).contains(" 500000");
      assertThat(shell.type(restart, quota)).contains(" 102400");
    }
  }

  @Test
  void onlyRootWritesTheFileAndOnlySimulatedSettings() {
    try (EtcdShell shell = shell("")) {
      String before = shell.type("ssh etcd-2 cat /etc/default/etcd");

      assertThat(shell.type("ssh etcd-2 'sudo echo ETCD_NAME=etcd-2 >> /etc/default/etcd'"))
          .contains("Permission denied");
      assertThat(shell.type("echo ETCD_SNAPSHOT_COUNT=5" + APPEND))
          .contains("does not simulate ETCD_SNAPSHOT_COUNT");
      assertThat(shell.type("echo ETCD_AUTO_COMPACTION_RETENTION=99999999999999" + APPEND))
          .contains("not supported");
      assertThat(shell.type("ssh etcd-2 sudo sed -i /DATA_DIR/d /etc/default/etcd"))
          .contains("keep that line");
      assertThat(shell.type("seq 2000" + APPEND)).contains("File too large");
      assertThat(shell.type("chaos host write-file --nodes etcd-2 --path /etc/default/etcd"))
          .contains("keep that line");
      assertThat(shell.type("ssh etcd-2 cat /etc/default/etcd")).isEqualTo(before);
    }
  }

  @Test
  void directoryRestoredByRootNeedsChown() {
    String restore =
        "ssh etcd-2 sudo etcdctl snapshot restore /backup/etcd.db --data-dir=/var/lib/etcd --name=etcd-2"
            + " --initial-advertise-peer-urls=http://etcd-2:2380 --initial-cluster=etcd-2=http://etcd-2:2380";
    try (EtcdShell shell = shell("dataOwnership: true")) {
      shell.run("chaos etcd snapshot-save --file /backup/etcd.db", WIPE);
      assertThat(shell.type(restore)).contains("data-dir \"/var/lib/etcd\" exists");

      shell.run("ssh etcd-2 sudo rm -rf /var/lib/etcd");
      assertThat(shell.type(START, LOG)).contains("mkdir /var/lib/etcd: permission denied");
      shell.run(restore);
      assertThat(shell.type(START, LOG)).contains("error listing data dir");

      shell.run(
          "ssh etcd-2 sudo chown -R etcd:etcd /var/lib/etcd",
          START,
          "etcdctl --endpoints=etcd-2:2379 endpoint health");
    }
  }

  @Test
  void aDeletedDirectoryIsGoneUntilRootCreatesIt() {
    String chown = "ssh etcd-2 sudo chown etcd:etcd /var/lib/etcd";
    String list = "ssh etcd-2 ls -l /var/lib";
    try (EtcdShell shell = shell("dataOwnership: true")) {
      assertThat(shell.type(chown)).contains("only chown -R");
      shell.run(REMOVE, WIPE, "ssh etcd-2 sudo rm -rf /var/lib/etcd", "sleep 6", ADD + APPEND);

      assertThat(shell.type(list)).doesNotContain("etcd");
      assertThat(shell.type(chown))
          .contains("chown: cannot access '/var/lib/etcd': No such file or directory");
      assertThat(shell.type("ssh etcd-2 mkdir /var/lib/etcd")).contains("Permission denied");
      assertThat(shell.type("ssh etcd-2 sudo mkdir -p /var/lib/etcd/member"))
          .contains("create /var/lib/etcd first");

      shell.run("ssh etcd-2 sudo mkdir /var/lib/etcd");
      assertThat(shell.type(list)).containsPattern("root +root .* etcd");
      assertThat(shell.type(START, LOG)).contains("error listing data dir");
      shell.run(chown, START, "etcdctl --endpoints=etcd-2:2379 endpoint health");
    }
  }

  @Test
  void withoutTheFileAnAddedMemberStartsByItself() {
    try (EtcdShell shell = shell("configFile: false")) {
      shell.run(ADD.replace("etcd-2", "etcd-3"), "sleep 5", "etcdctl endpoint health --cluster");

      assertThat(shell.type("ssh etcd-2 cat /etc/default/etcd")).contains("No such file");
    }
  }
}
