package dev.skew.world.host;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The tickets of a run, and the replies so far. */
public final class Tickets {

  /** The maximum number of tickets in a run. */
  public static final int LIMIT = 100;

  /** A team's message on a ticket. */
  public record Reply(long atNanos, int number, Team team, String text) {}

  private final List<Ticket> tickets = new ArrayList<>(0);
  private final List<Reply> replies = new ArrayList<>(0);
  private final Map<Team, Long> busyUntilNanos = new EnumMap<>(Team.class);

  public List<Ticket> all() {
    return List.copyOf(tickets);
  }

  /** The replies, in time order. */
  public List<Reply> replies() {
    return List.copyOf(replies);
  }

  /** Queues a ticket, and returns the time of the reply. A team investigates one at a time. */
  public long open(Ticket ticket, Duration investigation) {
    tickets.add(ticket);
    return busyUntilNanos.merge(
        ticket.team(),
        ticket.openedNanos() + investigation.toNanos(),
        (busy, alone) -> Math.max(busy + investigation.toNanos(), alone));
  }

  public void reply(long atNanos, Ticket ticket, String text) {
    replies.add(new Reply(atNanos, ticket.number(), ticket.team(), text));
  }
}
