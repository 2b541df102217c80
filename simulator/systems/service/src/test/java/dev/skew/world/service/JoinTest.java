package dev.skew.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinTest {
  private final List<String> released = new ArrayList<>();

  private Join join(int total) {
    return new Join(total, 2, (count, result) -> released.add(count + " " + result.code()));
  }

  @Test
  void aRequestWaitsForAllCallsAndFailsWithAny() {
    Join join = join(1);
    join.branch(0).accept(1, Result.ERROR);
    assertThat(released).isEmpty();

    join.branch(1).accept(1, Result.OK);
    assertThat(released).containsExactly("1 500");
  }

  @Test
  void aClientErrorOfOneCallDoesNotHideTheFailuresOfAnother() {
    Join join = join(100);
    join.branch(0).accept(30, Result.ERROR);
    join.branch(0).accept(70, Result.OK);
    join.branch(1).accept(10, Result.ABSENT);
    join.branch(1).accept(90, Result.OK);

    assertThat(released).containsExactly("3 500", "7 404", "27 500", "63 200");
  }

  @Test
  void theCallsOfSampledRequestsEndAndFailIndependently() {
    Join join = join(100);
    join.branch(0).accept(50, Result.OK);
    join.branch(1).accept(80, Result.OK);
    join.branch(1).accept(20, Result.ERROR);
    join.branch(0).accept(50, Result.OK);

    assertThat(released).containsExactly("40 200", "10 500", "10 500", "40 200");
  }
}
