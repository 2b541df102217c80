package dev.skew.world.host;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A request to another team.
 *
 * @param number counted from 1
 * @param service the service or time server concerned; empty if it is about its nodes
 * @param finding the team's eventual finding; tools must not show it before the reply
 */
public record Ticket(
    int number,
    long openedNanos,
    Team team,
    List<NodeId> nodes,
    String evidence,
    Finding finding,
    String service) {

  /** The result of a team's investigation. */
  public enum Finding implements Keyword {
    CONFIRMED,
    BEYOND_REPAIR,
    /** The team's equipment or software is healthy on all named nodes. */
    NOT_FOUND,
    /** Some of the named nodes are healthy. */
    TOO_BROAD,
    /**
     * The evidence has nothing that the team could check, or in models 1 and 2 no symptom that it
     * can investigate. Models 3 to 6 accept any evidence.
     */
    NO_EVIDENCE;

    public boolean isJustified() {
      return this == CONFIRMED || this == BEYOND_REPAIR;
    }
  }

  public Ticket {
    nodes = List.copyOf(nodes);
  }

  public Ticket(
      int number,
      long openedNanos,
      Team team,
      List<NodeId> nodes,
      String evidence,
      Finding finding) {
    this(number, openedNanos, team, nodes, evidence, finding, "");
  }

  /** Its service, or else its nodes. */
  public String nodeNames() {
    return !service.isEmpty()
        ? service
        : nodes.stream().map(NodeId::name).collect(Collectors.joining(","));
  }
}
