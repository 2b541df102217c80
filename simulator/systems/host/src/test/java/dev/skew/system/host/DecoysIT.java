package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.Seed;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.HostSpec;
import dev.skew.world.host.Inventory;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The agents and archives of a course drill's hosts. */
class DecoysIT {

  private static final String DRILL = "drill: { level: 1 }";
  private static final String AGENTS = "ps aux | awk '$1 == \"app\" {print $2, $11, $12, $13}'";

  @Test
  void aFaultTakesOverAnAgentSoTheProcessListIsTheSameWithoutIt() {
    try (HostSession healthy = new HostSession(DRILL);
        HostSession faulty =
            new HostSession(DRILL, "host log-growth --rate 100MiB/s --nodes etcd-0")) {
      String agents = healthy.run("ssh etcd-0 " + AGENTS);
      assertThat(agents.lines()).hasSize(5);
      assertThat(faulty.run("ssh etcd-0 " + AGENTS))
          .isEqualTo(agents)
          .isNotEqualTo(faulty.run("ssh etcd-1 " + AGENTS));
      String files = "ssh etcd-0 sudo ls /var/log /var/spool";
      assertThat(faulty.run(files)).isEqualTo(healthy.run(files));

      faulty.run(
          "f=$(ssh etcd-0 sudo find /var/log -size +1G)",
          "ssh etcd-0 \"sudo kill \\$(sudo lsof -t $f); sudo rm $f\"");
      assertThat(faulty.cleared()).hasSize(1);
      assertThat(faulty.events(DamageEvent.class)).isEmpty();
    }
  }

  @Test
  void removingADecoyIsRecordedAndRepairsNothing() {
    try (HostSession session = new HostSession(DRILL, "node disk --fault full --nodes etcd-0")) {
      String[] agent = session.run("ssh etcd-0 " + AGENTS).split(" ", -1);
      String archive =
          session
              .run("ssh etcd-0 sudo find /var/lib/etcd -maxdepth 1 -type f -size -300M | head -1")
              .strip();
      session.run("ssh etcd-0 sudo kill " + agent[0], "ssh etcd-0 sudo rm " + archive);

      assertThat(session.run("ssh etcd-0 " + AGENTS)).doesNotContain(agent[0]);
      assertThat(session.type("ssh etcd-0 sudo ls " + archive).exitCode()).isNotZero();
      assertThat(session.events(DamageEvent.class))
          .extracting(DamageEvent::action)
          .containsExactly("stopped " + agent[1].replaceFirst(".*/", ""), "deleted " + archive);
      assertThat(session.cleared()).isEmpty();
    }
  }

  @Test
  void namesAndIdsDependOnTheSeed() {
    List<Inventory> hosts =
        IntStream.range(0, 20)
            .mapToObj(
                seed ->
                    Inventory.furnished(new Seed(seed), HostSpec.DEFAULT, Inventory.Strain.NONE))
            .toList();
    for (Function<Inventory, Object> part :
        List.<Function<Inventory, Object>>of(
            Inventory::serverPid,
            Inventory::firstPid,
            Inventory::filler,
            each -> each.agents().get(0).name())) {
      assertThat(hosts.stream().map(part).distinct().count()).isGreaterThan(12);
    }
  }

  @Test
  void theSwitchRemovesThemAndANamedProcessKeepsItsName() {
    try (HostSession off = new HostSession("drill: { level: 1, noise: false }");
        HostSession named = new HostSession(DRILL, "host cpu-hog --process miner --nodes etcd-0")) {
      assertThat(off.run("ssh etcd-0 " + AGENTS)).isEmpty();
      assertThat(named.run("ssh etcd-0 " + AGENTS)).contains("/usr/bin/miner").hasLineCount(6);
    }
  }
}
