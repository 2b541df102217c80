package dev.skew.training.review;

import dev.skew.training.room.Room;
import java.util.Map;

/**
 * The people of a drill.
 *
 * @param authors who entered each command of the run, by its index, if that is known
 */
public record Team(Room room, Map<Integer, String> authors) {

  public Team {
    authors = Map.copyOf(authors); // never iterated
  }

  /** Whether one person is known to have entered a command. An unnamed guest can be anyone. */
  boolean knowsAuthorOf(int command) {
    return !authorOf(command).isEmpty() && !authorOf(command).equals(Room.UNNAMED_GUEST);
  }

  /** Returns an empty string if the author is unknown. */
  String authorOf(int command) {
    return authors.getOrDefault(command, "");
  }
}
