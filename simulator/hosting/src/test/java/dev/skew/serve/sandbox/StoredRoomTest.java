package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.training.room.Message;
import org.junit.jupiter.api.Test;

class StoredRoomTest {

  private static SandboxEvent.RoomChanged issued(String person, String token) {
    return new SandboxEvent.RoomChanged(
        null, new StoredRoom.Pass(person, AccessTokens.hash(token), false), null);
  }

  @Test
  void aFurtherTokenReplacesOnlyTheOldestOfItsPerson() {
    StoredRoom room = StoredRoom.NONE.with(issued("bo", "other"));
    for (int i = 0; i <= 50; i++) {
      room = room.with(issued("ada", "token-" + i));
    }

    assertThat(room.passOf("token-0")).isEmpty();
    assertThat(room.passOf("token-1").map(StoredRoom.Pass::person)).contains("ada");
    assertThat(room.passOf("other")).isPresent();
  }

  @Test
  void aWithdrawalEndsTheTokensOfOnePersonAndOvertakesRequestsForMore() {
    StoredRoom before = StoredRoom.NONE.with(issued("ada", "a")).with(issued("bo", "b"));
    SandboxEvent.RoomChanged request =
        SandboxEvent.RoomChanged.issue(new StoredRoom.Pass("ada", "hash", false));

    StoredRoom room = before.with(SandboxEvent.RoomChanged.withdraw("ada"));

    assertThat(room.passOf("a")).isEmpty();
    assertThat(room.passOf("b")).isPresent();
    assertThat(room.withdrawals().firstToken()).isFalse();
    assertThat(room.isOvertaken(request, before.withdrawals().count())).isTrue();
    assertThat(room.isOvertaken(request, room.withdrawals().count())).isFalse();
    assertThat(room.without("ada").withdrawals().participants()).isEmpty();
  }

  @Test
  void aRecoveryReachesTheTimeOfTheLastMessage() {
    Message message = new Message("a", 7, Message.Kind.CHAT, "ada", "", "hello");

    assertThat(
            SandboxState.NONE
                .with(new SandboxEvent.RoomChanged(message, null, null))
                .reachedNanos())
        .isEqualTo(7);
  }

  @Test
  void eachPersonHasAShareOfTheShellLines() {
    ResponderActivity activity = ResponderActivity.NONE;
    for (int i = 0; i < 3_000; i++) {
      String who = "person-" + i / 500;
      assertThat(activity.hasRoomForLinesOf(who)).isTrue();
      assertThat(activity.hasRoomForLinesOf("person-0")).isEqualTo(i < 500);
      activity = activity.with(ResponderActivity.Line.of(0, who, "date"));
    }

    assertThat(activity.hasRoomForLinesOf("newcomer")).isFalse();
  }
}
