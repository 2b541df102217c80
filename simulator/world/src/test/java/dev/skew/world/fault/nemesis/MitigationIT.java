package dev.skew.world.fault.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.RecordingFaultTargets;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The lifecycle of mitigations, which do not count as faults. */
class MitigationIT {

  private final RecordingFaultTargets world = new RecordingFaultTargets();

  @Test
  void allActiveMitigationsArePassedOnEachChange() throws FaultSyntaxException {
    inject("one", "chaos node cordon --nodes etcd-0 --duration 10s");
    inject("two", "chaos node cordon --nodes etcd-0,etcd-1");
    world.runUntil(Duration.ofSeconds(10));
    inject("three", "chaos node uncordon --nodes etcd-1");
    inject("four", "chaos clear");

    assertThat(world.lines("mitigate"))
        .containsExactly(
            "0s mitigate Cordon[etcd-0]",
            "0s mitigate Cordon[etcd-0], Cordon[etcd-0,etcd-1]",
            "10s mitigate Cordon[etcd-0,etcd-1]",
            "10s mitigate Cordon[etcd-0]",
            "10s mitigate ");
  }

  @Test
  void mitigationsAreNotFaults() throws FaultSyntaxException {
    inject("one", "chaos node cordon --nodes etcd-0");
    inject("two", "chaos client timeout --factor 2");
    inject("three", "chaos store timeout --factor 2");

    assertThat(world.nemesis().isFaultActive()).isFalse();
  }

  private void inject(String id, String line) throws FaultSyntaxException {
    world.nemesis().inject(id, FaultGrammar.parse(line));
  }
}
