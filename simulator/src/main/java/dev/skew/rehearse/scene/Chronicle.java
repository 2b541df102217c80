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
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A whole run at a glance, for whoever looks for the instant that matters: how much was logged, who
 * led, which machines did not run, what operators did. It holds nothing that logs and machines do
 * not tell whoever is on call, and the room it takes has a bound.
 */
public final class Chronicle implements TraceListener {

  /** Of phases, and of landmarks; the oldest go first. */
  private static final int MOST = 2000;

  private static final List<Level> LEVELS = List.of(Level.values());
  private static final int CAMPAIGNS = LEVELS.size();
  private static final String LEADER = "leader";

  private final List<SceneSource> sources = Plugins.of(SceneSource.class);
  private final LineCounts lines = new LineCounts(CAMPAIGNS + 1);
  private final Deque<Phase> ended = new ArrayDeque<>();
  private final Map<NodeId, Phase> leading = new HashMap<>(); // sorted when it is read
  private final Map<NodeId, Phase> ailing = new HashMap<>(); // likewise
  private final Deque<Landmark> landmarks = new ArrayDeque<>();

  /**
   * A time in which a machine did not just run and follow.
   *
   * @param state {@code leader} of a consensus group by its own belief, or the machine's {@code
   *     down}, {@code booting} or {@code paused}
   * @param toNanos empty while it lasts
   */
  public record Phase(NodeId node, String state, long fromNanos, OptionalLong toNanos) {}

  /** A line of the log that people look for. */
  public record Landmark(long atNanos, LogRecord line) {}

  /** Takes a line of the log in. */
  public void onLine(long atNanos, LogRecord line) {
    lines.add(atNanos, LEVELS.indexOf(line.line().level()));
    if (line.line().node() == null
        || sources.stream().anyMatch(each -> each.isLandmark(line.line().event()))) {
      keep(landmarks, new Landmark(atNanos, line));
    }
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof MachineChanged changed) {
      end(ailing, changed.node(), atNanos);
      if (changed.status().equals("down")) {
        end(leading, changed.node(), atNanos);
      }
      if (!changed.status().equals("running")) {
        begin(ailing, changed.node(), changed.status(), atNanos);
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
      keep(ended, new Phase(node, phase.state(), phase.fromNanos(), OptionalLong.of(atNanos)));
    }
  }

  private static <T> void keep(Deque<T> kept, T latest) {
    if (kept.size() == MOST) {
      kept.removeFirst();
    }
    kept.addLast(latest);
  }

  /** How long the stretches are in which lines are counted. */
  public long binNanos() {
    return lines.binNanos();
  }

  /** Lines of a level in each stretch up to an instant. */
  public int[] lines(Level level, long untilNanos) {
    return lines.until(untilNanos, LEVELS.indexOf(level));
  }

  /** How often members of consensus groups stood for election in each stretch. */
  public int[] campaigns(long untilNanos) {
    return lines.until(untilNanos, CAMPAIGNS);
  }

  /** Those that are over in the order of their ends, then by machine those that last. */
  public List<Phase> phases() {
    List<Phase> all = new ArrayList<>(ended);
    for (Map<NodeId, Phase> lasting : List.of(leading, ailing)) {
      lasting.keySet().stream().sorted().map(lasting::get).forEach(all::add);
    }
    return all;
  }

  /** Elections that were won, and whatever operators did. */
  public List<Landmark> landmarks() {
    return List.copyOf(landmarks);
  }
}
