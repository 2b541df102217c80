package dev.skew.rehearse.tune;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology.Node;
import dev.skew.rehearse.scenario.Topology.Role;
import dev.skew.world.fault.FaultGrammar;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.version.Releases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The simulator commands of one occurrence of a routine event, fitted to a topology. */
final class RoutineScript {

  /** Restarting more servers of a group would only repeat the pattern. */
  private static final int MAX_RESTARTS = 12;

  private final Scenario scenario;
  private final RoutineEvent event;
  private final RandomSource random;
  private final int occurrence;
  private final List<TimelineEntry> entries = new ArrayList<>();
  private final List<String> missedScrapes = new ArrayList<>();
  private long seconds;

  /**
   * Draws an occurrence that starts at time zero.
   *
   * @param occurrence counted from 0; the first two are large, so that few runs give safe bounds
   */
  RoutineScript(Scenario scenario, RoutineEvent event, long seed, int occurrence) {
    this.scenario = scenario;
    this.event = event;
    this.random = new Seed(seed).fork(event.label(), Integer.toString(occurrence)).random();
    this.occurrence = occurrence;
    switch (event) {
      case ROLLING_RESTART -> redundantGroups().forEach(this::rollingRestart);
      case DEPLOY -> redundantGroups().forEach(this::deploy);
      case LEADER_TRANSFER -> redundantGroups().forEach(this::transferLeader);
      case PAUSE -> groups().forEach(this::pause);
      case MISSED_SCRAPE -> groups().forEach(group -> missedScrapes.add(anyOf(group)));
      case TRAFFIC_SWING -> swingTraffic();
    }
  }

  List<TimelineEntry> entries() {
    return List.copyOf(entries);
  }

  /** The nodes whose targets each miss one scrape. */
  List<String> missedScrapes() {
    return List.copyOf(missedScrapes);
  }

  Duration duration() {
    return Duration.ofSeconds(seconds);
  }

  boolean isApplicable() {
    return !entries.isEmpty() || !missedScrapes.isEmpty();
  }

  /** The servers of each role or service. */
  private List<List<Node>> groups() {
    Map<String, List<Node>> groups = new LinkedHashMap<>();
    for (Node node : scenario.topology().nodes()) {
      if (!node.spare() && node.role() != Role.CLIENT) {
        groups
            .computeIfAbsent(node.id().name().replaceFirst("-\\d+$", ""), name -> new ArrayList<>())
            .add(node);
      }
    }
    return List.copyOf(groups.values());
  }

  /** In any other group, a restart is an outage. */
  private List<List<Node>> redundantGroups() {
    return groups().stream()
        .filter(group -> group.size() > (role(group) == Role.ETCD ? 2 : 1))
        .toList();
  }

  /** Alternates between slow, graceful restarts and quick reboots. */
  private void rollingRestart(List<Node> group) {
    boolean isGraceful = occurrence % 2 == 0;
    long at = 0;
    for (int i = Math.min(group.size(), MAX_RESTARTS) - 1; i >= 0; i--) {
      long down = size(15, 90);
      Node node = group.get(i);
      if (node.role() == Role.MYSQL && i == 0) {
        // The replicas must have caught up before the primary can be switched over.
        at = add(at + 30, 15, "chaos replication promote --node " + group.get(1).id());
      }
      // A leader hands over to the member that has been up longest, so each member leads in turn.
      at =
          node.role() == Role.ETCD && isGraceful
              ? add(at, down, "chaos raft step-down --down " + down + "s")
              : restart(at, down, node, !isGraceful);
      at += isGraceful ? between(45, 60) : between(10, 20);
    }
  }

  /** A service instance is drained first. */
  private long restart(long at, long down, Node node, boolean reboots) {
    long begin = at;
    if (node.role() == Role.SERVICE) {
      add(
          at,
          down + 10,
          "chaos node cordon --duration %ds --nodes %s".formatted(down + 10, node.id()));
      begin += 5;
    }
    // Only a power loss takes the host down, and it would cost these roles their unsynced writes.
    boolean needsFlush = node.role() == Role.MYSQL || node.role() == Role.STORE;
    String command = reboots && !needsFlush ? "crash --duration" : "restart --down";
    return add(begin, down, "chaos node %s %ds --nodes %s".formatted(command, down, node.id()));
  }

  private void deploy(List<Node> group) {
    if (role(group) == Role.STORE) {
      long pace = Math.max(1, size(10, 60) * MAX_RESTARTS / Math.max(MAX_RESTARTS, group.size()));
      group.stream()
          .map(Node::version)
          .max(Comparator.naturalOrder())
          .flatMap(new Releases(scenario.machinery().store().software().releases())::after)
          .ifPresent(
              next ->
                  add(
                      0,
                      group.size() * (pace + 10),
                      "chaos deploy --version %s --pace %ds".formatted(next, pace)));
    } else if (role(group) == Role.SERVICE) {
      long at = 0;
      for (Node node : group.subList(0, Math.min(group.size(), MAX_RESTARTS))) {
        at = restart(at, size(5, 20), node, false) + between(10, 30);
      }
    }
  }

  private void transferLeader(List<Node> group) {
    if (role(group) == Role.ETCD) {
      add(0, 5, "chaos raft move-leader --to follower");
    } else if (role(group) == Role.MYSQL) {
      add(0, 15, "chaos replication promote --node " + anyOf(group.subList(1, group.size())));
    }
  }

  private void pause(List<Node> group) {
    String node = role(group) == Role.ETCD && occurrence == 0 ? "leader" : anyOf(group);
    add(0, 3, "chaos node pause --duration %dms --nodes %s".formatted(size(200, 3_000), node));
  }

  private void swingTraffic() {
    if (!scenario.workloads().isEmpty()) {
      long at = 0;
      for (long percent : List.of(100 + size(10, 50), 100 - size(10, 50))) {
        long lasting = size(120, 360);
        at =
            1
                + add(
                    at,
                    lasting,
                    "chaos workload --factor %s --duration %ds"
                        .formatted(percent / 100.0, lasting));
      }
    }
  }

  /** Adds a command and returns the second at which it ends. */
  private long add(long at, long lasting, String command) {
    Duration start = Duration.ofSeconds(at);
    try {
      entries.add(
          new TimelineEntry(
              event.label() + "-" + (entries.size() + 1),
              new TimelineEntry.Window(start, start),
              null,
              FaultGrammar.parse(command),
              ""));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("invalid routine command: " + command, e);
    }
    seconds = Math.max(seconds, at + lasting);
    return at + lasting;
  }

  private long size(long least, long most) {
    return between(occurrence < 2 ? most - (most - least) / 6 : least, most);
  }

  private long between(long least, long most) {
    return least + random.nextLong(most - least + 1);
  }

  private String anyOf(List<Node> nodes) {
    return nodes.get(random.nextInt(nodes.size())).id().name();
  }

  private static Role role(List<Node> group) {
    return group.get(0).role();
  }
}
