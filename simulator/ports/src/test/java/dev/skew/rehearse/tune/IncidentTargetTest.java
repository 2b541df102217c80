package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentTargetTest {

  @Test
  void onlyTheValuesOfFlagsAreReplaced() {
    IncidentTarget target =
        new IncidentTarget("single", "db-0", Map.of("nodes", "db-0", "hard", "x"));

    assertThat(target.aim("chaos node crash --hard --nodes 1 --unit ${nodes}"))
        .isEqualTo("chaos node crash --hard --nodes db-0 --unit db-0");
  }
}
