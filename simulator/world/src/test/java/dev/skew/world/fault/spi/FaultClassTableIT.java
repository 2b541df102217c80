package dev.skew.world.fault.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FaultClassTableIT {

  private final FaultClassTable table = FaultClassTable.shared();

  @Test
  void aHintMayContainAPipe() {
    FaultClass parsed = table.parse("stuck | 7 | it hangs | hung wedged | | run ps | head");

    assertThat(parsed.order()).isEqualTo(7);
    assertThat(parsed.aliases()).containsExactly("hung", "wedged");
    assertThat(parsed.alerts()).isEmpty();
    assertThat(parsed.whereToLook()).isEqualTo("run ps | head");
  }

  @Test
  void aRefinementHasTheSymptomsOfItsGeneralClass() {
    FaultClass parsed = table.parse("worn | disk | a disk is worn out");

    assertThat(parsed.general()).contains(FaultClass.DISK);
    assertThat(parsed.alerts()).isEqualTo(FaultClass.DISK.alerts());
  }

  @Test
  void aSystemAddsItsOwnAlertsToASharedClass() {
    FaultClass parsed = table.parse("connection-leak | | | | PoolFull | count the sessions");

    assertThat(parsed.description()).isEqualTo("a client uses up the database's connections");
    assertThat(parsed.alerts()).containsExactly("PoolFull");
  }

  @Test
  void anUnknownLabelIsRefused() {
    assertThatThrownBy(() -> table.parse("worn | dsik | worn out"))
        .hasMessageContaining("no class dsik");
  }
}
