package dev.skew.serve.sandbox;

import dev.skew.training.room.Message;
import org.jspecify.annotations.Nullable;

/**
 * A requested change to the room of a drill, which is stored whole or not at all.
 *
 * @param withdrawn the participant whose earlier tokens end; empty for the invitations
 */
public record RoomChange(
    @Nullable Message message, StoredRoom.@Nullable Pass pass, @Nullable String withdrawn) {

  public static RoomChange issue(StoredRoom.Pass pass) {
    return new RoomChange(null, pass, null);
  }

  public static RoomChange replaceWith(StoredRoom.Pass pass) {
    return new RoomChange(null, pass, pass.person());
  }

  public static RoomChange withdraw(String person) {
    return new RoomChange(null, null, person);
  }

  SandboxEvent.RoomChanged toEvent() {
    return new SandboxEvent.RoomChanged(message, pass, withdrawn);
  }
}
