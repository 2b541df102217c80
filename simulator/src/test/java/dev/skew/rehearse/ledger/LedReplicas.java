package dev.skew.rehearse.ledger;

import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The servers of a store in which the leader's data counts, or everyone's while none leads. */
abstract class LedReplicas implements Replicas {

  /**
   * A server's data.
   *
   * @param origin changes when the data is replaced
   * @param rows what it serves now; empty while it is stopped
   * @param finalRows what it has once it has applied its log
   * @param canLead false for a member of a cluster that another one overrules
   */
  record Server(
      NodeId id,
      String origin,
      Optional<Map<String, String>> rows,
      Map<String, String> finalRows,
      boolean takesWrites,
      boolean canLead) {

    String place() {
      return id.name() + " " + origin;
    }
  }

  private final Map<Map<String, String>, Integer> numbers =
      new HashMap<>(Map.of(Map.of(), Table.EMPTY));
  private final Map<String, Set<Map<String, String>>> pastRows = new HashMap<>();
  private List<Server> servers = List.of();
  private List<Table> tables = List.of();
  private Optional<NodeId> leader = Optional.empty();

  abstract Optional<NodeId> findLeader();

  abstract List<Server> readServers();

  /** Whether a server gets its data from another. */
  abstract boolean follows(NodeId server, NodeId source);

  /** Whether a server applies another's writes on top of writes that the other one lacked. */
  boolean isMixing(NodeId server) {
    return false;
  }

  /** The rows that another server had when it committed what this one has just applied. */
  Optional<Map<String, String>> rowsOfAuthor(NodeId server) {
    return Optional.empty();
  }

  @Override
  public final boolean refresh() {
    List<Object> before = List.of(leader, servers);
    leader = findLeader();
    servers = readServers();
    servers.forEach(
        each ->
            pastRows.computeIfAbsent(each.place(), any -> new HashSet<>()).add(each.finalRows()));
    tables = servers.stream().map(this::tableOf).toList();
    return !before.equals(List.of(leader, servers));
  }

  private Table tableOf(Server server) {
    numbers.putIfAbsent(server.finalRows(), numbers.size());
    int contents = Objects.requireNonNull(numbers.get(server.finalRows()));
    return new Table(
        server.place(),
        contents,
        server.takesWrites(),
        isAstray(server),
        isLagging(server),
        isMixing(server.id()),
        rowsOfAuthor(server.id()).map(numbers::get));
  }

  private boolean isLagging(Server server) {
    return servers.stream()
        .filter(each -> leader.equals(Optional.of(each.id())))
        .map(each -> Objects.requireNonNull(pastRows.get(each.place())))
        .anyMatch(past -> past.contains(server.finalRows()));
  }

  private boolean isAstray(Server server) {
    return !server.canLead()
        || leader.filter(id -> !id.equals(server.id()) && !follows(server.id(), id)).isPresent();
  }

  @Override
  public final boolean awaitsLeader() {
    return leader.isEmpty();
  }

  @Override
  public final Optional<NodeId> leader() {
    return leader;
  }

  @Override
  public final List<Table> tables() {
    return tables;
  }

  @Override
  public final List<Copy> copiesOf(String key) {
    List<Copy> copies = new ArrayList<>();
    for (Server server : servers) {
      String place = server.place();
      List<String> last = List.of(server.finalRows().getOrDefault(key, ABSENT));
      if (!leader.map(server.id()::equals).orElse(server.canLead())) {
        copies.add(new Copy(place, last, Standing.OVERRULED));
      } else if (server.rows().isEmpty()) {
        copies.add(new Copy(place, last, Standing.STOPPED));
      } else {
        List<String> served = List.of(server.rows().get().getOrDefault(key, ABSENT));
        copies.add(new Copy(place, served, Standing.SERVING));
        copies.add(new Copy(place, last, Standing.WAITING));
      }
    }
    return copies;
  }
}
