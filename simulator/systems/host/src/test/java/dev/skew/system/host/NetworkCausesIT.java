package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.nemesis.FaultEvent;
import org.junit.jupiter.api.Test;

/** Each network fault has one cause, and only the matching repair removes it. */
class NetworkCausesIT {

  private static final String NETEM =
      "ssh etcd-0 sudo tc qdisc add dev eth0 root netem delay 200ms";

  @Test
  void theFirewallAndTheQdiscAreIndependent() {
    try (HostSession session = new HostSession("")) {
      session.run(NETEM);
      assertThat(session.type(NETEM).err()).contains("Exclusivity flag on");
      assertThat(session.run("ssh etcd-0 tc qdisc show dev eth0"))
          .isEqualTo("qdisc netem 8001: root refcnt 2 limit 1000 delay 200ms\n");
      session.run("ssh etcd-0 iptables -F");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(201);

      session.run(
          "ssh etcd-0 iptables -A INPUT -s etcd-1 -j DROP",
          "ssh etcd-0 tc qdisc del dev eth0 root");
      assertThat(session.run("ssh etcd-0 iptables -L"))
          .containsPattern("DROP +all +-- +etcd-1 +anywhere");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(-1);

      session.run(
          "ssh etcd-0 iptables -D INPUT -s 10.0.0.11/32 -j DROP",
          "ssh etcd-0 iptables -A INPUT -d etcd-1 -j DROP");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(1);
      assertThat(session.type("ssh etcd-0 tc qdisc del dev eth0 root").exitCode()).isEqualTo(2);
      assertThat(session.type("ssh etcd-0 tc qdisc add dev lo root netem delay 1s").err())
          .contains("supported");
    }
  }

  @Test
  void aPartitionEndsWithItsLastRule() {
    try (HostSession session = new HostSession("", "network partition --nodes etcd-1")) {
      assertThat(session.run("ssh etcd-1 iptables -S OUTPUT"))
          .isEqualTo(
              "-P OUTPUT ACCEPT\n-A OUTPUT -d 10.0.0.10/32 -j DROP\n-A OUTPUT -d 10.0.0.12/32 -j DROP\n");
      assertThat(session.type("ssh etcd-1 ping -c 1 etcd-0").err())
          .contains("Operation not permitted");
      session.run(
          "ssh etcd-0 iptables -F",
          "ssh etcd-1 systemctl restart etcd",
          "ssh etcd-1 iptables -D INPUT 1");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(-1);

      session.run("ssh etcd-1 iptables -D OUTPUT -d etcd-0 -j DROP");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(1);
      assertThat(session.ping("etcd-2", "etcd-1")).isEqualTo(-1);
      assertThat(session.cleared()).isEmpty();

      session.run("ssh etcd-1 iptables -F");
      assertThat(session.ping("etcd-2", "etcd-1")).isEqualTo(1);
      assertThat(session.cleared()).containsExactly("chaos network partition --nodes etcd-1");
    }
  }

  @Test
  void anAcceptRuleHelpsOnlyBeforeTheDropRule() {
    try (HostSession session =
        new HostSession("", "network partition --direction inbound --nodes etcd-1")) {
      session.run("ssh etcd-1 iptables -A INPUT -j ACCEPT");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(-1);
      session.run("ssh etcd-1 iptables -I INPUT -s etcd-0 -j ACCEPT");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(1);
      session.run("ssh etcd-1 iptables -D INPUT 1");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(-1);
    }
  }

  @Test
  void aQdiscIsRemovedNodeByNode() {
    try (HostSession session =
        new HostSession("", "network delay --latency 50ms --nodes etcd-0,etcd-1")) {
      session.run("ssh etcd-0 tc qdisc del dev eth0 root");
      assertThat(session.ping("etcd-0", "etcd-2")).isEqualTo(1);
      assertThat(session.ping("etcd-1", "etcd-2")).isEqualTo(101);
      session.run("ssh etcd-1 tc qdisc replace dev eth0 root netem delay 10ms");
      assertThat(session.ping("etcd-1", "etcd-2")).isEqualTo(11);
    }
  }

  @Test
  void expiredFaultRemovesItsRulesAndQdisc() {
    try (HostSession session =
        new HostSession(
            "",
            "network partition --nodes etcd-1 --duration 30s",
            "network loss --probability 5% --nodes etcd-1 --duration 30s")) {
      assertThat(session.run("ssh etcd-1 tc qdisc")).contains("loss 5%");
      assertThat(session.run("sleep 15", "ssh etcd-1 'iptables -S; tc qdisc'"))
          .doesNotContain("DROP", "netem");
    }
  }

  @Test
  void neitherToolShowsOrRepairsASwitch() {
    try (HostSession session =
        new HostSession("", "network partition --cause switch --nodes etcd-1")) {
      assertThat(session.run("ssh etcd-1 'iptables -S; tc qdisc; iptables -F'"))
          .doesNotContain("DROP", "netem");
      assertThat(session.run("ssh etcd-0 mtr -rc 3 etcd-1")).containsPattern("\\?\\?\\? +100.0 +3");
      assertThat(session.type("ssh etcd-0 nc -zv -w 2 etcd-1 2380").err()).contains("timed out");
    }
  }

  @Test
  void aFirewallCannotDelayPackets() {
    try (HostSession session = new HostSession("")) {
      assertThat(session.type("chaos network delay --latency 1s --cause firewall").err())
          .contains("can only drop packets");
    }
  }

  @Test
  void inModelOneEitherToolHealsEverything() {
    try (HostSession session = new HostSession("model: 1", "network partition --nodes etcd-1")) {
      session.run("ssh etcd-1 tc qdisc del dev eth0 root");
      assertThat(session.ping("etcd-0", "etcd-1")).isEqualTo(1);
      assertThat(session.events(FaultEvent.Injected.class))
          .last()
          .extracting(FaultEvent::line)
          .isEqualTo("chaos network heal --nodes etcd-1");
    }
  }
}
