package dev.skew.rehearse.writes;

import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records the changes of leader, and for each server its availability and values of one key. */
final class ServerJournal {

  enum Status {
    RUNNING,
    FROZEN,
    DOWN
  }

  /**
   * A server from some moment on.
   *
   * @param values none while it is down
   */
  record State(Moment since, Status status, List<String> values) {

    boolean isDown() {
      return status == Status.DOWN;
    }

    long atNanos() {
      return since.atNanos();
    }
  }

  private final ObservedSystem system;
  private final String key;
  private final Map<NodeId, List<State>> states = new TreeMap<>();
  private final List<Moment> promotions = new ArrayList<>();
  private final List<Moment> unsyncedLosses = new ArrayList<>();

  ServerJournal(ObservedSystem system, String key) {
    this.system = system;
    this.key = key;
  }

  /** Records the state of a server if it has changed. */
  void look(NodeId server) {
    Status status = statusOf(server);
    List<String> values = status == Status.DOWN ? List.of() : system.data().values(server, key);
    List<State> known = states.computeIfAbsent(server, absent -> new ArrayList<>());
    State last = known.isEmpty() ? null : known.get(known.size() - 1);
    if (last == null || last.status() != status || !last.values().equals(values)) {
      known.add(new State(system.now(server), status, values));
    }
  }

  private Status statusOf(NodeId server) {
    if (!system.handle(server).isUp() || !system.protocol().isRunning(server)) {
      return Status.DOWN;
    }
    return system.handle(server).isPaused() ? Status.FROZEN : Status.RUNNING;
  }

  void onPromoted(NodeId leader) {
    promotions.add(system.now(leader));
  }

  void onUnsyncedLoss(NodeId server) {
    unsyncedLosses.add(system.now(server));
  }

  /** The power losses that dropped log records which were not yet on disk. */
  List<Moment> unsyncedLosses() {
    return unsyncedLosses;
  }

  List<State> statesOf(NodeId server) {
    return states.getOrDefault(server, List.of());
  }

  /** Returns empty if the server had never started. */
  Optional<State> stateAt(NodeId server, long atNanos) {
    return statesOf(server).stream()
        .takeWhile(each -> each.atNanos() <= atNanos)
        .reduce((earlier, later) -> later);
  }

  /** The first is that of the initial leader. */
  List<Moment> promotions() {
    return promotions;
  }

  /** The latest promotion up to a time. */
  Optional<Moment> leaderAt(long atNanos) {
    return promotions.stream()
        .takeWhile(each -> each.atNanos() <= atNanos)
        .reduce((earlier, later) -> later);
  }
}
