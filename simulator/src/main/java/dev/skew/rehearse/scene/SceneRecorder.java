package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records snapshots of a cluster, downsampling long runs to cover the whole run in bounded memory.
 */
public final class SceneRecorder implements Onlooker {

  /** Limit across all scenes; about 2 MB. */
  private static final int MAX_NODES = 20_000;

  private static final int MIN_SCENES = 60;

  private final Premises premises;
  private final int maxScenes;
  private final TreeMap<Long, Scene> scenes = new TreeMap<>();
  private long intervalNanos = SimTime.SECOND;
  private long nextNanos = SimTime.SECOND;

  public SceneRecorder(Premises premises) {
    this.premises = premises;
    this.maxScenes = Math.max(MIN_SCENES, MAX_NODES / Math.max(1, premises.machines().size()));
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    scenes.put(atNanos, Scene.of(premises));
    if (scenes.size() > maxScenes) {
      intervalNanos *= 2;
      scenes.keySet().removeIf(each -> each % intervalNanos != 0);
    }
    nextNanos = (atNanos / intervalNanos + 1) * intervalNanos;
  }

  /** The current state. */
  public Scene now() {
    return Scene.of(premises);
  }

  /** The latest scene at or before the given time, or else the first. */
  public Scene at(long nanos) {
    if (nanos >= premises.nowNanos() || scenes.isEmpty()) {
      return now();
    }
    Map.Entry<Long, Scene> before = scenes.floorEntry(nanos);
    return (before == null ? scenes.firstEntry() : before).getValue();
  }

  @Override
  public long estimatedBytes() {
    return scenes.size() * (200 + 130L * premises.machines().size());
  }
}
