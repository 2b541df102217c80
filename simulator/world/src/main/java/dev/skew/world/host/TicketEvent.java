package dev.skew.world.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.kernel.text.Keyword;

/** A ticket has reached a stage. */
public record TicketEvent(Ticket ticket, Stage stage) implements TraceEvent {

  /** A ticket is resolved only if the team fixes something. */
  public enum Stage implements Keyword {
    OPENED,
    ANSWERED,
    RESOLVED
  }

  @Override
  public String kind() {
    return switch (stage) {
      case OPENED -> "ticket-opened";
      case ANSWERED -> "ticket-answered";
      case RESOLVED -> "ticket-resolved";
    };
  }

  @Override
  public void describe(TraceFields fields) {
    fields
        .put("ticket", ticket.number())
        .put("team", ticket.team().label())
        .put("nodes", ticket.nodeNames());
    if (stage == Stage.ANSWERED) {
      fields.put("finding", ticket.finding().label());
    }
  }
}
