package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.observe.log.LogRecord;
import dev.skew.world.network.NetworkEvent;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** A bounded overview of a run: log volume, leaders, machine downtime and operator actions. */
public final class Chronicle implements TraceListener {

  /** Limit for phases and for landmarks; the oldest are evicted. */
  private static final int MAX_ENTRIES = 2000;

  private static final List<Level> LEVELS = List.of(Level.values());
  private static final int CAMPAIGNS = LEVELS.size();
  private static final String LEADER = "leader";

  private final List<SceneSource> sources = Plugins.of(SceneSource.class);
  private final LineCounts lines = new LineCounts(CAMPAIGNS + 1);
  private final Deque<Phase> ended = new ArrayDeque<>();
  private final Map<NodeId, Phase> leading = new HashMap<>(); // sorted when it is read
  private final Map<NodeId, Phase> notRunning = new HashMap<>(); // sorted when it is read
  private final Deque<Landmark> landmarks = new ArrayDeque<>();

  /**
   * A period in which a machine was a leader or not running.
   *
   * @param state {@code leader} of a consensus group in its own view, {@code down}, {@code booting}
   *     or {@code paused}
   * @param toNanos empty while ongoing
   */
  public record Phase(NodeId node, String state, long fromNanos, OptionalLong toNanos) {}

  /** A notable log line. */
  public record Landmark(long atNanos, LogRecord line) {}

  public void onLine(long atNanos, LogRecord line) {
    lines.add(atNanos, LEVELS.indexOf(line.line().level()));
    if (line.line().isOfOperator()
        || sources.stream().anyMatch(each -> each.isLandmark(line.line().event()))) {
      addBounded(landmarks, new Landmark(atNanos, line));
    }
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof MachineChanged changed) {
      end(notRunning, changed.node(), atNanos);
      if (changed.status().equals("down")) {
        end(leading, changed.node(), atNanos);
      }
      if (!changed.status().equals("running")) {
        begin(notRunning, changed.node(), changed.status(), atNanos);
      }
    } else if (!(event instanceof NetworkEvent)) {
      sources.forEach(each -> each.chronicle(this, atNanos, event));
    }
  }

  public void onCampaign(long atNanos) {
    lines.add(atNanos, CAMPAIGNS);
  }

  public void onRoleChanged(long atNanos, NodeId node, boolean isLeader) {
    end(leading, node, atNanos);
    if (isLeader) {
      begin(leading, node, LEADER, atNanos);
    }
  }

  private static void begin(Map<NodeId, Phase> phases, NodeId node, String state, long atNanos) {
    phases.put(node, new Phase(node, state, atNanos, OptionalLong.empty()));
  }

  private void end(Map<NodeId, Phase> phases, NodeId node, long atNanos) {
    Phase phase = phases.remove(node);
    if (phase != null && phase.fromNanos() < atNanos) {
      addBounded(
          ended, new Phase(node, phase.state(), phase.fromNanos(), OptionalLong.of(atNanos)));
    }
  }

  private static <T> void addBounded(Deque<T> entries, T latest) {
    if (entries.size() == MAX_ENTRIES) {
      entries.removeFirst();
    }
    entries.addLast(latest);
  }

  /** The width of the bins in which lines are counted. */
  public long binNanos() {
    return lines.binNanos();
  }

  /** The number of lines of a level per bin, up to the given time. */
  public int[] lines(Level level, long untilNanos) {
    return lines.until(untilNanos, LEVELS.indexOf(level));
  }

  /** The number of election campaigns per bin. */
  public int[] campaigns(long untilNanos) {
    return lines.until(untilNanos, CAMPAIGNS);
  }

  /** Ended phases by end time, then ongoing ones by machine. */
  public List<Phase> phases() {
    List<Phase> all = new ArrayList<>(ended);
    for (Map<NodeId, Phase> ongoing : List.of(leading, notRunning)) {
      ongoing.keySet().stream().sorted().map(ongoing::get).forEach(all::add);
    }
    return all;
  }

  /**
   * The phases as monitoring knows them: a machine that is not running is {@code unreachable}, and
   * is not known to lead.
   */
  public List<Phase> monitoredPhases() {
    List<Phase> byStart = phases();
    byStart.sort(Comparator.comparing(Phase::node).thenComparingLong(Phase::fromNanos));
    List<Phase> gaps = new ArrayList<>();
    for (Phase each : byStart) {
      if (!each.state().equals(LEADER)) {
        Phase last = gaps.isEmpty() ? null : gaps.get(gaps.size() - 1);
        boolean continues =
            last != null && last.node().equals(each.node()) && endOf(last) == each.fromNanos();
        long fromNanos = continues ? gaps.remove(gaps.size() - 1).fromNanos() : each.fromNanos();
        gaps.add(new Phase(each.node(), SceneNode.UNREACHABLE, fromNanos, each.toNanos()));
      }
    }
    List<Phase> all = new ArrayList<>(gaps);
    byStart.stream()
        .filter(each -> each.state().equals(LEADER))
        .forEach(each -> addOutside(gaps, each, all));
    return all;
  }

  /** Adds the parts of a phase that lie outside the gaps of its machine. */
  private static void addOutside(List<Phase> gaps, Phase phase, List<Phase> parts) {
    long fromNanos = phase.fromNanos();
    for (Phase gap : gaps) {
      if (gap.node().equals(phase.node())
          && endOf(gap) > fromNanos
          && gap.fromNanos() < endOf(phase)) {
        if (gap.fromNanos() > fromNanos) {
          parts.add(
              new Phase(phase.node(), phase.state(), fromNanos, OptionalLong.of(gap.fromNanos())));
        }
        fromNanos = endOf(gap);
      }
    }
    if (fromNanos < endOf(phase)) {
      parts.add(new Phase(phase.node(), phase.state(), fromNanos, phase.toNanos()));
    }
  }

  private static long endOf(Phase phase) {
    return phase.toNanos().orElse(Long.MAX_VALUE);
  }

  /** Won elections and operator actions. */
  public List<Landmark> landmarks() {
    return List.copyOf(landmarks);
  }
}
