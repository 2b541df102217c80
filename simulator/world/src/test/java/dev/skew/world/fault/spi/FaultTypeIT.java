package dev.skew.world.fault.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultTypeIT {

  private record Action() implements Fault {}

  @ParameterizedTest
  @CsvSource({
    "network, reroute, NETWORK, false",
    "firewall, open, NETWORK, false",
    "qdisc, add, NETWORK, false",
    "time, sync, CLOCK, false",
    "host, swap, MACHINE, false",
    "lock, write-file, SERVER, true"
  })
  void anExtensionKeepsThePropertiesThatItsNameImplies(
      String group, String name, FaultType.Layer layer, boolean isServerSetup) {
    assertThat(type(group, name).layer()).isEqualTo(layer);
    assertThat(type(group, name).isServerSetup()).isEqualTo(isServerSetup);
  }

  @Test
  void declaredPropertiesDoNotDependOnTheName() {
    FaultType<Action> type =
        FaultType.on(FaultType.Layer.MACHINE, "time", "write-file", Action.class)
            .make("act", args -> new Action());

    assertThat(type.layer()).isEqualTo(FaultType.Layer.MACHINE);
    assertThat(type.isServerSetup()).isFalse();
  }

  @Test
  void builtInCommandsDeclareTheLayersWithWhichReleasedDrillsWereScored() {
    assertThat(FaultTypes.all())
        .allSatisfy(
            each -> {
              FaultType<Action> released = type(each.verb().group(), each.verb().name());
              assertThat(each.layer()).as(each.verb().call()).isEqualTo(released.layer());
              assertThat(each.isServerSetup()).isEqualTo(released.isServerSetup());
            });
  }

  private static FaultType<Action> type(String group, String name) {
    return FaultType.of(group, name, Action.class).make("act", args -> new Action());
  }
}
