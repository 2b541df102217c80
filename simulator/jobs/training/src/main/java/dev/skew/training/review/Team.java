package dev.skew.training.review;

import dev.skew.training.room.Room;
import java.util.Map;

/**
 * The people of a drill.
 *
 * @param authors by the index of each command of the run, who entered it, if that is known
 */
public record Team(Room room, Map<Integer, String> authors) {

  public Team {
    authors = Map.copyOf(authors); // never iterated
  }

  /** Whether one person is known to have entered a command. An unnamed guest can be anyone. */
  boolean knowsAuthorOf(int command) {
    return !authorOf(command).isEmpty() && !authorOf(command).equals(Room.UNNAMED_GUEST);
  }

  /** Empty if the author is unknown. */
  String authorOf(int command) {
    return authors.getOrDefault(command, "");
  }
}
