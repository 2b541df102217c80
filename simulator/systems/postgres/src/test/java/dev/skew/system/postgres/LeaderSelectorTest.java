package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two systems of one scenario elect leaders. */
class LeaderSelectorTest {

  private static List<String> selected(PostgresRun run) {
    return run.cluster().injections().stream()
        .flatMap(each -> each.nodes().stream())
        .map(NodeId::name)
        .toList();
  }

  @Test
  void aRoleSelectsItsOwnLeaderAndFollowers() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("patroni switchover --candidate postgres-2").advance(3);

      run.chaos("node slow --factor 2 --nodes leader --role postgres")
          .chaos("node slow --factor 2 --nodes followers/role:postgres");

      assertThat(selected(run)).containsExactly("postgres-2", "postgres-0", "postgres-1");
    }
  }

  @Test
  void thePlainSelectorDoesNotFallBackToAnotherSystem() {
    try (PostgresRun run = PostgresRun.withPatroni("")) {
      run.chaos("node crash --nodes all --role etcd").chaos("node slow --factor 2 --nodes leader");

      assertThat(selected(run)).containsExactly("etcd-0", "etcd-1", "etcd-2");
    }
  }

  @Test
  void aClassThatTwoSystemsDeclareIsListedOnceAndHasAllAliases() {
    FaultClass claimed = FaultTypes.classNamed("idle-in-transaction").orElseThrow();

    assertThat(FaultTypes.classNamed("long-transaction")).contains(claimed);
    assertThat(FaultTypes.classes()).extracting(FaultClass::label).doesNotHaveDuplicates();
  }
}
