package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records snapshots of a cluster, downsampling long runs to cover the whole run in bounded memory.
 */
public final class SceneRecorder implements Onlooker {

  /** Limit for nodes and edges across all scenes; about 2 MB. */
  private static final int MAX_ELEMENTS = 20_000;

  private static final int MIN_SCENES = 60;

  private final Premises premises;
  private final TrafficWindow traffic;
  private final int maxScenes;
  private final TreeMap<Long, Scene> scenes = new TreeMap<>();
  private long intervalNanos = SimTime.SECOND;
  private long nextNanos = SimTime.SECOND;

  public SceneRecorder(Premises premises) {
    this.premises = premises;
    this.traffic =
        new TrafficWindow(
            Plugins.of(SceneSource.class).stream()
                .flatMap(source -> source.traffic(premises).stream())
                .toList());
    this.maxScenes =
        Math.max(
            MIN_SCENES,
            MAX_ELEMENTS / Math.max(1, premises.machines().size() + traffic.edgeCount()));
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    traffic.advance();
    if (atNanos % intervalNanos == 0) {
      scenes.put(atNanos, now());
    }
    if (scenes.size() > maxScenes) {
      intervalNanos *= 2;
      scenes.keySet().removeIf(each -> each % intervalNanos != 0);
    }
    long stepNanos = traffic.edgeCount() == 0 ? intervalNanos : SimTime.SECOND;
    nextNanos = (atNanos / stepNanos + 1) * stepNanos;
  }

  public Scene now() {
    return Scene.of(premises, traffic.graph());
  }

  /** The latest scene at or before the given time, or else the first. */
  public Scene at(long nanos) {
    if (nanos >= premises.nowNanos() || scenes.isEmpty()) {
      return now();
    }
    Map.Entry<Long, Scene> before = scenes.floorEntry(nanos);
    return (before == null ? scenes.firstEntry() : before).getValue();
  }

  /**
   * The servers that do not answer in a scene, and that led when they last did, as they were then.
   */
  public List<SceneNode> silentLeaders(Scene scene) {
    Set<NodeId> silent = new TreeSet<>();
    scene.nodes().stream().filter(each -> !each.isRunning()).forEach(each -> silent.add(each.id()));
    List<SceneNode> leaders = new ArrayList<>();
    Iterator<Scene> earlier =
        scenes.headMap(scene.atNanos(), true).descendingMap().values().iterator();
    while (!silent.isEmpty() && earlier.hasNext()) {
      for (SceneNode node : earlier.next().nodes()) {
        if (node.isRunning() && silent.remove(node.id()) && node.isLeading()) {
          leaders.add(node);
        }
      }
    }
    return leaders;
  }

  @Override
  public long estimatedBytes() {
    return scenes.size() * (200 + 130L * premises.machines().size() + 56L * traffic.edgeCount())
        + traffic.estimatedBytes();
  }
}
