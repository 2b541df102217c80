package dev.skew.world.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckerRetentionTest {

  private static final NodeId NODE = new NodeId(0, "n0");

  @Test
  void historyStaysBoundedAndAHealthyStoreStillPasses() {
    CheckSuite suite = new CheckSuite(CheckOptions.forReplicas(), 500, 500, violation -> {});

    for (long id = 1; id <= 30_000; id++) {
      Invocation write =
          new Invocation(
              id, NODE, 0, id, NODE, new Operation.Put("k" + id % 2, "v" + id), false, 2 * id);
      suite.onInvoked(write);
      suite.onCompleted(write, new Completion(2 * id + 1, Outcome.OK, List.of(), 0, ""));
    }
    suite.finish(
        60_000_000_000L, new FakeStore().everywhere("k0", "v30000").everywhere("k1", "v29999"));

    assertThat(suite.estimatedBytes()).isLessThan(100_000);
    assertThat(suite.reports()).extracting(CheckReport::verdict).containsOnly(Verdict.PASSED);
  }
}
