package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.DamageReport;
import org.junit.jupiter.api.Test;

class DamageReportsIT {
  @Test
  void recordedCommandRestoresEveryFieldOfTheEvent() {
    DamageEvent damage =
        new DamageEvent("pvc/data-0", "ran \"rm 'a' && --b\"", "all data is lost", true, false);
    try (HostSession shell = new HostSession("")) {
      shell.run(ChaosLine.chaos(new DamageReport(damage)).toString());
      assertThat(shell.events(DamageEvent.class)).containsExactly(damage);
    }
  }
}
