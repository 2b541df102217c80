package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.workload.SessionPosition;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class SessionGtidsTest {
  private final SessionPosition start = new SessionGtids();

  @Test
  void clientsFindItAsAService() {
    assertThat(ServiceLoader.load(SessionPosition.class)).containsExactly(start);
  }

  @Test
  void theStartThatAllSessionsShareStaysEmpty() {
    assertThat(start.advancedBy("mysql-0:1-5").text()).isEqualTo("mysql-0:1-5");
    assertThat(start.text()).isEmpty();
  }

  @Test
  void aLateResponseDoesNotMoveThePositionBack() {
    SessionPosition position = start.advancedBy("mysql-0:1-9");

    assertThat(position.advancedBy("mysql-0:1-5")).isEqualTo(position);
    assertThat(position.advancedBy("")).isEqualTo(position);
  }

  @Test
  void transactionsThatAFailoverLostStayInThePosition() {
    SessionPosition position =
        start.advancedBy("mysql-0:1-9").advancedBy("mysql-0:1-7,mysql-1:1-2");

    assertThat(position.text()).isEqualTo("mysql-0:1-9,mysql-1:1-2");
  }
}
