package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static dev.skew.rehearse.drill.SmallDrill.SHOP;
import static dev.skew.rehearse.drill.SmallDrill.USERS;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The times at which a debrief says that users were served again. */
class MitigationTest {

  private static final String KILL_WEB = "10s node crash --kind kill --nodes web-0";
  private static final String START_WEB = "20s chaos unit start --nodes web-0";

  private static List<Long> mitigationSeconds(String timeline, String script) throws Exception {
    SmallDrill drill = play(scenario(SHOP + USERS, timeline), script, 60);
    return drill.monitor().mitigationsNanos(drill.report()).stream()
        .map(nanos -> nanos / SECOND)
        .toList();
  }

  @Test
  void aRepairMitigatesAFaultThatFailedRequests() throws Exception {
    assertThat(mitigationSeconds(KILL_WEB, START_WEB))
        .singleElement()
        .satisfies(second -> assertThat(second).isBetween(18L, 25L));
  }

  @Test
  void aFaultThatRemainsHasNoMitigation() throws Exception {
    assertThat(mitigationSeconds(KILL_WEB, "")).isEmpty();
  }

  @Test
  void aFaultThatUsersNeverFeltHasNoMitigation() throws Exception {
    String search = "10s node crash --kind kill --nodes search-0";

    assertThat(mitigationSeconds(search, "20s chaos unit start --nodes search-0")).isEmpty();
  }
}
