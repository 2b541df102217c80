package dev.skew.rehearse.drill;

import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Omission;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.host.Team;
import dev.skew.world.host.Ticket;
import dev.skew.world.host.TicketEvent;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Finds the teams whose last ticket from the responders had no evidence. */
final class TicketOmissions {

  private final DrillIncidents incidents;
  private final Map<Team, Omission> unanswered = new EnumMap<>(Team.class);
  private String lastEntry = "";

  TicketOmissions(Cluster cluster, DrillIncidents incidents) {
    this.incidents = incidents;
    cluster.trace().on(FaultEvent.Injected.class, (atNanos, event) -> lastEntry = event.entry());
    cluster.trace().on(TicketEvent.class, (atNanos, event) -> onTicket(event));
  }

  private void onTicket(TicketEvent event) {
    if (event.stage() != TicketEvent.Stage.OPENED || !incidents.isByResponder(lastEntry)) {
      return;
    }
    Ticket ticket = event.ticket();
    if (ticket.finding() == Ticket.Finding.NO_EVIDENCE) {
      unanswered.put(ticket.team(), omission(ticket));
    } else {
      unanswered.remove(ticket.team());
    }
  }

  private Omission omission(Ticket ticket) {
    String team = ticket.team().label();
    return new Omission(
        Omission.Kind.TICKET_EVIDENCE,
        lastEntry,
        ticket.openedNanos(),
        ("The ticket of %s had no evidence, so the %s team did not act. Read the reply with"
                + " escalate status, and send what you measured:")
            .formatted(Units.stopwatch(ticket.openedNanos()), team),
        "escalate %s --%s %s --evidence 'TEXT'"
            .formatted(team, ticket.service().isEmpty() ? "node" : "service", ticket.nodeNames()));
  }

  List<Omission> all() {
    return List.copyOf(unanswered.values());
  }
}
