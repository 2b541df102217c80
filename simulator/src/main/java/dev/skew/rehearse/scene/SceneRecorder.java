package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers what a cluster looked like, so that one can look back. Long runs are remembered in
 * coarser steps: the room it takes has a bound, and the whole run stays in it.
 */
public final class SceneRecorder implements Onlooker {

  /** Machines in all scenes; about 2 MB. */
  private static final int MOST_NODES = 20_000;

  private static final int FEWEST_SCENES = 60;

  private final Premises premises;
  private final int mostScenes;
  private final TreeMap<Long, Scene> scenes = new TreeMap<>();
  private long intervalNanos = SimTime.SECOND;
  private long nextNanos = SimTime.SECOND;

  public SceneRecorder(Premises premises) {
    this.premises = premises;
    this.mostScenes = Math.max(FEWEST_SCENES, MOST_NODES / Math.max(1, premises.machines().size()));
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    scenes.put(atNanos, Scene.of(premises));
    if (scenes.size() > mostScenes) {
      intervalNanos *= 2;
      scenes.keySet().removeIf(each -> each % intervalNanos != 0);
    }
    nextNanos = (atNanos / intervalNanos + 1) * intervalNanos;
  }

  /** As it is now. */
  public Scene now() {
    return Scene.of(premises);
  }

  /** The newest that is not later than an instant, or the first. */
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
