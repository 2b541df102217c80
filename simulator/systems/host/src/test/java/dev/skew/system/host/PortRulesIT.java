package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Firewall rules for ports, and signals sent through systemd. */
class PortRulesIT {

  private static final String HAS_LEADER = "etcd_server_has_leader{instance=~\"etcd-1.*\"}";

  @Test
  void thePeerPortCutsPeersButNotClientsOrScrapes() {
    try (HostSession session = new HostSession("")) {
      session.run(
          "ssh etcd-1 iptables -A INPUT -p tcp --dport 2380 -j DROP",
          "ssh etcd-1 iptables -A OUTPUT -p tcp --dport 2380 -j DROP",
          "sleep 25");

      assertThat(query(session, HAS_LEADER)).contains("=> 0");
      assertThat(connects(session, "etcd-0", "etcd-1 2380")).isFalse();
      assertThat(connects(session, "etcd-1", "etcd-0 2380")).isFalse();
      assertThat(connects(session, "etcd-0", "etcd-1 2379")).isTrue();
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(1);
      session.run("ssh etcd-0 curl -s etcd-1:2379/version");
      session.run("etcdctl --endpoints etcd-1:2379 get a --consistency s");
      assertThat(session.run("ssh etcd-1 iptables -L INPUT -nv --line-numbers"))
          .containsPattern("\n1 +[1-9]\\d* .* DROP +6 +-- .* tcp dpt:2380\n");

      session.run(
          "ssh etcd-1 iptables -C INPUT -p tcp -m tcp --dport 2380 -j DROP",
          "ssh etcd-1 iptables -D INPUT -p tcp --dport 2380 -j DROP",
          "ssh etcd-1 iptables -D OUTPUT 1",
          "sleep 25");
      assertThat(query(session, HAS_LEADER)).contains("=> 1");
      assertThat(session.cleared()).hasSize(2);
    }
  }

  /** In three network namespaces, etcd 3.4 found its leader 67 s after the cut. */
  @Test
  void aLeaderGivesUpAConnectionThatARuleStillBlocks() {
    try (HostSession session = new HostSession("")) {
      session.run(
          "ssh etcd-1 iptables -A INPUT -p tcp --dport 2380 -j DROP",
          "ssh etcd-1 iptables -A OUTPUT -p tcp --dport 2380 -j DROP",
          "sleep 25",
          "ssh etcd-1 iptables -D INPUT 1",
          "sleep 20");
      assertThat(query(session, HAS_LEADER)).contains("=> 0");

      session.run("sleep 45");
      assertThat(query(session, HAS_LEADER)).contains("=> 1");
    }
  }

  @Test
  void theClientPortCutsClientsAndScrapesButNotPeers() {
    try (HostSession session = new HostSession("")) {
      session.run("ssh etcd-1 iptables -A OUTPUT -p tcp --sport 2379 -j DROP", "sleep 30");

      assertThat(query(session, "up{job=\"etcd\"} == 0")).containsOnlyOnce("=>").contains("etcd-1");
      assertThat(session.type("etcdctl --endpoints etcd-1:2379 put a b").exitCode()).isNotZero();
      assertThat(session.type("curl -m 2 etcd-1:2379/version").exitCode()).isEqualTo(28);
      assertThat(connects(session, "etcd-0", "etcd-1 2379")).isFalse();

      // With etcd-2 stopped, a write needs etcd-1.
      session.run("ssh etcd-2 systemctl stop etcd", "sleep 5");
      session.run("etcdctl --endpoints etcd-0:2379 put a b");
    }
  }

  @Test
  void anUnusedPortChangesNothing() {
    try (HostSession session = new HostSession("")) {
      String rule = "-A INPUT -p tcp -m multiport --dports 81,8000:8010 -j DROP";
      session.run("ssh etcd-1 iptables " + rule, "ssh etcd-2 systemctl stop etcd", "sleep 10");

      session.run("etcdctl --endpoints etcd-1:2379 put a b");
      assertThat(session.run("ssh etcd-1 iptables -S INPUT")).endsWith(rule + "\n");
      assertThat(session.run("ssh etcd-1 iptables -L INPUT -v"))
          .containsPattern("\n +0 .* tcp .* multiport dports 81,8000:8010\n");
      assertThat(session.type("nc -zv -w 1 etcd-1 81").err()).contains("timed out");
      assertThat(session.type("nc -zv -w 1 etcd-1 82").err()).contains("refused");
    }
  }

  @Test
  void acceptingThePeerPortLetsAMemberThroughAPartition() {
    try (HostSession session = new HostSession("", "network partition --nodes etcd-1")) {
      session.run(
          "ssh etcd-1 'for c in INPUT OUTPUT; do for p in dport sport; do iptables -I $c -p tcp --$p 2380 -j ACCEPT; done; done'",
          "sleep 25");

      assertThat(query(session, HAS_LEADER)).contains("=> 1");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(-1);
      assertThat(connects(session, "etcd-0", "etcd-1 2380")).isTrue();
      assertThat(connects(session, "etcd-0", "etcd-1 2379")).isFalse();
    }
  }

  @Test
  void rulesThatCannotBeSimulatedAreRefused() {
    try (HostSession session = new HostSession("")) {
      assertRefused(session, "-p tcp --dport 22", "would end all logins");
      assertRefused(session, "-p udp --dport 123", "-p udp is not supported");
      assertRefused(session, "-p tcp --dport 70000", "invalid port `70000'");
      assertRefused(session, "-p tcp --dport 1,2", "needs -m multiport");
      assertRefused(session, "-p tcp --dport 40000:50000", "cover all of 32768:60999");
      assertRefused(session, "-p tcp --dport 80 -m statistic --probability 0.1", "not supported");
      assertThat(session.run("ssh etcd-1 iptables -S INPUT")).isEqualTo("-P INPUT ACCEPT\n");
    }
  }

  @Test
  void systemctlSendsSignalsToAUnit() {
    try (HostSession session = new HostSession("")) {
      String state = "ssh etcd-1 ps -o stat= -C etcd";
      assertThat(session.run("ssh etcd-1 systemctl kill -s SIGSTOP etcd", state)).startsWith("T");
      assertThat(session.run("ssh etcd-1 systemctl kill --signal=CONT etcd", state))
          .startsWith("S");

      session.run(
          "ssh etcd-1 systemctl kill etcd", "ssh etcd-2 systemctl kill -s 9 etcd", "sleep 20");
      assertThat(session.type("ssh etcd-1 systemctl is-active etcd").text())
          .isEqualTo("inactive\n");
      assertThat(session.run("ssh etcd-2 journalctl -u etcd"))
          .contains("Failed with result 'signal'");
      assertThat(session.type("ssh etcd-0 systemctl kill -s USR9 etcd").err())
          .contains("not supported");
    }
  }

  private static void assertRefused(HostSession session, String match, String reason) {
    assertThat(session.type("ssh etcd-1 iptables -A INPUT " + match + " -j DROP").err())
        .contains(reason);
  }

  private static boolean connects(HostSession session, String from, String target) {
    return session.type("ssh " + from + " nc -z -w 1 " + target).exitCode() == 0;
  }

  private static String query(HostSession session, String query) {
    return session.run("promql '" + query + "'");
  }
}
