package dev.skew.rehearse.tune;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Topology.Node;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The simulator commands of one occurrence of a routine event, fitted to a topology. */
public final class RoutineScript {

  /** Restarting more servers of a group would only repeat the pattern. */
  public static final int MAX_RESTARTS = 12;

  /** One step of a rolling restart of a group; times are in seconds. */
  public record Restart(List<Node> group, Node node, long at, long down, boolean isGraceful) {}

  private final Scenario scenario;
  private final RoutineEvent event;
  private final RandomSource random;
  private final int occurrence;
  private final List<TimelineEntry> entries = new ArrayList<>();
  private final List<String> missedScrapes = new ArrayList<>();
  private long seconds;

  RoutineScript(Scenario scenario, RoutineEvent event, long seed, int occurrence) {
    this.scenario = scenario;
    this.event = event;
    this.random = new Seed(seed).fork(event.label(), Integer.toString(occurrence)).random();
    this.occurrence = occurrence;
    switch (event) {
      case ROLLING_RESTART -> redundantGroups().forEach(this::rollingRestart);
      case DEPLOY -> redundantGroups().forEach(group -> system(group).routineDeploy(this, group));
      case LEADER_TRANSFER ->
          redundantGroups().forEach(group -> system(group).transferLeader(this, group));
      case PAUSE -> groups().forEach(this::pause);
      case MISSED_SCRAPE -> groups().forEach(group -> missedScrapes.add(anyOf(group)));
      case TRAFFIC_SWING -> swingTraffic();
      case SCALE_UP -> groups().forEach(group -> system(group).scaleUp(this, group));
    }
  }

  RoutineEvent.Occurrence result() {
    return new RoutineEvent.Occurrence(
        List.copyOf(entries), List.copyOf(missedScrapes), Duration.ofSeconds(seconds));
  }

  /** The servers of each role or service. */
  private List<List<Node>> groups() {
    Map<String, List<Node>> groups = new LinkedHashMap<>();
    for (Node node : scenario.topology().nodes()) {
      if (!node.spare() && !node.roleName().equals(Topology.CLIENT)) {
        groups.computeIfAbsent(node.id().kind(), name -> new ArrayList<>()).add(node);
      }
    }
    return List.copyOf(groups.values());
  }

  /** In any other group, a restart is an outage. */
  private List<List<Node>> redundantGroups() {
    return groups().stream()
        .filter(group -> group.size() >= system(group).redundantSize())
        .toList();
  }

  /** Alternates between slow, graceful restarts and quick reboots. */
  private void rollingRestart(List<Node> group) {
    boolean isGraceful = occurrence % 2 == 0;
    long at = 0;
    for (int i = Math.min(group.size(), MAX_RESTARTS) - 1; i >= 0; i--) {
      at =
          system(group)
              .restart(this, new Restart(group, group.get(i), at, size(15, 90), isGraceful));
      at += isGraceful ? between(45, 60) : between(10, 20);
    }
  }

  /** Restarts the process, or reboots the host, which loses unsynced writes. */
  public long restart(long at, long down, Node node, boolean reboots) {
    Duration time = Duration.ofSeconds(down);
    ChaosLine command =
        reboots ? chaos(NodeFault.Crash.class).lasting(time) : chaos(new NodeFault.Restart(time));
    return add(at, down, command.on(node.id()));
  }

  private void pause(List<Node> group) {
    String node = system(group).pauseTarget(this, group);
    add(0, 3, chaos(new NodeFault.Pause()).on(node).lasting(Duration.ofMillis(size(200, 3_000))));
  }

  private void swingTraffic() {
    if (!scenario.workloads().isEmpty()) {
      long at = 0;
      for (long percent : List.of(100 + size(10, 50), 100 - size(10, 50))) {
        long durationSeconds = size(120, 360);
        ChaosLine swing = chaos(new Fault.Workload("", percent / 100.0));
        at = 1 + add(at, durationSeconds, swing.lasting(Duration.ofSeconds(durationSeconds)));
      }
    }
  }

  /** Adds a command and returns the second at which it ends. */
  public long add(long at, long durationSeconds, ChaosLine command) {
    return add(at, durationSeconds, command.toString());
  }

  public long add(long at, long durationSeconds, String command) {
    entries.add(entry(event.label() + "-" + (entries.size() + 1), at, command));
    seconds = Math.max(seconds, at + durationSeconds);
    return at + durationSeconds;
  }

  /** A command of the program itself, at this second. */
  public static TimelineEntry entry(String id, long at, String command) {
    Duration start = Duration.ofSeconds(at);
    try {
      return new TimelineEntry(
          id, new TimelineEntry.Window(start, start), null, FaultGrammar.parse(command), "");
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("invalid routine command: " + command, e);
    }
  }

  public long size(long min, long max) {
    return between(occurrence < 2 ? max - (max - min) / 6 : min, max);
  }

  public long between(long min, long max) {
    return min + random.nextLong(max - min + 1);
  }

  public String anyOf(List<Node> nodes) {
    return nodes.get(random.nextInt(nodes.size())).id().name();
  }

  public Scenario scenario() {
    return scenario;
  }

  public boolean isFirstOccurrence() {
    return occurrence == 0;
  }

  private static TuningSupport system(List<Node> group) {
    return Plugins.named(TuningSupport.class, group.get(0).roleName()).orElseThrow();
  }
}
